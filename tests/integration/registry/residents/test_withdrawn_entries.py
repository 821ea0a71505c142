"""A withdrawn diary entry stays on record with its reason, and counts for nothing."""

from datetime import timedelta
from uuid import UUID, uuid4

import msgspec

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.commands.rounds import WithdrawEntry
from contracts.registry.queries.rounds import ListEntries
from contracts.registry.views.rounds import Met
from services.registry.care.rounds.queries import list_entries
from tests.integration.registry.care.test_confidences import (
    PROMISE,
    RETOLD,
    TOLD,
    correct,
    diary,
    notes,
    told,
)
from tests.integration.registry.care.test_corrected_promises import promised
from tests.integration.registry.care.test_rounds import WORKER, planned, the_round, today
from tests.integration.registry.care.test_watches import ELDER, town
from tests.integration.registry.residents.test_moved_entries import OPEN_VISITS, WEEKLY, due
from tests.integration.registry.residents.test_people import CLERK, HOME, do
from tests.support.messages import rows

__all__ = ["town"]

WHY = "这一户今天没有去"


def withdraw(town: Database, entry_id: UUID, by: Principal = WORKER, reason: str = WHY) -> str:
    (answer,) = do(town, WithdrawEntry(command_id=uuid4(), entry_id=entry_id, reason=reason), by=by)
    return str(answer.get("code", "done"))


def test_a_withdrawn_entry_stays_in_the_diary_and_is_no_visit(town: Database) -> None:
    planned(town)
    assert withdraw(town, told(town, met=Met.SPOKE)) == "done"
    (entry,) = diary(town)
    assert (entry.heard, entry.withdrawal_reason, entry.correctable) == (TOLD, WHY, False)
    assert entry.withdrawn_at
    assert rows(town, OPEN_VISITS) == [(HOME, 30, today(town), None)]
    assert msgspec.structs.astuple(the_round(town).written) == (0, 0, 0, 0, 0)
    assert WHY.encode() not in bytes(rows(town, "SELECT withdrawal_reason FROM diary_entry")[0][0])


def test_the_last_entries_of_a_household_can_be_read_without_withdrawn_ones(town: Database) -> None:
    kept = told(town)
    assert withdraw(town, told(town)) == "done"
    page = list_entries(town, WORKER, ListEntries(household=HOME, withdrawn=False, limit=1))
    assert [each.entry_id for each in page.items] == [kept]


def test_the_next_visit_follows_from_the_visits_that_are_left(town: Database) -> None:
    planned(town)
    told(town, met=Met.NOT_HOME)
    for each in [told(town, met=Met.SPOKE), told(town, met=Met.DECLINED)]:
        assert withdraw(town, each) == "done"
    assert rows(town, OPEN_VISITS) == [(HOME, 30, today(town) + timedelta(days=1), None)]


def test_visits_that_were_planned_after_a_withdrawn_entry_keep_their_day(town: Database) -> None:
    entry_id, first_on = told(town, met=Met.SPOKE), today(town) + timedelta(days=9)
    planned(town, first_on=first_on)
    assert withdraw(town, entry_id) == "done"
    assert rows(town, OPEN_VISITS) == [(HOME, 30, first_on, None)]


def test_the_regular_visits_that_it_began_end_unless_somebody_has_gone_there_since(town: Database) -> None:
    assert withdraw(town, told(town, **WEEKLY)) == "done"
    assert rows(town, OPEN_VISITS) == []
    entry_id = told(town, **WEEKLY)
    told(town, met=Met.NOT_HOME)
    assert withdraw(town, entry_id) == "done"
    assert rows(town, OPEN_VISITS) == [(HOME, 7, today(town) + timedelta(days=1), None)]


def test_its_promise_ends_and_both_leave_the_data_of_who_spoke(town: Database) -> None:
    entry_id, _ = promised(town)
    told(town, heard=RETOLD)
    assert withdraw(town, entry_id) == "done"
    assert (due(town), diary(town)[1].promise_state, notes(town, ELDER)) == (set(), "ended", {RETOLD})


def test_a_promise_is_due_again_once_all_entries_that_kept_it_are_withdrawn(town: Database) -> None:
    _, promise_id = promised(town)
    first, second = told(town, keeps=promise_id), told(town, keeps=promise_id)
    assert (withdraw(town, first), due(town)) == ("done", set())
    assert withdraw(town, second) == "done"
    assert [each.about for each in the_round(town).items] == [PROMISE]


def test_the_promise_of_a_withdrawn_entry_stays_kept_and_is_never_due_again(town: Database) -> None:
    entry_id, promise_id = promised(town)
    keeping = told(town, keeps=promise_id)
    assert (withdraw(town, entry_id), diary(town)[1].promise_state) == ("done", "kept")
    assert correct(town, keeping, reopens=True) == "done"
    assert (due(town), diary(town)[1].promise_state) == (set(), "ended")


def test_only_its_author_withdraws_an_entry_with_a_reason_and_for_good(town: Database) -> None:
    entry_id = told(town, CLERK)
    assert withdraw(town, entry_id) == withdraw(town, uuid4()) == "not_found"
    assert withdraw(town, entry_id, CLERK, reason="  ") == "text_too_short"
    assert [each.withdrawable for each in (*diary(town), *diary(town, CLERK))] == [False, True]
    assert withdraw(town, entry_id, CLERK) == "done"
    assert withdraw(town, entry_id, CLERK) == correct(town, entry_id, heard=RETOLD) == "entry_withdrawn"
    assert not diary(town, CLERK)[0].withdrawable
