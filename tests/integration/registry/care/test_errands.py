"""An errand is found again when it is finished, gets its principal later, and is corrected on the record."""

from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.commands.rounds import CorrectErrand, FinishErrand, TakeErrand
from contracts.registry.queries.rounds import GetErrand, ListErrands
from contracts.registry.views.rounds import ErrandView
from services.registry.care.rounds import queries
from tests.integration.community_reports import reported_care
from tests.integration.registry.care.test_confidences import notes
from tests.integration.registry.care.test_rounds import GRID, NEIGHBOUR, WORKER, planned, the_round, today
from tests.integration.registry.care.test_watches import ELDER, town
from tests.integration.registry.residents.test_people import (
    DISPATCHER,
    HOME,
    NEXT_DOOR,
    do,
    everything,
    refused,
)

__all__ = ["town"]


def taken(town: Database, **changes: Any) -> UUID:
    command = TakeErrand(
        command_id=uuid4(),
        commitment_id=uuid4(),
        household=HOME,
        about="补办残疾人证",
        scope="代为提交申请",
        until=today(town) + timedelta(days=30),
        deputy="李晓明",
        signed=True,
        originals=("身份证",),
        **changes,
    )
    do(town, command, by=WORKER)
    return command.commitment_id


def errand(town: Database, errand_id: UUID, by: Principal = WORKER) -> ErrandView:
    return queries.get_errand(town, by, GetErrand(commitment_id=errand_id))


def correct(town: Database, errand_id: UUID, by: Principal = WORKER, **changes: Any) -> str:
    (answer,) = do(town, CorrectErrand(command_id=uuid4(), commitment_id=errand_id, **changes), by=by)
    return answer.get("code", "done")


def test_a_finished_errand_is_found_with_the_papers_that_were_given_back(town: Database) -> None:
    finished, later = taken(town), taken(town)
    planned(town)
    do(town, FinishErrand(command_id=uuid4(), commitment_id=finished, signed=True), by=WORKER)
    first = queries.list_errands(town, WORKER, ListErrands(limit=1))
    second = queries.list_errands(town, WORKER, ListErrands(limit=1, cursor=first.next_cursor))
    assert [each.commitment_id for each in (*first.items, *second.items)] == [later, finished]
    assert second.next_cursor is None
    found = errand(town, finished)
    assert (found.state, found.errand.originals, found.ended_at is None) == ("kept", ("身份证",), False)
    assert reported_care(town) == {"errands": 1}
    assert queries.list_errands(town, WORKER, ListErrands(household=NEXT_DOOR)).items == ()


def test_an_errand_that_is_sent_later_keeps_the_times_of_the_day(town: Database) -> None:
    with town.reading() as connection:
        morning = cell_now(connection) - timedelta(hours=9)
    errand_id, noon = taken(town, done_at=morning), morning + timedelta(hours=3)
    do(town, FinishErrand(command_id=uuid4(), commitment_id=errand_id, signed=True, done_at=noon), by=WORKER)
    found = errand(town, errand_id)
    assert (found.taken_at, found.ended_at) == (morning, noon)


def test_an_errand_is_only_for_those_who_look_after_its_household(town: Database) -> None:
    errand_id = taken(town)
    assert queries.list_errands(town, NEIGHBOUR, ListErrands()).items == ()
    assert refused(lambda: errand(town, errand_id, NEIGHBOUR)) == "not_found"
    assert refused(lambda: errand(town, errand_id, DISPATCHER)) == "forbidden"
    assert correct(town, errand_id, NEIGHBOUR, person_id=ELDER) == "not_found"
    assert correct(town, UUID(planned(town)["commitment_id"]), person_id=ELDER) == "not_found"
    for elsewhere in ("c02-g02-s11-d1-h101", GRID):
        assert correct(town, errand_id, household=elsewhere, signed=True) == "unknown_household"


def test_the_principal_is_named_later_and_then_reads_the_errand(town: Database) -> None:
    errand_id = taken(town)
    assert (the_round(town).items[0].lacks_principal, notes(town, ELDER)) == (True, set())
    assert correct(town, errand_id, person_id=ELDER) == "done"
    assert (the_round(town).items[0].lacks_principal, len(notes(town, ELDER))) == (False, 1)
    assert correct(town, errand_id, household=NEXT_DOOR, person_id=ELDER, signed=True) == "invalid"
    assert correct(town, errand_id, household=NEXT_DOOR, signed=True) == "done"
    assert (errand(town, errand_id).principal, notes(town, ELDER)) == (None, set())


def test_corrected_terms_need_a_signature_and_the_earlier_ones_are_kept(town: Database) -> None:
    errand_id = taken(town)
    assert correct(town, errand_id, originals=()) == "evidence_missing"
    assert correct(town, errand_id, originals=("身份证",)) == "done"
    assert correct(town, errand_id, originals=("户口簿",), signed=True) == "done"
    found = errand(town, errand_id)
    assert [each.errand.originals for each in (found, *found.earlier)] == [("户口簿",), ("身份证",)]
    assert "代为提交".encode() not in everything(town)
