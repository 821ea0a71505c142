"""A promise with the wrong words or day, or ticked as kept by mistake, is put right on the record."""

from datetime import timedelta
from uuid import UUID

from chassis.data.engine import Database
from contracts.registry.views.rounds import CommitmentState
from tests.integration.registry.care.test_confidences import PROMISE, correct, diary, notes, told
from tests.integration.registry.care.test_rounds import the_round, today
from tests.integration.registry.care.test_watches import ELDER, town
from tests.integration.registry.residents.test_people import CLERK
from tests.support.messages import rows

__all__ = ["town"]

MEANT = "联系街道司法所"


def promised(town: Database) -> tuple[UUID, UUID]:
    """The ids of an entry and of its promise."""
    entry_id = told(town, promise=PROMISE, promise_by=today(town))
    return entry_id, the_round(town).items[0].commitment_id


def test_a_promise_gets_other_words_and_another_day_and_the_earlier_ones_are_kept(town: Database) -> None:
    entry_id, _ = promised(town)
    tomorrow = today(town) + timedelta(days=1)
    assert correct(town, entry_id, promise=MEANT) == "done"
    assert correct(town, entry_id, promise_by=tomorrow) == "done"
    (entry,), (due,) = diary(town), the_round(town).items
    assert (entry.promise, entry.promise_by) == (due.about, due.due_on) == (MEANT, tomorrow)
    assert [(each.promise, each.promise_by) for each in entry.earlier] == [
        (MEANT, today(town)),
        (PROMISE, today(town)),
    ]
    assert notes(town, ELDER) & {MEANT, PROMISE} == {MEANT}
    stored = rows(town, "SELECT promise FROM diary_version")
    assert not any(PROMISE.encode() in bytes(each) for (each,) in stored)


def test_a_promise_is_not_moved_into_the_past_but_an_overdue_one_gets_other_words(town: Database) -> None:
    yesterday = today(town) - timedelta(days=1)
    entry_id, _ = promised(town)
    assert correct(town, entry_id, promise_by=yesterday) == "invalid"
    assert correct(town, told(town), promise=MEANT, promise_by=today(town)) == "invalid"
    with town.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE commitment SET due_on = due_on - 1")
        connection.exec_driver_sql("UPDATE diary_entry SET promise_by = promise_by - 1")
    assert correct(town, entry_id, promise=MEANT, promise_by=yesterday) == "done"
    assert [(each.about, each.due_on) for each in the_round(town).items] == [(MEANT, yesterday)]


def test_a_kept_promise_shows_in_the_diary_and_is_opened_again(town: Database) -> None:
    _, promise_id = promised(town)
    keeping = told(town, keeps=promise_id)
    later, first = diary(town)
    assert (first.promise_state, later.keeps, later.kept_promise) == (
        CommitmentState.KEPT,
        promise_id,
        PROMISE,
    )
    assert correct(town, keeping, reopens=True) == "done"
    later, first = diary(town)
    assert (first.promise_state, bool(later.keeps), later.earlier[0].keeps) == ("open", False, promise_id)
    assert ([each.about for each in the_round(town).items], the_round(town).written.kept) == ([PROMISE], 0)


def test_a_promise_stays_kept_while_another_entry_says_so(town: Database) -> None:
    _, promise_id = promised(town)
    told(town, CLERK, keeps=promise_id)
    assert correct(town, told(town, keeps=promise_id), reopens=True) == "done"
    assert the_round(town).items == ()


def test_an_open_entry_does_not_quote_a_promise_that_has_become_confidential(town: Database) -> None:
    entry_id, promise_id = promised(town)
    told(town, keeps=promise_id)
    assert correct(town, entry_id, confidential=True) == "done"
    assert [bool(each.kept_promise) for each in (diary(town)[0], *diary(town, CLERK))] == [False, False]
