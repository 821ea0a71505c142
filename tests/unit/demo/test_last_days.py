"""The cases that a new demo cell begins with."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from chassis import working_time
from chassis.local_time import local_day
from chassis.working_calendar import Calendar
from demo.plans.last_days import last_days
from demo.samples.journal import Journal
from demo.samples.steps import REPORTS, STEPS
from services.intake.danger.repository import default_recogniser
from tests.unit.demo.plans import DATA

NEW_YEAR = datetime(2026, 1, 1, 1, tzinfo=UTC)
CALENDAR = Calendar.of(DATA.years)


@pytest.mark.parametrize("days", range(0, 1100, 55))
def test_on_any_day_the_steps_are_in_past_office_hours_and_can_be_compared(days: int) -> None:
    now = NEW_YEAR + timedelta(days=days, hours=days)
    turns = last_days(now, DATA)
    assert {step for turn in turns for step in turn.steps} == set(STEPS)
    assert all(turn.at < now and 8 <= turn.at.hour < 17 and CALENDAR.works(turn.at.date()) for turn in turns)
    reported = {turn.case.key: turn.at for turn in turns if turn.steps[0] in REPORTS}
    today = local_day(now)
    assert {1, 12} <= {12 * (today.year - at.year) + today.month - at.month for at in reported.values()}
    (urged,) = (turn for turn in turns if "urge" in turn.steps)
    assert working_time.due(reported[urged.case.key], urged.case.matter.limit, CALENDAR).at < urged.at


@pytest.mark.parametrize(("day", "month"), [(1, 11), (4, 11), (5, 12), (31, 12)])
def test_the_month_that_the_review_opens_has_an_earlier_one_to_compare(day: int, month: int) -> None:
    turns = last_days(datetime(2027, 1, day, tzinfo=UTC), DATA)
    assert any(turn.at.month == month and turn.at.day < 5 for turn in turns if turn.steps[0] in REPORTS)


def test_nobody_approves_their_own_work() -> None:
    approvals = [
        (turn.case, STEPS[step][0])
        for turn in last_days(NEW_YEAR, DATA)
        for step in {"check", "fail", "satisfied"}.intersection(turn.steps)
    ]
    assert [case.key for case, role in approvals if case.login(role) == case.login("officer")] == []


def test_no_text_is_repeated_or_raises_an_alarm() -> None:
    texts = [turn.case.text for turn in last_days(NEW_YEAR, DATA) if turn.steps[0] in REPORTS]
    assert len(set(texts)) == len(texts) > 50
    assert not [text for text in texts if default_recogniser().recognise(text)]


def test_the_next_loader_does_only_what_was_not_finished(tmp_path: Path) -> None:
    path = tmp_path / "first-cases"
    path.write_text("{}")
    Journal(path).once("finished", lambda: "first")
    with pytest.raises(FileNotFoundError):
        Journal(path).once("failed", (tmp_path / "missing").read_text)
    assert [Journal(path).once(key, lambda: "second") for key in ("finished", "failed")] == [
        "first",
        "second",
    ]


def test_the_next_loader_knows_how_often_a_moment_was_begun(tmp_path: Path) -> None:
    path = tmp_path / "first-cases"
    path.write_text("{}")
    assert [Journal(path).begin_attempt(key) for key in "aaba"] == [0, 1, 0, 2]
