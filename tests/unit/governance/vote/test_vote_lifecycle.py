from itertools import product

import pytest
from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.refusal import Forbidden, IllegalTransition
from services.governance.vote import election_guards
from services.governance.vote.guards import GuardInput
from services.governance.vote.lifecycle import (
    CASTING,
    FINAL,
    TABLE,
    VOTE,
    By,
    Row,
    State,
    Step,
    roles_of,
    transition,
)
from tests.unit.governance.a_vote import DAY
from tests.unit.governance.builders import NOW

ALLOWED = {(row.source, row.kind, row.step) for row in TABLE}
NOT_ALLOWED = [
    (state, kind, step)
    for state, kind, step in product((None, *State), Trigger, Step)
    if (state, kind, step) not in ALLOWED
]
FACTS = GuardInput(by=By.SYSTEM, now=NOW, today=NOW.date())
WALK = [
    (Step.DRAFT, "draft"),
    (Step.RECORD_STUDY, "studied"),
    (Step.BIND_RULE, "rule_bound"),
    (Step.REQUEST_ROLL, "roll_requested"),
    (Step.ROLL_ANSWERED, "roll_published"),
    (Step.FREEZE_ROLL, "roll_frozen"),
    (Step.GIVE_NOTICE, "noticed"),
    (Step.OPEN, "open"),
    (Step.EXTEND, "extended"),
    (Step.CLOSE, "closed"),
    (Step.BEGIN_COUNT, "counting"),
    (Step.FINISH_COUNT, "preliminary"),
    (Step.PUBLISH_RESULT, "published"),
    (Step.CERTIFY, "certified"),
]


def test_the_whole_life_is_in_the_table() -> None:
    state = None
    for step, target in WALK:
        rows = [row for row in TABLE if (row.source, row.step) == (state, step)]
        assert target in {row.target.value for row in rows}, step
        state = State(target)


@pytest.mark.parametrize("state", [None, *State])
def test_whatever_has_no_row_is_refused_to_a_command_and_late_for_all_else(state: State | None) -> None:
    missing = [(kind, step) for source, kind, step in NOT_ALLOWED if source is state]
    assert missing
    for kind, step in missing:
        if kind is Trigger.COMMAND:
            with pytest.raises(IllegalTransition) as refused:
                transition(state, step, FACTS, kind=kind)
            fields = refused.value.fields
            assert (fields["state"], fields["step"]) == (state or "-", step)
            # The refusal names what can be done instead; where a vote is over, another can be drafted.
            assert fields["possible"].split(", ") == (VOTE.commands_in(state) or ["draft"])
        else:
            assert transition(state, step, FACTS, kind=kind) is None


def test_nothing_leaves_a_final_state_and_everything_else_ends_in_one() -> None:
    sources = {row.source for row in TABLE if row.source is not row.target} - {None}
    assert sources == set(State) - FINAL
    reached = {state: {row.target for row in TABLE if row.source is state} for state in State}
    for state in set(State) - FINAL:
        seen, open_ = {state}, [state]
        while open_:
            new = reached[open_.pop()] - seen
            seen |= new
            open_ += new
        assert seen & FINAL, state


def test_a_ballot_is_taken_from_the_notice_to_the_end_and_the_clock_decides_between_them() -> None:
    assert {State.NOTICED, State.OPEN, State.EXTENDED} == CASTING


@pytest.mark.parametrize("row", [row for row in TABLE if row.kind is Trigger.COMMAND])
def test_a_row_is_for_its_roles_alone(row: Row) -> None:
    facts = replace(FACTS, is_round=row.when is election_guards.is_round, second_chance_until=NOW + DAY)
    for by in set(By) - row.roles:
        with pytest.raises(Forbidden):
            transition(row.source, row.step, replace(facts, by=by))


def test_only_the_centre_stops_a_vote_that_has_opened() -> None:
    by_state = {
        row.source: row.roles for row in TABLE if (row.kind, row.step) == (Trigger.COMMAND, Step.VOID)
    }
    assert by_state[State.NOTICED] == {By.COMMITTEE, By.DISPATCHER}
    assert by_state[State.OPEN] == {By.DISPATCHER}
    assert roles_of(Step.OBJECT, State.PUBLISHED) == {By.RESIDENT, By.COMMITTEE, By.CLERK}
