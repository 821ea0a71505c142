"""The cases that a new demo cell begins with."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import mean

import pytest

from chassis import working_time
from chassis.local_time import add_months, to_local_day
from chassis.working_calendar import Calendar
from demo.plans.history import plan_history
from demo.plans.last_days import plan_last_days
from demo.plans.moments import Moments, get_last_moment
from demo.plans.sample_case import Turn
from demo.samples.journal import Journal
from demo.samples.steps import REPORTS, STEPS
from services.intake.case.steps.complaints import find_accusation
from services.intake.figures.queries import MINIMUM_VOLUME
from services.registry.demo import HOME_GRID
from tests.unit.demo.plans import DATA
from tests.unit.intake.danger.standard_rules import compile_default_rules

NEW_YEAR = datetime(2026, 1, 1, 1, tzinfo=UTC)
CALENDAR = Calendar.of(DATA.years)
ON_ANY_DAY = pytest.mark.parametrize(
    "now", [NEW_YEAR + timedelta(days=days, hours=days) for days in range(0, 1100, 55)], ids=str
)


def turns_before(now: datetime) -> list[Turn]:
    moments = Moments.before(now, CALENDAR)
    return [*plan_last_days(moments, DATA), *plan_history(moments, DATA)]


def group_by_case(turns: Iterable[Turn]) -> list[list[Turn]]:
    cases = defaultdict(list)
    for turn in turns:
        cases[turn.case.key].append(turn)
    return list(cases.values())


def drawn_before(now: datetime) -> list[list[Turn]]:
    """The turns of each drawn case."""
    return group_by_case(plan_history(Moments.before(now, CALENDAR), DATA))


def is_open(turns: list[Turn]) -> bool:
    return turns[-1].steps[-1] not in {"satisfied", "spot", "archive", "refuse"}


@ON_ANY_DAY
def test_on_any_day_the_steps_are_in_past_office_hours_and_can_be_compared(now: datetime) -> None:
    turns = turns_before(now)
    assert {step for turn in turns for step in turn.steps} == set(STEPS)
    assert all(turn.at < now for turn in turns)
    earlier = [turn.at for turn in turns if turn.at != get_last_moment(now)]
    assert all(8 <= at.hour < 17 and CALENDAR.is_working_day(at.date()) for at in earlier)
    reported = {turn.case.key: turn.at for turn in turns if turn.steps[0] in REPORTS}
    today = to_local_day(now)
    assert {1, 12} <= {12 * (today.year - at.year) + today.month - at.month for at in reported.values()}
    (urged,) = (turn for turn in turns if "urge" in turn.steps)
    assert working_time.compute_due(reported[urged.case.key], urged.case.matter.limit, CALENDAR).at < urged.at


@ON_ANY_DAY
def test_on_any_day_the_cockpit_has_a_district_to_show(now: datetime) -> None:
    cases = drawn_before(now)
    reports = [turns[0] for turns in cases]
    assert len({each.case.grid[:3] for each in reports}) == 37
    assert len({each.at.month for each in reports if now - each.at < timedelta(days=183)}) >= 5
    assert len({each.case.matter.department for each in reports}) >= 10
    by_workers = Counter(
        each.case.grid[:3] for each in reports if each.steps[0] == "report" and each.case.reporter == "worker"
    )
    assert sum(number >= MINIMUM_VOLUME for number in by_workers.values()) >= 3
    unfinished = [turns[0].case for turns in group_by_case(turns_before(now)) if is_open(turns)]
    assert len({each.grid for each in unfinished}) >= 18


@ON_ANY_DAY
def test_on_any_day_drawn_cases_take_their_steps_in_order_and_mostly_in_time(now: datetime) -> None:
    whole, is_late = "report sign complete check satisfied", []
    for turns in drawn_before(now):
        course = " ".join(step for turn in turns for step in turn.steps).replace("approve", "complete")
        assert course == "spot" or whole.startswith(
            re.sub(" dissatisfied( sign complete( check)?)?", "", course)
        )
        assert [each.at for each in turns] == sorted({each.at for each in turns})
        due = working_time.compute_due(turns[0].at, turns[0].case.matter.limit, CALENDAR).at
        is_late += [each.at > due for each in turns if {"complete", "approve"} & set(each.steps)][:1]
    assert 0 < sum(is_late) < len(is_late) / 4


@ON_ANY_DAY
def test_on_any_day_a_newcomer_waits_for_a_limited_number_of_steps(now: datetime) -> None:
    turns = turns_before(now)
    assert len({each.at for each in turns}) <= 60
    assert sum(len(each.steps) for each in turns) <= 700


@pytest.mark.parametrize(("day", "month"), [(1, 11), (4, 11), (5, 12), (31, 12)])
def test_the_month_that_a_report_opens_with_has_an_earlier_one_to_compare(day: int, month: int) -> None:
    turns = turns_before(datetime(2027, 1, day, tzinfo=UTC))
    assert any(turn.at.month == month and turn.at.day < 5 for turn in turns if turn.steps[0] in REPORTS)


@ON_ANY_DAY
def test_on_any_day_last_month_has_something_for_each_section_of_its_bulletin(now: datetime) -> None:
    month = add_months(to_local_day(now).replace(day=1), -1)
    cases = [
        turns for turns in group_by_case(turns_before(now)) if turns[0].at.date().replace(day=1) == month
    ]
    assert any(turns[0].steps[0] == "ticket" for turns in cases)
    assert {"ZJJ", "YLJD"} <= {turns[0].case.matter.department for turns in cases}
    assert (
        max(
            Counter(turns[0].case.matter.code for turns in cases if "四矿小区" in turns[0].case.text).values()
        )
        >= 3
    )
    assert any(
        turn.at > working_time.compute_due(turns[0].at, turn.case.matter.limit, CALENDAR).at
        for turns in cases
        for turn in turns
        if "complete" in turn.steps
    )


def test_nobody_approves_their_own_work() -> None:
    approvals = [
        (turn.case, STEPS[step][0])
        for turn in turns_before(NEW_YEAR)
        for step in {"check", "fail", "satisfied"}.intersection(turn.steps)
    ]
    assert [case.key for case, role in approvals if case.login(role) == case.login("officer")] == []


@ON_ANY_DAY
def test_on_any_day_no_text_is_repeated_or_raises_an_alarm(now: datetime) -> None:
    texts = [turn.case.text for turn in turns_before(now) if turn.steps[0] in REPORTS]
    assert len(set(texts)) == len(texts) > 140
    assert not [text for text in texts if compile_default_rules().recognise(text) or find_accusation(text)]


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


@ON_ANY_DAY
def test_on_any_day_the_thirty_days_before_can_be_compared_and_one_matter_has_grown(now: datetime) -> None:
    periods = defaultdict(Counter)
    for report, *_ in drawn_before(now):
        periods[(to_local_day(now) - report.at.date()).days // 30][report.case.matter.code] += 1
    assert periods[1].total() >= 40
    assert max((periods[0] - periods[1]).values()) >= 8


@ON_ANY_DAY
def test_on_any_day_the_cockpit_shows_a_district_in_balance(now: datetime) -> None:
    cases = group_by_case(turns_before(now))
    periods = defaultdict(list)
    for turns in cases:
        periods[(to_local_day(now) - turns[0].at.date()).days // 30].append(turns)
    assert len(periods[0]) < 1.5 * len(periods[1])
    counted = [
        turns for turns in periods[0] if turns[0].case.reporter == "worker" and turns[0].steps != ("spot",)
    ]
    assert sum(map(is_open, counted)) < len(counted) / 3
    communities = Counter(turns[0].case.grid[:3] for turns in cases if is_open(turns))
    assert max(communities.values()) < 0.4 * communities.total()
    answers = Counter(
        turns[0].case.matter.department
        for turns in cases
        if any({"complete", "approve"} & set(turn.steps) for turn in turns)
    )
    assert sum(number >= MINIMUM_VOLUME for number in answers.values()) >= 5


def test_no_lamp_is_out_where_the_tour_reports_one() -> None:
    unfinished = [turns[0].case for turns in group_by_case(turns_before(NEW_YEAR)) if is_open(turns)]
    assert [case.text for case in unfinished if case.grid == HOME_GRID and "灯" in case.text] == []


@ON_ANY_DAY
def test_on_any_day_answers_satisfy_more_than_before(now: datetime) -> None:
    satisfied = defaultdict(list)
    for turns in group_by_case(turns_before(now)):
        case = turns[0].case
        for turn in turns:
            for step in {"satisfied", "dissatisfied"}.intersection(turn.steps):
                satisfied[(now - turn.at).days // 30].append(step == "satisfied" and case.score > 3)
    assert mean(satisfied[0]) > mean(satisfied[1])
