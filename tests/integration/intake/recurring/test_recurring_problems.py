"""Recurring problems: what is grouped, who sees it, and which decisions survive the next grouping."""

import time
from datetime import timedelta
from uuid import uuid4

import pytest

from chassis.refusal import Refusal
from contracts.intake.commands.cases import ClassifyCase, MarkConfidential
from contracts.intake.commands.recurring import DecideProblem, LinkProblemTopic, RejoinProblem, SplitProblem
from contracts.intake.recurring_queries import GetRecurringProblem, ListRecurringProblems
from contracts.intake.titles import add_title
from contracts.todo_queries import ListIntakeTodos
from contracts.vocabulary import Kind
from services.intake.recurring import grouping_program, repository
from services.intake.recurring.checking import GroupingCheck
from services.intake.recurring.feature import GROUPING
from services.intake.recurring.grouping import regroup
from services.intake.recurring.grouping_program import group_all
from services.intake.recurring.queries import get_problem, list_problems
from tests.integration.intake.district import (
    DISPATCHER,
    WORKER,
    a_merging,
    categories,
    closed,
    code_of,
    move_clock,
    receipt,
    reported,
    somebody,
)
from tests.support.categories import WRONGDOING
from tests.support.todos import count_todos
from tests.support.traits import redefine

SMOKE, SOOT = "翠柳新城的烧烤摊油烟呛人", "翠柳新城的烧烤摊油烟把外墙熏黑了"
COMMITTEE, STRANGERS = somebody("committee", community="c01"), somebody("committee", community="c02")


def report(intake, text=SMOKE, times=1, category=None):
    return {
        reported(intake, WORKER, text=text, category=category, address=uuid4().hex).case_id
        for _ in range(times)
    }


def listed(intake, by=DISPATCHER, **query):
    found = list_problems(intake.database, by, ListRecurringProblems(**query))
    return {each.problem_id: set(each.case_ids) for each in found.items}


def grouped(intake, **query):
    group_all(intake.database)
    return listed(intake, **query)


def shown(intake, problem_id, by=DISPATCHER):
    return get_problem(intake.database, by, GetRecurringProblem(problem_id=problem_id))


def do(intake, kind, problem_id, by=DISPATCHER, **fields):
    return intake.ask((kind(command_id=uuid4(), problem_id=problem_id, **fields), by))[0]


@pytest.fixture
def problem(intake):
    report(intake, times=3)
    (problem_id,) = grouped(intake)
    return problem_id


def test_a_process_starts_only_when_there_is_enough_that_is_new(intake):
    cases, until = report(intake, times=19), time.monotonic() + 300
    GROUPING.tick(intake.database)
    assert not GROUPING.is_running
    cases |= report(intake)
    GROUPING.tick(intake.database)
    while GROUPING.is_running and time.monotonic() < until:
        time.sleep(0.1)
        GROUPING.tick(intake.database)
    assert list(listed(intake).values()) == [cases]
    assert not repository.is_outdated(intake.database)


@pytest.mark.parametrize(("cases", "looks"), [(9_999, 20), (50_000, 4), (100_000, 2)])
def test_the_more_cases_there_are_the_less_often_they_are_read(intake, cases, looks):
    with intake.database.engine.begin() as connection:
        repository.save(connection, [], earlier=[], of=repository.Marker(cases))
    check, found = GroupingCheck(clock=lambda: 60.0 * len(found)), []
    while len(found) < 20:
        found.append(check.is_due(intake.database))
    assert sum(found) == looks


def test_a_problem_keeps_its_id_and_takes_only_its_matter_at_its_place(intake, problem):
    cases = listed(intake)[problem] | report(intake, SOOT)
    report(intake, "翠柳新城电梯停运三天")
    report(intake, "白鹭花园的烧烤摊油烟呛人")
    assert grouped(intake) == {problem: cases}
    assert shown(intake, problem).summary.place == "翠柳新城"


@pytest.mark.parametrize(
    ("before", "place"),
    [
        ("李明13800000000", "翠柳新城"),
        ("电话2030405", "翠柳新城"),
        ("在302", "翠柳新城"),
        ("李明", "翠柳新城"),
    ],
)
def test_a_person_phone_or_door_is_no_part_of_a_place(intake, before, place):
    report(intake, before + SMOKE, times=3)
    assert [shown(intake, each).summary.place for each in grouped(intake)] == [place]


def test_disputes_care_and_a_neighbours_noise_make_no_problem(intake):
    _, sample = next(categories())
    for code, kind, name in (
        ("0602", Kind.DISPUTE, "邻里纠纷"),
        ("0803", Kind.SERVICE, "独居老人关爱"),
        ("0502", Kind.EVENT, "生活噪音"),
    ):
        intake.tell("registry", (f"category:{code}", redefine(sample, code=code, kind=kind, name_zh=name)))
    for category in ("0602", "0803"):
        report(intake, times=3, category=category)
    report(intake, "楼上那家半夜还在弹琴", times=3, category="0502")
    assert grouped(intake) == {}


def test_a_case_that_turns_confidential_leaves_at_once(intake, problem):
    before, (secret,) = listed(intake)[problem], report(intake)
    assert secret in grouped(intake)[problem]
    intake.ask((MarkConfidential(command_id=uuid4(), case_id=secret), DISPATCHER))
    assert listed(intake) == {problem: before}


def test_the_largest_problem_comes_first_although_others_were_larger_when_they_were_grouped(intake):
    places = ("白鹭花园", "金桂家园", "望江小区", "枫林公寓", "紫竹苑小区")
    larger = [report(intake, f"{place}的烧烤摊油烟呛人", times=5) for place in places]
    smaller = report(intake, times=4)
    assert len(grouped(intake)) == 6
    assert [len(each) for each in listed(intake, limit=1).values()] == [5]
    for cases in larger:
        for secret in sorted(cases)[:2]:
            intake.ask((MarkConfidential(command_id=uuid4(), case_id=secret), DISPATCHER))
    assert list(listed(intake, limit=1).values()) == [smaller]


def test_a_report_of_wrongdoing_stays_out_and_cannot_be_merged_into_an_ordinary_case(intake):
    _, sample = next(categories())
    intake.tell("registry", (f"category:{WRONGDOING}", redefine(sample, code=WRONGDOING)))
    main, secret = (reported(intake, WORKER, text=SMOKE, category=each) for each in ("0202", None))
    ordinary = {main.case_id} | report(intake, times=2)
    classifying = ClassifyCase(command_id=uuid4(), case_id=secret.case_id, category=WRONGDOING)
    receipt(intake.ask((classifying, DISPATCHER))[0])
    assert isinstance(intake.ask((a_merging(secret, main), DISPATCHER))[0], Refusal)
    group_all(intake.database)
    assert list(listed(intake, COMMITTEE).values()) == [ordinary]


def test_a_committee_raises_only_its_own_problems_and_sees_no_positions(intake, problem):
    assert listed(intake, STRANGERS) == {}
    assert code_of(do(intake, LinkProblemTopic, problem, STRANGERS, topic_id=uuid4())) == "not_found"
    assert code_of(do(intake, DecideProblem, problem, COMMITTEE, step="dismissed")) == "forbidden"
    do(intake, LinkProblemTopic, problem, COMMITTEE, topic_id=uuid4())
    assert problem in listed(intake, COMMITTEE, view="taken_up")
    assert [bool(shown(intake, problem, by).cases[0].point) for by in (DISPATCHER, COMMITTEE)] == [
        True,
        False,
    ]


def test_a_split_survives_grouping_and_can_be_undone(intake, problem):
    smoke, soot, part = listed(intake)[problem], report(intake, SOOT), uuid4()
    grouped(intake)
    do(intake, SplitProblem, problem, part_id=part, case_ids=tuple(soot))
    smoke, soot = smoke | report(intake), soot | report(intake, SOOT)
    assert grouped(intake) == {problem: smoke, part: soot}
    do(intake, RejoinProblem, part)
    assert grouped(intake) == {problem: smoke | soot}


def test_a_dismissal_survives_even_a_grouping_under_way_and_can_be_undone(intake, problem, monkeypatch):
    def dismissing(*given):
        do(intake, DecideProblem, problem, step="dismissed")
        return regroup(*given)

    report(intake)
    with monkeypatch.context() as patch:
        patch.setattr(grouping_program, "regroup", dismissing)
        assert grouped(intake) == {}
    assert len(grouped(intake, view="dismissed")[problem]) == 4
    do(intake, DecideProblem, problem, step="withdrawn")
    assert problem in listed(intake)


def test_after_a_referral_it_shows_whether_reports_have_stopped(intake, problem):
    do(intake, DecideProblem, problem, step="referred")
    report(intake)
    assert problem in grouped(intake, view="referred")
    assert problem in listed(intake, view="growing")
    effect = shown(intake, problem).effect
    assert (effect.before, effect.after, effect.stopped) == (3, 1, False)
    move_clock(intake, timedelta(days=31))
    assert shown(intake, problem).effect.stopped
    assert listed(intake, view="growing") == {}


def test_a_lamp_of_one_grid_that_was_closed_three_times_came_back_twice(intake):
    for day in range(3):
        move_clock(intake, timedelta(days=day))
        closed(intake)
    (found,) = (shown(intake, each) for each in grouped(intake))
    assert (found.closed, found.came_back) == (3, 2)


def test_a_referred_problem_waits_at_the_conference_desk_with_a_due_time(intake, problem):
    def at_desk():
        return count_todos(intake.database, DISPATCHER, ListIntakeTodos, "problem")

    do(intake, DecideProblem, problem, step="referred")
    assert at_desk() == (1, 0)
    summary = shown(intake, problem).summary
    assert summary.due_at - summary.referred_at > timedelta(days=10)
    move_clock(intake, timedelta(days=31))
    do(intake, LinkProblemTopic, problem, COMMITTEE, topic_id=uuid4())
    assert at_desk() == (1, 1)
    do(intake, DecideProblem, problem, step="resolved", result_id=uuid4())
    assert (at_desk(), shown(intake, problem).summary.due_at) == ((0, 0), None)
    do(intake, DecideProblem, problem, step="referred")
    assert at_desk() == (1, 0)


def test_a_problem_is_found_by_its_titles_and_shows_one_to_those_who_read_reports(intake):
    report(intake, add_title(SMOKE, "领导您好，请来看看"), times=3)
    (problem,) = grouped(intake)
    excerpts = [shown(intake, problem, by).summary.excerpt for by in (DISPATCHER, somebody("operator"))]
    assert excerpts == [SMOKE, ""]
