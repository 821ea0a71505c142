"""Whatever a small staff with several posts does, nobody approves their own work and no case is stuck."""

from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from contracts.vocabulary import Kind, Role, Urgency
from services.dispatch.work_order.actions import list_actions as order_actions
from services.dispatch.work_order.reads import OrderDetails
from services.intake.case.lifecycle.actions import list_actions
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.procedure_guards import result_stands
from services.intake.case.model.states import STILL_OPEN
from services.intake.case.store.repository import Timeline
from tests.support.examples import examples
from tests.unit.loop.loop import (
    CATEGORY,
    CLERK,
    DISPATCHER,
    OF_CASE,
    OF_LEAD,
    REPORT,
    REPORTER,
    WORKER,
    Loop,
    deed,
    somebody,
)

INSPECTOR = somebody("inspector", "inspector")
CATEGORIES = {
    CATEGORY: Kind.COMPONENT,
    "0601": Kind.DISPUTE,
    **dict.fromkeys(("0804", "0703", "0702"), Kind.SERVICE),
}
DEEDS = [
    each
    for each in (*OF_CASE, *OF_LEAD[:5], deed("recall"), deed("redirect back"))
    if each.name not in {"withdraw", "refuse", "archive"}
]
APPROVALS = {"pass_check", "record_satisfied", "record_unreachable"}


def a_step(loop, kind, by, **fields):
    """Try a deed as somebody else, and return whether it was taken."""

    def command(loop):
        made = kind.command(loop)
        return made and replace(
            made, **{name: value for name, value in fields.items() if hasattr(made, name)}
        )

    loop.officers = {"CGJ": by}
    is_taken = loop.attempt(kind._replace(by=by, command=command)) is None
    loop.drain()
    return is_taken


def can_go_on(loop, people):
    """Return whether somebody whose turn it is can take the case further."""
    owner = loop.deadline().waits_for
    if owner is None:
        found = (order_actions(OrderDetails(loop.order, None, None), each, now=loop.now) for each in people)
        return any(each.step in {"sign", "complete"} for actions in found for each in actions)
    step = {"answered": "pass_check", "checked": "record_attempt", "reported": "classify"}.get(
        loop.case.state
    )
    wanted = {step} if step else {"correct_category", "resume_triage"}
    found = (
        list_actions(loop.case, each, Related(), now=loop.now)
        for each in people
        if each.has(owner) or owner == "reporter"
    )
    return any(each.step in wanted for actions in found for each in actions)


@pytest.mark.parametrize("category", CATEGORIES)
@settings(max_examples=examples(5), derandomize=True, deadline=None)
@given(seed=st.integers())
def test_nobody_both_handles_and_approves_a_case_and_somebody_can_always_take_it_further(category, seed):
    check_random_walk(category, seed)


@pytest.mark.extended
@pytest.mark.parametrize("category", CATEGORIES)
def test_the_same_holds_for_two_hundred_more_walks(category):
    for seed in range(200):
        check_random_walk(category, seed)


def check_random_walk(category, seed):
    chance, loop = Random(seed), Loop()
    staff = [WORKER, CLERK, DISPATCHER, INSPECTOR]
    is_complaint = category == "0702"
    accused = chance.choice([None, Role.DISPATCHER, Role.INSPECTOR]) if is_complaint else None
    lead = "CGJ" if is_complaint else chance.choice(["CGJ", "COM"])
    loop.define(category, lead, Urgency.NORMAL, "5wd", CATEGORIES[category])
    # The department's only officer is also the only holder of another post.
    officer = somebody("officer") if accused or lead == "COM" else staff.pop(chance.randrange(4))
    staff.append(
        replace(officer, roles=officer.roles | {"department"}, scope=officer.scope | {"department": "CGJ"})
    )
    reporter = chance.choice([REPORTER, *(each for each in staff if each.has("clerk"))])
    assert a_step(
        loop,
        REPORT,
        reporter,
        complaint=is_complaint,
        accused_role=accused,
        confidential=chance.random() < 0.3,
    )
    moves, handlers = [(kind, by) for kind in DEEDS for by in (*staff, REPORTER)], set()
    for _ in range(30):
        chance.shuffle(moves)
        kind, by = next(each for each in moves if a_step(loop, *each, category=category, co_handlers=()))
        handlers |= {by.account} if kind.name == "CGJ completes" else set()
        last = loop.services["intake"].journals[Timeline][-1]
        assert not by.has(accused)
        assert last.step not in APPROVALS or by.account not in handlers
        assert last.step != "record_satisfied" or by is REPORTER or by is not reporter
        assert loop.case.state not in STILL_OPEN or can_go_on(loop, staff), loop.case.state
        if loop.case.state == "awaiting_conference" or (
            loop.case.state == "closed" and result_stands(loop.case)
        ):
            break
