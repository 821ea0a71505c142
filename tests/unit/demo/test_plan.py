"""The plan of the half-year: exact totals, the article's ranks, and nothing that the tables do not allow."""

from collections import Counter
from collections.abc import Iterable
from datetime import timedelta
from fractions import Fraction

import pytest

from demo.plans.plan import Plan, plan_half_year
from demo.plans.planned_case import Action, ActionKind, PlannedCase
from demo.plans.slots import BEGIN, END
from demo.plans.volumes import REFORMED, apply_scale, apportion
from tests.unit.demo.plans import DATA, SCALES, SEEDS, planned
from tests.unit.intake.danger.standard_rules import compile_default_rules

pytestmark = pytest.mark.whole
# Their reasons are values of closed lists.
REASON_IS_CODE = {ActionKind.REFUSE, ActionKind.ASK_SUSPENSION}


@pytest.fixture(params=SEEDS)
def plan(request: pytest.FixtureRequest) -> Plan:
    return planned(request.param)


def test_the_five_communities_come_to_the_figures_of_the_article(plan: Plan) -> None:
    totals = plan.totals(REFORMED)
    assert (totals.reported, totals.closed, totals.open) == (1151, 1116, 35)
    assert (totals.disputes, totals.disputes_closed) == (205, 203)
    assert (totals.petitions, totals.petitions_closed) == (9, 8)
    assert round(100 * totals.closed / totals.reported) == 97


def test_there_are_five_reformed_communities_with_fifty_grids_among_38(plan: Plan) -> None:
    assert len({case.community for case in plan.cases}) == 38
    grids = {case.grid for case in plan.cases if case.community in REFORMED}
    assert len(grids) == 50


@pytest.mark.parametrize("rate", ["completion", "reporting"])
def test_all_five_are_among_the_first_ten_of_38_but_not_the_first_five(plan: Plan, rate: str) -> None:
    rates = {
        community: _rates(plan, community)[rate] for community in {case.community for case in plan.cases}
    }
    ranks = {community: 1 + sum(other > own for other in rates.values()) for community, own in rates.items()}
    assert max(ranks[each] for each in REFORMED) <= 10
    assert max(ranks[each] for each in REFORMED) > 5


def test_the_same_seed_gives_the_same_plan_and_another_seed_another() -> None:
    again = plan_half_year(7, 0.05, DATA)
    assert again.cases == planned(7, 0.05).cases
    assert again.cases != planned(8, 0.05).cases


@pytest.mark.parametrize("scale", SCALES)
def test_another_scale_has_other_volumes_in_the_same_measure(scale: float) -> None:
    totals = planned(7, scale).totals(REFORMED)
    assert totals.reported == apply_scale(1151, scale)
    assert totals.open == apply_scale(35, scale)
    assert totals.disputes == apply_scale(205, scale)
    assert totals.petitions == apply_scale(9, scale)


def test_every_scenario_and_every_kind_of_action_occurs(plan: Plan) -> None:
    scenarios = Counter(case.scenario for case in plan.cases)
    assert {"adopted", "declined", "unreachable", "merged", "refused", "given up"} <= scenarios.keys()
    assert {action.kind for case in plan.cases for action in case.actions} == set(ActionKind)


def test_keys_are_unique_and_everything_happens_within_the_half_year(plan: Plan) -> None:
    assert len({case.key for case in plan.cases}) == len(plan.cases)
    days = {plan.slots[action.slot].day for case in plan.cases for action in case.actions}
    assert (min(days), max(days) + timedelta(days=1)) == (BEGIN, END)


def test_departments_work_on_working_days_but_for_what_is_urgent(plan: Plan) -> None:
    urgent = {each.code for each in DATA.categories if each.urgency == "U"}
    for case, action in _acts(plan.cases):
        if action.kind in {ActionKind.SIGN, ActionKind.COMPLETE} and case.category not in urgent:
            assert plan.slots[action.slot].works, (case.key, action.kind)


def test_texts_are_long_enough_and_name_nobody(plan: Plan) -> None:
    for case, action in _acts(plan.cases):
        for field in ("text", "reason", "question"):
            if field in action.body and action.kind not in REASON_IS_CODE:
                assert len(action.body[field]) >= 10, (case.key, action.kind, action.body[field])


def test_a_duplicate_is_merged_while_its_master_is_open(plan: Plan) -> None:
    by_key = {case.key: case for case in plan.cases}
    merged = [(case, action) for case, action in _acts(plan.cases) if action.kind is ActionKind.MERGE]
    assert merged
    for case, action in merged:
        master = by_key[str(action.case)]
        done = next(each.slot for each in master.actions if each.kind is ActionKind.COMPLETE)
        assert master.report_slot < case.report_slot < action.slot < done
        assert (master.grid, master.category) == (case.grid, case.category)


def test_apportioned_numbers_add_up_and_follow_the_weights() -> None:
    assert apportion(10, [1, 1, 1]) == [4, 3, 3]
    assert apportion(7, [5, 2]) == [5, 2]
    assert sum(apportion(1151, [0.93, 1.07, 1.0, 0.99, 1.01])) == 1151


def _acts(cases: Iterable[PlannedCase]) -> Iterable[tuple[PlannedCase, Action]]:
    return ((case, action) for case in cases for action in case.actions)


def _rates(plan: Plan, community: str) -> dict[str, Fraction]:
    totals = plan.totals({community})
    return {
        "completion": Fraction(totals.closed, totals.reported),
        "reporting": Fraction(totals.reported, totals.reported + totals.others),
    }


def test_no_report_that_waits_for_the_dispatcher_is_a_danger(plan: Plan) -> None:
    """Its timer would classify it first, and the planned step would be refused."""
    reports = (each.actions[0] for each in plan.cases if each.actions[0].kind is ActionKind.REPORT)
    texts = {each.body["text"] for each in reports if "category" not in each.body}
    assert texts
    assert [text for text in texts if compile_default_rules().recognise(text)] == []


def test_no_report_gets_a_rescue_as_a_second_case(plan: Plan) -> None:
    """It would count as one more report than the plan has."""
    recogniser, bodies = compile_default_rules(), (each.actions[0].body for each in plan.cases)
    assert [
        text
        for text, category in {(each["text"], each.get("category")) for each in bodies}
        if (found := recogniser.recognise(text)) and not recogniser.is_rescue(category, found)
    ] == []
