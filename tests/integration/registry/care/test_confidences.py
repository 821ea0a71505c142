"""What one person tells the grid worker reaches nobody else at home, whatever happens afterwards."""

from datetime import date, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import FURTHER_GRIDS, Principal
from contracts.registry.commands.rounds import CorrectEntry, EndCommitment, TakeErrand
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.queries.rounds import GetGridLedger, ListEntries
from contracts.registry.views.rounds import DiaryEntryView, Met
from services.registry.care.rounds import queries
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.own_data import get_own_record, hand_out_record
from services.retention import delete_old
from tests.integration.registry.care.test_rounds import (
    GRID,
    NEIGHBOUR,
    WORKER,
    a_worker,
    planned,
    the_round,
    today,
    wrote,
)
from tests.integration.registry.care.test_watches import (
    DAUGHTER,
    ELDER,
    LEFT,
    dies,
    local,
    resident,
    step,
    town,
)
from tests.integration.registry.residents.test_people import CLERK, COMMITTEE, HOME, NEXT_DOOR, do, everything
from tests.support.messages import rows
from tests.unit.registry.neighbours import moving

__all__ = ["town"]

TOLD, RETOLD, PROMISE = "她说在家挨打，想搬去妹妹家。", "她说想搬去姐姐家。", "联系妇联"
STAND_IN = a_worker("c02-g02", **{FURTHER_GRIDS: GRID})


def told(town: Database, by: Principal = WORKER, **changes: Any) -> UUID:
    return UUID(
        wrote(town, by, **{"household": HOME, "heard": TOLD, "person_id": ELDER} | changes)["entry_id"]
    )


def correct(town: Database, entry_id: UUID, by: Principal = WORKER, **changes: Any) -> str:
    (answer,) = do(town, CorrectEntry(command_id=uuid4(), entry_id=entry_id, **changes), by=by)
    return str(answer.get("code", "done"))


def diary(town: Database, by: Principal = WORKER) -> tuple[DiaryEntryView, ...]:
    return queries.list_entries(town, by, ListEntries()).items


def notes(town: Database, person_id: UUID) -> set[str]:
    return {each.text for each in get_own_record(town, resident(person_id), GetOwnRecord()).notes}


def file(town: Database, person_id: UUID, by: Principal) -> set[str]:
    query = HandOutRecord(person_id=person_id, reason="本人到窗口申请")
    return {
        each.text for each in hand_out_record(town, Context(principal=by, correlation_id="t"), query).notes
    }


def delete(town: Database, person_id: UUID) -> None:
    with town.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, person_id, at=uow.now)


def test_an_entry_and_its_promise_are_only_in_the_data_of_who_spoke(town: Database) -> None:
    told(town, promise=PROMISE, promise_by=today(town))
    assert (notes(town, ELDER), notes(town, DAUGHTER)) == ({TOLD, PROMISE}, set())
    (entry,) = diary(town)
    assert entry.speaker is not None
    assert (entry.speaker.person_id, entry.speaker.name) == (ELDER, "王*")


def test_what_names_nobody_is_in_nobodys_data(town: Database) -> None:
    told(town, person_id=None, promise=PROMISE, promise_by=today(town))
    planned(town)
    assert notes(town, ELDER) == notes(town, DAUGHTER) == file(town, ELDER, CLERK) == set()


@pytest.mark.parametrize(("signer", "counts"), [(ELDER, [1, 0]), (None, [0, 0])])
def test_an_errand_is_only_in_its_principals_data(
    town: Database, signer: UUID | None, counts: list[int]
) -> None:
    terms = {"about": "申请法律援助", "scope": "代为申请", "deputy": "李晓明", "until": date(2030, 5, 1)}
    assert step(town, TakeErrand, WORKER, household=HOME, person_id=signer, signed=True, **terms) == "open"
    assert [len(notes(town, each)) for each in (ELDER, DAUGHTER)] == counts


def test_a_persons_file_has_notes_only_for_who_reads_the_diary_and_none_after_a_death(town: Database) -> None:
    told(town)
    assert (file(town, ELDER, CLERK), file(town, ELDER, COMMITTEE)) == ({TOLD}, set())
    dies(town, ELDER)
    assert file(town, ELDER, CLERK) == notes(town, DAUGHTER) == set()
    assert diary(town)[0].speaker is not None


def test_a_file_has_no_notes_from_another_community(town: Database) -> None:
    told(town)
    with town.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE diary_entry SET community = 'c01', grid = 'c01-g01'")
    assert (file(town, ELDER, CLERK), notes(town, ELDER)) == (set(), {TOLD})


def test_an_entry_follows_who_spoke_and_not_the_flat(town: Database) -> None:
    told(town)
    do(town, moving(ELDER, NEXT_DOOR, today(town)), moving(LEFT, HOME, today(town)))
    # This one has waited for a network.
    told(town, heard=RETOLD)
    assert (notes(town, ELDER), notes(town, LEFT)) == ({TOLD, RETOLD}, set())


def test_whoever_spoke_is_of_that_household(town: Database) -> None:
    assert wrote(town, household=HOME, heard=TOLD, person_id=LEFT)["code"] == "invalid"
    assert wrote(town, heard=TOLD, person_id=ELDER)["code"] == "invalid"
    assert correct(town, told(town), person_id=LEFT) == "invalid"


def test_a_confidential_entry_and_its_promise_are_for_the_grids_workers_alone(town: Database) -> None:
    told(town, confidential=True, promise=PROMISE, promise_by=today(town))
    for worker in (WORKER, STAND_IN, a_worker(GRID)):
        assert [(each.heard, each.confidential) for each in diary(town, worker)] == [(TOLD, True)]
        assert [each.about for each in the_round(town, worker).items] == [PROMISE]
    assert diary(town, CLERK) == the_round(town, CLERK).items == ()
    assert get_own_record(town, resident(DAUGHTER), GetOwnRecord()).seen_by == ()
    assert notes(town, ELDER) == file(town, ELDER, CLERK) == set()
    promise = the_round(town).items[0].commitment_id
    assert step(town, EndCommitment, CLERK, commitment_id=promise, reason="不用办了") == "not_found"
    wrote(town, household=HOME, heard="已联系妇联", keeps=promise)
    assert diary(town, CLERK) == ()


def test_a_clerk_reads_the_confidential_entries_that_they_wrote(town: Database) -> None:
    told(town, CLERK, confidential=True)
    assert len(diary(town, CLERK)) == len(diary(town, WORKER)) == 1


def test_a_look_at_an_entry_is_recorded_only_for_who_spoke(town: Database) -> None:
    told(town)
    diary(town)
    assert [
        len(get_own_record(town, resident(each), GetOwnRecord()).seen_by) for each in (ELDER, DAUGHTER)
    ] == [
        1,
        0,
    ]


def test_a_correction_keeps_the_earlier_text_encrypted_and_for_staff(town: Database) -> None:
    entry_id = told(town)
    assert correct(town, entry_id, heard=RETOLD) == correct(town, entry_id, heard=RETOLD) == "done"
    correct(town, entry_id, person_id=DAUGHTER)
    (entry,) = diary(town, CLERK)
    assert [(each.heard, each.speaker and each.speaker.person_id) for each in entry.earlier] == [
        (RETOLD, ELDER),
        (TOLD, ELDER),
    ]
    assert (notes(town, ELDER), notes(town, DAUGHTER)) == (set(), {RETOLD})
    assert "挨打".encode() not in everything(town)


def test_an_entry_is_made_confidential_afterwards_with_its_promise(town: Database) -> None:
    entry_id = told(town, heard="", met=Met.SPOKE, promise=PROMISE, promise_by=today(town))
    assert correct(town, entry_id, confidential=True) == "done"
    assert diary(town, CLERK) == the_round(town, CLERK).items == ()
    assert notes(town, ELDER) == set()


def test_a_text_that_was_confidential_stays_so_when_its_entry_is_opened(town: Database) -> None:
    correct(town, told(town, confidential=True), heard=RETOLD, confidential=False)
    assert [[each.heard for each in diary(town, by)[0].earlier] for by in (WORKER, CLERK)] == [[TOLD], []]


def test_after_a_transfer_the_successor_reads_and_corrects_and_the_author_does_not(town: Database) -> None:
    entry_id = told(town, confidential=True)
    transferred = Principal(subject=WORKER.subject, roles=WORKER.roles, scope=NEIGHBOUR.scope)
    successor = a_worker(GRID)
    assert diary(town, transferred) == ()
    assert [diary(town, each)[0].correctable for each in (successor, STAND_IN)] == [True, False]
    for other in (transferred, STAND_IN, CLERK):
        assert correct(town, entry_id, other, heard=RETOLD) == "not_found"
    assert correct(town, entry_id, successor, heard=RETOLD) == "done"
    assert rows(town, "SELECT corrected_by FROM diary_version") == [(successor.account,)]


def test_a_deletion_takes_the_persons_words_and_leaves_those_of_a_flatmate(town: Database) -> None:
    correct(town, told(town), heard=RETOLD)
    correct(town, told(town), heard="女儿想找工作。", person_id=DAUGHTER)
    delete(town, ELDER)
    assert [(each.heard, each.earlier) for each in diary(town)] == [("女儿想找工作。", ())]
    assert rows(town, "SELECT 1 FROM diary_version") == []


def test_earlier_texts_are_kept_no_longer_than_their_entry(town: Database) -> None:
    correct(town, told(town), heard=RETOLD)
    for days, left in ((729, 1), (731, 0)):
        delete_old(town, now=local("01T12:00") + timedelta(days=days))
        assert len(rows(town, "SELECT 1 FROM diary_version")) == left


def test_a_worker_has_the_masked_people_of_their_own_grids_at_hand(town: Database) -> None:
    dies(town, DAUGHTER)
    households = queries.get_grid_ledger(town, WORKER, GetGridLedger()).households
    assert [(each.person_id, each.name, each.relation) for each in households[HOME]] == [
        (ELDER, "王*", "other")
    ]
    assert queries.get_grid_ledger(town, NEIGHBOUR, GetGridLedger()).households == {}
