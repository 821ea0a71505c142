"""The last days of a small district, which a new demo cell begins with."""

from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from demo.pictures import PAPER
from demo.plans.last_days import last_days
from tests.support.examples import every
from tests.unit.demo.plans import DATA
from tests.unit.demo.test_plan_follows_lifecycles import Walk

# The state that each scenario ends in.
STATES = {
    "reported": "reported",
    "asked": "awaiting_reporter",
    "offered": "classified",
    "signed": "in_progress",
    "answered": "answered",
    "checked": "checked",
    "closed": "closed",
    "archived": "archived",
}
NEW_YEAR = datetime(2026, 1, 1, 1, tzinfo=UTC)


@pytest.mark.whole
@pytest.mark.parametrize("days", every(4, range(0, 365, 26)))
def test_on_any_day_several_cases_are_at_each_of_the_six_steps(days: int) -> None:
    now = NEW_YEAR + timedelta(days=days, hours=days)
    plan = last_days(now, DATA)
    assert 40 <= len(plan.cases) <= 60
    assert all(slot.at < now for slot in plan.slots)
    ends = Counter(Walk(case, plan).walk() for case in plan.cases)
    assert ends == Counter(STATES[case.scenario] for case in plan.cases)
    assert set(ends) == set(STATES.values())
    assert len({case.grid for case in plan.cases}) > 5
    assert len({case.report_slot for case in plan.cases}) > 5


def test_nobody_has_taken_a_drawn_photo() -> None:
    plan = last_days(NEW_YEAR, DATA)
    evidence = {name for case in plan.cases for action in case.actions for name in action.evidence}
    assert evidence == {PAPER}
    workers = [case for case in plan.cases if case.actions[0].by.startswith("worker")]
    assert workers


def test_the_people_of_the_sign_in_page_have_something_to_do() -> None:
    plan = last_days(NEW_YEAR, DATA)
    waits = Counter((case.scenario, case.grid) for case in plan.cases)
    assert waits["answered", "c01-g01"]
    leads = Counter((case.scenario, case.actions[0].lead) for case in plan.cases)
    assert leads["offered", "CGJ"] + leads["signed", "CGJ"]
    own = {case.scenario for case in plan.cases if case.actions[0].by == "resident"}
    assert {"asked", "checked", "closed"} <= own
