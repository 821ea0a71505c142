"""Steps that were taken without a connection, and arrive later."""

from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any

import pytest
from msgspec import UNSET

from chassis.refusal import Invalid
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.time_limits import start_wait
from services.intake.case.model.case import Case
from services.intake.case.model.states import State
from services.intake.case.steps import checking, return_visit
from tests.unit.chassis.calendars import CHINA
from tests.unit.intake.asked import a_failed_check
from tests.unit.intake.builders import NOW, RESIDENT, WORKER, a_bad_answer, a_case, a_check, a_good_answer

ARRIVED = NOW + timedelta(hours=5)
DONE = NOW + timedelta(hours=2)
Step = Callable[..., Outcome]


def passed(case: Case, now: datetime = ARRIVED, **fields: Any) -> Outcome:
    return checking.pass_check(case, a_check(**fields), WORKER, now=now)


def failed(case: Case, now: datetime = ARRIVED, **fields: Any) -> Outcome:
    return checking.fail_check(case, a_failed_check(**fields), WORKER, now=now)


def satisfied(case: Case, now: datetime = ARRIVED, **fields: Any) -> Outcome:
    return return_visit.record_satisfied(case, a_good_answer(**fields), RESIDENT, now=now)


def dissatisfied(case: Case, now: datetime = ARRIVED, **fields: Any) -> Outcome:
    return return_visit.record_dissatisfied(case, a_bad_answer(**fields), RESIDENT, now=now)


@pytest.mark.parametrize(
    ("state", "step"),
    [
        (State.ANSWERED, passed),
        (State.ANSWERED, failed),
        (State.CHECKED, satisfied),
        (State.CHECKED, dissatisfied),
    ],
)
def test_a_step_counts_from_when_it_was_done_and_its_arrival_stays_on_record(
    state: State, step: Step
) -> None:
    decided = step(a_case(state=state), done_at=DONE.astimezone(timezone(timedelta(hours=8))))
    (entry,) = decided.entries
    assert (entry.at, decided.case.state_since) == (DONE, DONE)
    assert (entry.detail["done_at"], entry.detail["received_at"]) == (DONE.isoformat(), ARRIVED.isoformat())
    # Others learn of it when it arrives.
    assert decided.events[0].at == ARRIVED


def test_a_case_is_closed_when_its_reporter_was_satisfied() -> None:
    assert satisfied(a_case(state=State.CHECKED), done_at=DONE).case.ending.closed_at == DONE
    assert passed(a_case(state=State.ANSWERED, reporter_id=None), done_at=DONE).case.ending.closed_at == DONE


@pytest.mark.parametrize(
    ("done_at", "arrived"),
    [
        (UNSET, ARRIVED),
        (None, ARRIVED),
        (NOW, ARRIVED),
        (ARRIVED + timedelta(seconds=1), ARRIVED),
        (DONE, DONE + timedelta(hours=72, seconds=1)),
    ],
    ids=["not said", "null", "before the answer", "in the future", "more than 72 hours ago"],
)
def test_otherwise_the_time_of_arrival_counts(done_at: Any, arrived: datetime) -> None:
    decided = passed(a_case(state=State.ANSWERED), arrived, done_at=done_at)
    (entry,) = decided.entries
    assert (entry.at, decided.case.state_since) == (arrived, arrived)
    assert not entry.detail.keys() & {"done_at", "received_at"}
    assert (
        passed(a_case(state=State.ANSWERED), DONE + timedelta(hours=72), done_at=DONE).entries[0].at == DONE
    )


def test_a_reminder_in_between_takes_nothing_away_and_times_do_not_run_backwards() -> None:
    reminded = a_case(state=State.ANSWERED, updated_at=NOW + timedelta(hours=3))
    (entry,) = passed(reminded, done_at=DONE).entries
    assert (entry.at, entry.detail["done_at"]) == (reminded.updated_at, DONE.isoformat())


def test_whoever_is_next_has_the_whole_limit_from_the_arrival() -> None:
    checked = passed(a_case(state=State.ANSWERED), done_at=DONE).case
    next_day = DONE + timedelta(days=1)
    wait, at_once = start_wait(checked, CHINA, known_at=next_day), start_wait(checked, CHINA)
    assert wait is not None
    assert at_once is not None
    assert (wait.since, wait.due_at - at_once.due_at) == (next_day, timedelta(days=1))


def test_a_time_without_a_zone_is_refused() -> None:
    with pytest.raises(Invalid):
        passed(a_case(state=State.ANSWERED), done_at=datetime(2026, 3, 2, 11, 30))  # noqa: DTZ001
