from contextlib import suppress
from datetime import timedelta

import pytest

from chassis.lifecycle import Trigger
from chassis.refusal import Forbidden, IllegalTransition, Refusal
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.guard_input import Deadline, GuardInput
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lifecycle.permissions import find_timer_row
from services.intake.case.lifecycle.table import LOOP, TABLE, Row, roles_of, transition
from services.intake.case.model.case import Case
from services.intake.case.model.states import RECORDED_AS, SIX_STEPS, By, State, Step
from services.intake.case.steps import external_events
from tests.unit.intake.asked import a_certification
from tests.unit.intake.builders import NOW, RESIDENT, a_case, a_decline, a_fact, an_adoption
from tests.unit.intake.case.examples import LATER, a_case_for, facts_for, name_row

COMMANDS = sorted({row.step for row in TABLE if row.kind is Trigger.COMMAND})
FACTS = sorted({row.step for row in TABLE if row.kind is Trigger.FACT})
CHOSEN = (Step.PASS_CHECK, Step.RECORD_DISSATISFIED, Step.REOPEN)
PLACES: tuple[State | None, ...] = (None, *State)


def outside(kind: Trigger, steps: list[Step]) -> list[tuple[State | None, Step]]:
    inside = {(row.source, row.step) for row in TABLE if row.kind is kind}
    return [(state, step) for state in PLACES for step in steps if (state, step) not in inside]


def test_every_step_has_a_row() -> None:
    in_table = {row.step for row in TABLE}
    assert in_table | {RECORDED_AS[step] for step in in_table & set(RECORDED_AS)} == set(Step)


def test_no_step_beside_the_loop_changes_the_state() -> None:
    assert [row for row in TABLE if row not in LOOP and row.source is not row.target] == []


@pytest.mark.parametrize("row", TABLE, ids=name_row)
def test_no_other_row_applies_where_this_one_does(row: Row) -> None:
    facts = facts_for(row, min(row.roles))
    rivals = [
        each for each in TABLE if (each.source, each.kind, each.step) == (row.source, row.kind, row.step)
    ]
    assert [each for each in rivals if each.when(facts)] == [row]


@pytest.mark.parametrize("step", CHOSEN)
@pytest.mark.parametrize("reporter_id", [None, RESIDENT.account])
@pytest.mark.parametrize("escalation", range(5))
def test_exactly_one_row_applies_to_a_check_or_a_reopening(step, reporter_id, escalation) -> None:
    facts = GuardInput(Actor(By.CLERK, NOW), a_case(reporter_id=reporter_id, escalation=escalation))
    assert sum(row.when(facts) for row in TABLE if row.step is step) == 1


def test_every_way_out_of_a_state_allows_the_same_time() -> None:
    for state in State:
        assert len({row.limit for row in TABLE if row.source is state and row.limit}) <= 1


def test_a_command_outside_of_the_table_is_refused() -> None:
    for state, step in outside(Trigger.COMMAND, COMMANDS):
        for role in roles_of(step, state):
            with pytest.raises(IllegalTransition) as refused:
                transition(state, step, GuardInput(Actor(role, NOW), a_case()))
            assert refused.value.code == "illegal_transition"
            assert refused.value.fields == {"state": state or "-", "step": step}


def the_fact(step: Step, case: Case) -> tuple[Case, tuple[object, ...], bool]:
    orders = {step: kind for kind, step in external_events.ORDER_STEPS.items()}
    if step in orders:
        decided = external_events.apply_order_event(case, a_fact(orders[step], case), now=NOW)
    elif step is Step.RESOLUTION_CERTIFIED:
        decided = external_events.record_repeated_resolution(case, a_certification(), now=NOW)
    elif step is Step.RESOLUTION_ADOPTED:
        decided = external_events.apply_resolution(case, an_adoption(case), now=NOW)
    else:
        decided = external_events.close_by_conference(case, a_decline(case), now=NOW)
    return decided.case, decided.events, decided.entries[0].late


def test_a_fact_outside_of_the_table_is_late_and_changes_nothing_else() -> None:
    for state, step in outside(Trigger.FACT, FACTS):
        if state is not None:
            before = a_case(state=state, updated_at=NOW)
            after, events, late = the_fact(step, before)
            assert late
            assert events == ()
            assert after == a_case(state=state, updated_at=NOW, version=before.version + 1)


@pytest.mark.parametrize(
    ("state", "step"),
    [(row.source, row.step) for row in TABLE if row.kind is Trigger.FACT and row.source is not None],
)
def test_a_fact_in_the_table_is_taken(state: State, step: Step) -> None:
    after, _, late = the_fact(step, a_case(state=state))
    assert not late
    assert after.state is next(row.target for row in TABLE if (row.source, row.step) == (state, step))


@pytest.mark.parametrize("row", TABLE, ids=name_row)
def test_only_the_roles_of_a_row_take_its_step(row: Row) -> None:
    others = set(By) - row.roles
    assert others
    for role in others:
        with pytest.raises(Forbidden, match=f"is not for {role}"):
            transition(row.source, row.step, facts_for(row, role), kind=row.kind)


@pytest.mark.parametrize("state", [state for state in State if state is not State.AWAITING_REPORTER])
def test_the_timer_gives_up_nothing_that_does_not_wait_for_its_reporter(state: State) -> None:
    assert find_timer_row(a_case(state=state), Step.GIVE_UP, LATER, request=Deadline(NOW)) is None


@pytest.mark.parametrize("state", [state for state in State if state is not State.CLOSED])
def test_the_timer_archives_nothing_that_is_not_closed(state: State) -> None:
    assert find_timer_row(a_case(state=state, closed_at=NOW), Step.ARCHIVE, LATER) is None


def test_the_timer_waits_for_fifteen_days_to_the_second() -> None:
    case = a_case(state=State.CLOSED, closed_at=NOW - REOPENING_PERIOD)
    assert find_timer_row(case, Step.ARCHIVE, NOW) is not None
    assert find_timer_row(case, Step.ARCHIVE, NOW - timedelta(seconds=1)) is None


def test_every_state_belongs_to_one_of_the_six_steps_or_stands_aside() -> None:
    assert set(SIX_STEPS) == set(State)
    assert set(SIX_STEPS.values()) == set(range(7))


@pytest.mark.parametrize(
    "row", [row for row in TABLE if row.kind is Trigger.COMMAND and (row.guard or row.evidence)], ids=name_row
)
def test_an_empty_request_is_refused_or_taken_but_breaks_no_guard(row: Row) -> None:
    facts = GuardInput(Actor(min(row.roles), NOW), a_case_for(row) if row.source else None)
    for guard in (*row.guard, *row.evidence):
        with suppress(Refusal):
            assert guard(facts) is None
