"""A service centre starts a canvass, and grid workers answer it door to door."""

from datetime import date, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import FURTHER_GRIDS, Principal
from contracts.registry.commands.canvasses import AddCanvassPremises, AnswerCanvass, EndCanvass, StartCanvass
from contracts.registry.commands.rounds import CorrectEntry, WithdrawEntry
from contracts.registry.queries.canvasses import (
    DraftCanvassCase,
    GetCanvass,
    ListCanvasses,
    ListRunningCanvasses,
)
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.views.canvasses import CanvassCaseDraft, CanvassSubject, CanvassView
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.facts import BusinessKind
from contracts.registry.views.lists import PeopleFilter
from contracts.retention import RETENTION
from contracts.vocabulary import Role
from services.registry.care.canvasses import queries
from services.registry.care.canvasses.repository import Targets
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.key_rotation import reseal
from services.registry.privacy.own_data import get_own_record
from services.registry.residents.people.settings import get_person_settings
from tests.integration.registry.care.test_rounds import GRID, NEIGHBOUR, WORKER, a_worker, planned
from tests.integration.registry.residents.test_imports import NEXT_DOOR
from tests.integration.registry.residents.test_people import CLERK, FOREIGNER, do, everything, flower, refused
from tests.support.messages import rows

BUILDING, TITLE, NOTE = "c02-g01-s01", "独居老人取暖排查", "屋里只有十二度"
COVER = a_worker("c02-g02", **{FURTHER_GRIDS: GRID})


def today(database: Database) -> date:
    with database.reading() as connection:
        return to_local_day(cell_now(connection))


def execute(database: Database, statement: str) -> None:
    with database.engine.begin() as connection:
        connection.exec_driver_sql(statement)


def start(database: Database, by: Principal = CLERK, **changes: Any) -> dict[str, Any]:
    terms = {
        "title": TITLE,
        "subject": CanvassSubject.PEOPLE,
        "questions": ("暖气正常", "药品够用"),
        "due_on": today(database),
        "places": (BUILDING,),
    }
    return do(database, StartCanvass(command_id=uuid4(), canvass_id=uuid4(), **terms | changes), by=by)[0]


def running(database: Database, by: Principal = WORKER) -> tuple[CanvassView, ...]:
    return queries.list_running(database, by, ListRunningCanvasses()).items


def an_answer(database: Database, result: Result, **more: Any) -> AnswerCanvass:
    (view,) = running(database)
    ids = {"canvass_id": view.canvass_id, "target_id": view.targets[0].target_id}
    return AnswerCanvass(command_id=uuid4(), answer_id=uuid4(), result=result, **ids, **more)


def give(database: Database, result: Result, by: Principal = WORKER, **more: Any) -> CanvassView:
    (receipt,) = do(database, an_answer(database, result, **more), by=by)
    assert "canvass_id" in receipt, receipt
    return running(database)[0]


def draft(database: Database, *failed: int, by: Principal = WORKER) -> CanvassCaseDraft:
    given = an_answer(database, Result.FAILED, failed=failed)
    return queries.draft_case(database, by, DraftCanvassCase(given=given))


@pytest.fixture
def person(estate: Database) -> UUID:
    """The only target of a running canvass."""
    person_id = flower(estate)
    start(estate)
    return person_id


@pytest.mark.usefixtures("person")
class TestRunningCanvass:
    def test_only_the_worker_her_cover_and_her_centre_have_it(self, estate: Database) -> None:
        assert [len(running(estate, by)) for by in (WORKER, COVER, CLERK, NEIGHBOUR, FOREIGNER)] == [
            1,
            1,
            1,
            0,
            0,
        ]
        assert "not_found" in str(do(estate, an_answer(estate, Result.PASSED), by=NEIGHBOUR))
        assert refused(lambda: draft(estate, 0, by=NEIGHBOUR)) == "not_found"

    def test_an_answer_is_the_visit_and_a_correction_undoes_it(self, estate: Database) -> None:
        planned(estate)
        assert give(estate, Result.PASSED).remaining == 0
        assert rows(estate, "SELECT due_on FROM commitment") == [(today(estate) + timedelta(30),)]
        view = give(estate, Result.NOT_HOME, corrects=True, note="点错了")
        assert (view.remaining, len(view.targets[0].answers)) == (1, 2)
        assert rows(estate, "SELECT met FROM diary_entry") == [("not_home",)]
        assert rows(estate, "SELECT due_on FROM commitment") == [(today(estate) + timedelta(1),)]

    def test_a_refusal_does_not_put_off_the_regular_visit(self, estate: Database) -> None:
        planned(estate)
        give(estate, Result.PASSED)
        give(estate, Result.REFUSED, corrects=True, note="点错了")
        assert rows(estate, "SELECT due_on FROM commitment") == [(today(estate),)]

    def test_each_failed_question_is_reported_once_and_in_confidence(self, estate: Database) -> None:
        first = draft(estate, 0)
        assert (first.confidential, first.case_id) == (True, draft(estate, 0, by=COVER).case_id)
        give(estate, Result.FAILED, failed=(0,), case_id=first.case_id)
        assert draft(estate, 0).case_id is None
        assert draft(estate, 0, 1).text.splitlines() == ["不符合“药品够用”", TITLE]
        assert refused(lambda: draft(estate, 2)) == "invalid"

    def test_a_failure_after_a_mistaken_one_gets_its_own_case(self, estate: Database) -> None:
        first = draft(estate, 0).case_id
        mistake = an_answer(estate, Result.FAILED, failed=(0,), case_id=first)
        do(estate, mistake, by=WORKER)
        give(estate, Result.PASSED, corrects=True, note="点错了")
        assert draft(estate, 0).case_id not in {None, first}
        assert queries.draft_case(estate, WORKER, DraftCanvassCase(given=mistake)).case_id is None

    def test_every_finding_counts_until_its_own_correction(self, estate: Database) -> None:
        (first,) = give(estate, Result.FAILED, failed=(0,)).targets[0].answers
        assert give(estate, Result.FAILED, by=COVER, failed=(1,), note=NOTE).counts.failed_by_question == (
            1,
            1,
        )
        view = give(estate, Result.PASSED, corrects=True, note="点错了", replaces=(first.answer_id,))
        assert (view.counts.failed_by_question, view.targets[0].answers[1].note) == ((0, 1), NOTE)

    def test_a_refusal_is_counted_apart(self, estate: Database) -> None:
        assert give(estate, Result.REFUSED).refused == 1
        assert give(estate, Result.PASSED, corrects=True, note="让进了").refused == 0

    def test_the_centre_reads_a_finding_unless_the_worker_marks_it(self, estate: Database) -> None:
        def notes() -> list[str]:
            return [each.note for each in running(estate, CLERK)[0].targets[0].answers]

        give(estate, Result.FAILED, failed=(0,), note=NOTE)
        give(estate, Result.FAILED, failed=(0,), note="十度", corrects=True)
        assert notes() == [NOTE, "十度"]
        ((entry_id,),) = rows(estate, "SELECT entry_id FROM diary_entry")
        do(
            estate,
            CorrectEntry(command_id=uuid4(), entry_id=entry_id, heard="儿子不给交费", confidential=True),
            by=WORKER,
        )
        give(estate, Result.FAILED, failed=(0,), note=NOTE, corrects=True)
        give(estate, Result.FAILED, failed=(1,), note=NOTE, confidential=True)
        assert notes() == [""] * 4

    def test_a_note_follows_its_diary_entry(self, estate: Database) -> None:
        give(estate, Result.PASSED, note=NOTE)
        ((entry_id,),) = rows(estate, "SELECT entry_id FROM diary_entry")
        do(
            estate,
            CorrectEntry(command_id=uuid4(), entry_id=entry_id, heard="屋里很暖和", confidential=True),
            by=WORKER,
        )
        assert [running(estate, by)[0].targets[0].answers[0].note for by in (WORKER, CLERK)] == [
            "屋里很暖和",
            "",
        ]

    def test_the_diary_neither_withdraws_nor_moves_a_result(self, estate: Database) -> None:
        give(estate, Result.PASSED)
        ((entry_id,),) = rows(estate, "SELECT entry_id FROM diary_entry")
        for command in (
            WithdrawEntry(command_id=uuid4(), entry_id=entry_id, reason="记错了人家"),
            CorrectEntry(command_id=uuid4(), entry_id=entry_id, household=NEXT_DOOR),
            CorrectEntry(command_id=uuid4(), entry_id=entry_id, met=None),
        ):
            assert do(estate, command, by=WORKER)[0].get("code") == "invalid"

    def test_whoever_moves_next_door_is_visited_there(self, estate: Database) -> None:
        before = running(estate)[0].targets[0].address
        execute(estate, f"UPDATE residence SET household = '{NEXT_DOOR}'")  # noqa: S608 - a constant
        (view,) = running(estate)
        assert (view.remaining, view.counts.gone, draft(estate, 0).household) == (1, 0, NEXT_DOOR)
        assert give(estate, Result.PASSED).targets[0].address == view.targets[0].address != before
        assert rows(estate, "SELECT household FROM diary_entry") == [(NEXT_DOOR,)]

    def test_after_a_move_to_another_grid_the_worker_can_still_report(self, estate: Database) -> None:
        execute(estate, "UPDATE residence SET household = 'c02-g02-s11-d1-h101'")
        [(address,)] = rows(estate, "SELECT name_zh FROM place WHERE code = 'c02-g02-s11-d1-h101'")
        report = draft(estate, 0)
        assert (report.grid, report.household) == (GRID, None)
        assert report.text.startswith(f"现住{address}")
        assert give(estate, Result.FAILED, failed=(0,)).counts.failed == 1

    def test_only_a_correction_with_a_reason_removes_a_failure(self, estate: Database) -> None:
        give(estate, Result.FAILED, failed=(1,))
        assert give(estate, Result.PASSED, by=COVER).counts.failed_by_question == (0, 1)
        assert "text_too_short" in str(do(estate, an_answer(estate, Result.PASSED, corrects=True)))
        assert give(estate, Result.PASSED, by=CLERK, corrects=True, note="看错了").counts.passed == 1

    def test_it_is_overdue_at_the_centre_until_ended_and_late_answers_count(self, estate: Database) -> None:
        execute(estate, "UPDATE canvass SET due_on = due_on - 1")
        assert queries.list_canvasses(estate, CLERK, ListCanvasses()).items[0].is_overdue
        late = an_answer(estate, Result.PASSED)
        ending = EndCanvass(command_id=uuid4(), canvass_id=late.canvass_id)
        do(estate, ending)
        view = queries.get_canvass(estate, CLERK, GetCanvass(canvass_id=late.canvass_id))
        assert (view.is_overdue, view.counts.unvisited, running(estate)) == (False, 1, ())
        do(estate, late, replace(late, command_id=uuid4()), by=WORKER)
        do(estate, replace(ending, command_id=uuid4(), reopens=True))
        assert len(running(estate)[0].targets[0].answers) == 1

    def test_nobody_is_sent_to_the_dead(self, estate: Database) -> None:
        execute(estate, "UPDATE person SET died_on = current_date")
        assert [(each.remaining, each.counts.gone) for each in running(estate)] == [(0, 1)]

    def test_it_follows_its_building_to_another_community(self, estate: Database) -> None:
        execute(estate, "UPDATE place SET parent = 'c01-g01' WHERE code = 'c02-g01-s01'")
        try:
            assert [len(running(estate, by)) for by in (WORKER, CLERK, FOREIGNER)] == [0, 0, 1]
        finally:
            execute(estate, "UPDATE place SET parent = 'c02-g01' WHERE code = 'c02-g01-s01'")

    def test_it_is_encrypted_and_survives_a_new_key(
        self, estate: Database, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        before, stored = give(estate, Result.PASSED, note=NOTE), everything(estate)
        assert not [each for each in (TITLE, NOTE) if each.encode() in stored]
        try:
            for keys in (f"1:{'1' * 64},2:{'2' * 64}", f"2:{'2' * 64}"):
                monkeypatch.setenv("QIAOTOU_SEALING_KEYS", keys)
                get_person_settings.cache_clear()
                reseal(estate)
            assert running(estate) == (before,)
        finally:
            monkeypatch.undo()
            get_person_settings.cache_clear()

    def test_its_retention_rule_takes_the_targets_along(self, estate: Database) -> None:
        assert [each.since for each in RETENTION if each.table == "canvass"] == ["started_at"]
        execute(estate, "DELETE FROM canvass")
        assert rows(estate, "SELECT 1 FROM canvass_target") == []


def test_a_person_sees_the_list_the_answer_and_who_looked(estate: Database, person: UUID) -> None:
    give(estate, Result.PASSED, note=NOTE)
    record = get_own_record(
        estate, Principal(subject=str(person), roles=frozenset({Role.RESIDENT})), GetOwnRecord()
    )
    assert [(TITLE in each.text, NOTE in each.text) for each in record.notes] == [(True, True), (True, False)]
    assert len(record.seen_by) == 1


def test_own_data_holds_no_confidential_finding(estate: Database, person: UUID) -> None:
    give(estate, Result.PASSED)
    give(estate, Result.FAILED, failed=(0,), note=NOTE, corrects=True)
    give(estate, Result.FAILED, failed=(1,), note=NOTE)
    resident = Principal(subject=str(person), roles=frozenset({Role.RESIDENT}))
    assert NOTE not in str(get_own_record(estate, resident, GetOwnRecord()).notes)


def test_an_unconfirmed_number_learns_of_no_canvass(
    estate: Database, person: UUID, monkeypatch: pytest.MonkeyPatch
) -> None:
    give(estate, Result.NOT_HOME)
    resident = Principal(subject=str(person), roles=frozenset({Role.RESIDENT}))
    monkeypatch.setattr(Principal, "unconfirmed_since", today(estate))
    assert get_own_record(estate, resident, GetOwnRecord()).notes == ()


@pytest.mark.parametrize(("came_later", "note"), [(False, ""), (True, NOTE)])
def test_a_deletion_leaves_the_door_and_earlier_tenants_notes(
    estate: Database, *, came_later: bool, note: str
) -> None:
    person_id = flower(estate)
    start(estate, subject=CanvassSubject.DOORS)
    before = give(estate, Result.NOT_HOME, note=NOTE)
    if came_later:
        execute(estate, "UPDATE residence SET valid_from = current_date + 2")
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, person_id, at=uow.now)
    assert running(estate)[0].counts == before.counts
    with estate.reading() as connection:
        assert [given.note for each in Targets.read(connection, "", {}) for given in each.answers] == [note]


@pytest.mark.parametrize("subject", [CanvassSubject.PEOPLE, CanvassSubject.DOORS])
def test_notes_are_deleted_with_the_person(estate: Database, subject: CanvassSubject) -> None:
    person_id = flower(estate)
    start(estate, subject=subject)
    give(estate, Result.PASSED, note=NOTE)
    with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
        delete_person(uow, person_id, at=uow.now)
    assert not any(NOTE in str(each) or each.person for each in running(estate)[0].targets)
    assert rows(estate, "SELECT 1 FROM diary_entry") == []


@pytest.mark.parametrize(
    "changes",
    [
        {"people": PeopleFilter(min_age=120)},
        {"questions": ("暖气正常",) * 11},
        {"by": FOREIGNER},
        {"by": WORKER},
    ],
)
def test_a_refused_canvass_leaves_nothing(estate: Database, changes: dict[str, Any]) -> None:
    flower(estate)
    assert "canvass_id" not in start(estate, **changes)
    assert rows(estate, "SELECT 1 FROM canvass") == []


def test_an_unlisted_shop_joins_the_totals(estate: Database) -> None:
    canvass_id = UUID(start(estate, subject=CanvassSubject.PREMISES)["canvass_id"])
    shop: dict[str, Any] = {"building": BUILDING, "name": "新开的面馆", "use": BusinessKind.RESTAURANT}
    do(
        estate,
        AddCanvassPremises(command_id=uuid4(), canvass_id=canvass_id, target_id=uuid4(), **shop),
        by=COVER,
    )
    assert not draft(estate, 0).confidential
    view = give(estate, Result.GONE, by=COVER)
    assert (view.buildings[0].counts.gone, view.targets[0].is_unlisted) == (1, True)
    assert rows(estate, "SELECT grid FROM diary_entry") == [(GRID,)]
