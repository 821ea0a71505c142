"""The actions that a case offers are those that it then allows."""

from contextlib import suppress
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from chassis.lifecycle import Trigger, never
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.intake.events import Closure
from contracts.intake.views.cases import Attempt, Channel
from contracts.vocabulary import Kind
from services.intake.case.lifecycle.actions import list_actions, list_procedure_actions
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.table import TABLE
from services.intake.case.model.case import Case
from services.intake.case.model.states import State, Step
from services.intake.case.steps import publicity, urging
from tests.unit.intake.builders import (
    ARCHIVIST,
    CLERK,
    DISPATCHER,
    FOREIGN_WORKER,
    HOTLINE,
    INSPECTOR,
    LAMP,
    NEIGHBOUR,
    NOW,
    OFFICER,
    RESIDENT,
    WORKER,
    a_case,
    an_id,
    reported,
)
from tests.unit.intake.case.examples import SIDE_COMMANDS, a_case_for_step
from tests.unit.intake.case.moves import MOVES

EVERYBODY = (RESIDENT, NEIGHBOUR, WORKER, CLERK, DISPATCHER, OFFICER, ARCHIVIST, INSPECTOR)
ASKED_FOR = [step for step in MOVES if any((row.kind, row.step) == (Trigger.COMMAND, step) for row in TABLE)]
# It is part of recording a dispute, so no existing case offers it.
ASKED_FOR.remove(Step.MEDIATE_AT_DOOR)
LATER = NOW + timedelta(days=3, hours=1)
CALLS = tuple(Attempt(channel=Channel.PHONE, at=NOW + timedelta(days=day)) for day in range(3))


def offered(case: Case, who: Principal, **given: Any) -> dict[str, tuple[str, ...]]:
    follows = given.pop("follows", case.report.reporter_id == who.account)
    found = list_actions(case, who, Related(caller_follows=follows), now=given.pop("now", LATER))
    return {each.step: each.needs for each in found}


def is_allowed(case: Case, step: Step) -> bool:
    """Take the step as it is usually asked for, with everything that it needs."""
    life: Any = SimpleNamespace(
        case=case,
        entries=reported().entries,
        master=a_case(case_id=an_id("master")),
        clock=LATER,
        a_photo=lambda: "new",
    )
    try:
        return MOVES[step](life) is not None
    except Refusal:
        return False


@pytest.mark.parametrize(
    "changes",
    [
        {},
        {"kind": Kind.SERVICE, "point": None},
        {"handler_id": WORKER.account},
        {"attempts": CALLS},
        {"closed_at": NOW, "closure": Closure.SATISFIED},
        {"closed_at": NOW - timedelta(days=16), "closure": Closure.UNREACHABLE},
        {"closed_at": NOW, "closure": Closure.UNREACHABLE, "escalation": 2},
    ],
)
@pytest.mark.parametrize("state", State)
def test_every_step_that_is_allowed_is_offered_to_somebody_and_no_other(
    state: State, changes: dict[str, Any]
) -> None:
    case = a_case(state=state, **changes)
    found = {step for who in EVERYBODY for step in offered(case, who)}
    assert found == {Step.MARK_CONFIDENTIAL, *(step for step in ASKED_FOR if is_allowed(case, step))}


def test_an_action_says_what_it_needs() -> None:
    check = offered(a_case(state=State.ANSWERED), WORKER)
    assert check["pass_check"] == ("point", "photo")
    assert check["fail_check"] == ("point", "photo", "text")
    unseen = offered(a_case(state=State.ANSWERED, kind=Kind.SERVICE), WORKER)
    assert unseen["pass_check"] == ()
    assert offered(a_case(state=State.CHECKED), RESIDENT)["record_satisfied"] == ("score",)
    assert offered(a_case(state=State.REPORTED), DISPATCHER)["classify"] == ("category",)


def test_nobody_is_offered_what_is_for_somebody_else() -> None:
    case = a_case(state=State.ANSWERED)
    assert offered(case, FOREIGN_WORKER).keys() == set()
    assert offered(case, NEIGHBOUR).keys() == {"support"}
    assert offered(case, NEIGHBOUR, follows=True).keys() == set()
    assert "support" not in offered(case, CLERK)
    assert "ask_reporter" in offered(a_case(state=State.REPORTED), DISPATCHER)
    assert "ask_reporter" not in offered(a_case(state=State.REPORTED, reporter_id=None), DISPATCHER)


@pytest.mark.parametrize(
    "step", sorted({row.step for row in TABLE if row.offered is not never} & {*SIDE_COMMANDS})
)
def test_a_step_beside_the_loop_is_offered_to_exactly_those_who_can_take_it(step: Step) -> None:
    offers, takers = set(), set()
    for state in State:
        case = a_case_for_step(step, state)
        related = urging.add_timing(
            Related(is_public=publicity.is_public_matter(case, {LAMP.code: 1})), case, None, LATER
        )
        for who in (*EVERYBODY, FOREIGN_WORKER, HOTLINE):
            actions = list_actions(case, who, related, now=LATER) + list_procedure_actions(case, who)
            offers |= {(state, who.subject) for each in actions if each.step == step}
            with suppress(Refusal):
                SIDE_COMMANDS[step][1](case, who)
                takers.add((state, who.subject))
    assert offers == takers != set()
