"""The steps that a caller may take on a vote now, and what each still requires. Pure."""

from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

import msgspec

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Refusal
from contracts.governance.views.actions import DecisionAction, DecisionLack
from contracts.governance.views.rules import DecisionRule
from contracts.vocabulary import Role
from services.governance.errors import AlreadyResolved, ObjectionsOpen, UnsuitableRule
from services.governance.offers import build_action
from services.governance.roll.roll import Roll
from services.governance.rule.rules import list_rules_in_force
from services.governance.topic.wording import SubjectMatch
from services.governance.vote.access import authorize_in_vote, is_leader
from services.governance.vote.errors import BoxesMissing, SlipsMissing, TooFewElectors
from services.governance.vote.guards import GuardInput
from services.governance.vote.lifecycle import VOTE, By, State, Step
from services.governance.vote.results import ObjectionCounts, was_roll_objection_upheld_late
from services.governance.vote.stepping import build_guard_input
from services.governance.vote.vote import Vote

# The usual next step in each state. In other states, a vote waits for a time or for registry.
NEXT_STEP = {
    State.DRAFT: Step.BIND_RULE,
    State.STUDIED: Step.BIND_RULE,
    State.RULE_BOUND: Step.REQUEST_ROLL,
    State.ROLL_PUBLISHED: Step.FREEZE_ROLL,
    State.ROLL_FROZEN: Step.GIVE_NOTICE,
    State.CLOSED: Step.BEGIN_COUNT,
    State.COUNTING: Step.FINISH_COUNT,
    State.PRELIMINARY: Step.PUBLISH_RESULT,
    State.PUBLISHED: Step.CERTIFY,
}
# With ballot boxes, one command takes the steps from these states to the published result.
ANNOUNCE_RESULT = "announce_result"
_BEFORE_ANNOUNCEMENT = frozenset({State.CLOSED, State.COUNTING, State.PRELIMINARY})
_ANNOUNCED_STEPS = frozenset({Step.BEGIN_COUNT, Step.FINISH_COUNT, Step.PUBLISH_RESULT})


class VoteContext(NamedTuple):
    """The related data that guards need: a vote's roll, subject, objections and paper ballots."""

    roll: Roll | None = None
    about: SubjectMatch = SubjectMatch()
    heard: bool = False
    to_roll: ObjectionCounts = ObjectionCounts()
    to_result: ObjectionCounts = ObjectionCounts()
    handed_in: int = 0
    settled: int = 0
    complaints: ObjectionCounts = ObjectionCounts()
    boxes: int = 0
    settled_boxes: int = 0
    dead_candidates: tuple[str, ...] = ()


def find_next_step(vote: Vote, context: VoteContext) -> str | None:
    """Return the step that normally comes next, or None."""
    if vote.has_boxes and vote.state in _BEFORE_ANNOUNCEMENT:
        return ANNOUNCE_RESULT
    if vote.state is State.DRAFT and vote.important:
        return Step.RECORD_STUDY
    if vote.state is State.ROLL_REQUESTED and context.roll is not None and context.roll.fault is not None:
        return Step.REQUEST_ROLL
    if vote.state is State.ROLL_FROZEN and vote.elects and not vote.candidates:
        return Step.NAME_CANDIDATES
    return NEXT_STEP.get(vote.state)


def list_actions(
    vote: Vote, context: VoteContext, principal: Principal, *, now: datetime
) -> tuple[DecisionAction, ...]:
    """Return the steps available to the caller, in table order."""
    steps = [
        each for each in VOTE.commands_in(vote.state) if not (vote.has_boxes and each in _ANNOUNCED_STEPS)
    ]
    found = [_build_action_if_allowed(vote, step, context, principal, now) for step in steps]
    if find_next_step(vote, context) == ANNOUNCE_RESULT and is_leader(vote, principal):
        found.insert(0, _build_announce_action(context))
    waits_for_district = vote.election_id is not None and context.to_result.open + context.complaints.open
    if waits_for_district and principal.has(Role.DISPATCHER):
        found.append(DecisionAction(step=Step.ANSWER_OBJECTION))
    return tuple(each for each in found if each is not None)


def list_open_steps(vote: Vote, roll: Roll | None, *, now: datetime) -> tuple[str, ...]:
    """Return the steps that residents can take now, by themselves or at the window."""
    facts = build_guard_input(vote, by=By.RESIDENT, now=now, roll=roll)
    return tuple(
        step for step in VOTE.commands_in(vote.state) if VOTE.refusals(vote.state, step, facts) == []
    )


def _build_announce_action(context: VoteContext) -> DecisionAction:
    """Return the action of announcing the result, which requires every box to be settled."""
    lack = DecisionLack(code=BoxesMissing.code, there=context.settled_boxes, needed=context.boxes)
    return DecisionAction(
        step=ANNOUNCE_RESULT, lacks=(lack,) if context.settled_boxes < context.boxes else ()
    )


def _build_action_if_allowed(
    vote: Vote, step: Step, context: VoteContext, principal: Principal, now: datetime
) -> DecisionAction | None:
    """Return a step with its unmet requirements, or None if it is not available to the caller."""
    try:
        by = authorize_in_vote(vote, principal, step)
    except Forbidden:
        return None
    facts = build_guard_input(vote, by=by, now=now, **_build_guard_fields(vote, step, context, now))
    if step is Step.BIND_RULE:
        return _build_bind_rule_action(vote, facts)
    refusals = VOTE.refusals(vote.state, step, facts)
    if refusals is None or any(isinstance(each, AlreadyResolved) for each in refusals):
        return None
    if step is Step.WITHDRAW_CANDIDATE and any(isinstance(each, Forbidden) for each in refusals):
        return DecisionAction(step=step, only=context.dead_candidates) if context.dead_candidates else None
    if step is Step.FINISH_COUNT and context.settled != context.handed_in:
        refusals.append(SlipsMissing(handed_in=context.handed_in, settled=context.settled))
    objections = _get_blocking_objections(step, context)
    return build_action(step, refusals, partial(_describe_requirement, objections=objections, facts=facts))


def _build_guard_fields(vote: Vote, step: Step, context: VoteContext, now: datetime) -> dict[str, Any]:
    """Return the guards' input fields for a command whose own fields are still empty."""
    of_result = vote.published_at is not None
    to_roll, to_result = context.to_roll, context.to_result
    more = {
        "on": to_local_day(now),
        "roll": context.roll,
        "entitlements": 0 if context.roll is None else context.roll.count or 0,
        "about": context.about if step is Step.BIND_RULE else SubjectMatch(),
        "heard": context.heard,
        "open_objections": to_roll.open + (to_result.open + context.complaints.open if of_result else 0),
        "upheld_at": to_result.upheld_at if of_result else to_roll.upheld_at,
        "complaint_upheld_at": context.complaints.upheld_at,
        "roll_upheld": was_roll_objection_upheld_late(vote, to_roll.upheld_at),
        "answered": not to_roll.open + (to_result.open if vote.election_id is None else 0),
        "papers": context.settled + context.boxes,
    }
    # A new notice sets new times.
    announced = ("opens_at", "closes_at", "extended_until")
    return more | (dict.fromkeys(announced) if step in (Step.GIVE_NOTICE, Step.CORRECT_NOTICE) else {})


def _build_bind_rule_action(vote: Vote, facts: GuardInput) -> DecisionAction:
    """Return the action of binding a rule, with the suitable rules and their common requirements."""
    refusals = {
        rule.code: _list_refusals_for_rule(vote, facts, rule) for rule in list_rules_in_force(facts.today)
    }
    fitting = {
        code: found
        for code, found in refusals.items()
        if not any(isinstance(each, UnsuitableRule) for each in found)
    }
    lacking = next(iter(fitting.values()), [UnsuitableRule()])
    return msgspec.structs.replace(build_action(Step.BIND_RULE, lacking), rules=tuple(fitting))


def _list_refusals_for_rule(vote: Vote, facts: GuardInput, rule: DecisionRule) -> list[Refusal]:
    """Return the refusals that binding the vote to this rule would cause."""
    tried = msgspec.structs.replace(facts, rule=rule, rule_in_force=True)
    return VOTE.refusals(vote.state, Step.BIND_RULE, tried) or []


def _describe_requirement(refusal: Refusal, objections: ObjectionCounts, facts: GuardInput) -> DecisionLack:
    """Describe a guard's refusal as a requirement, with the actual and required numbers if known."""
    there, needed = None, None
    if isinstance(refusal, ObjectionsOpen):
        there, needed = objections.all - objections.open, objections.all
    elif isinstance(refusal, TooFewElectors):
        there = facts.entitlements
        needed = int(str(refusal.fields["at_least"]))
    elif isinstance(refusal, SlipsMissing):
        there, needed = int(str(refusal.fields["settled"])), int(str(refusal.fields["handed_in"]))
    return DecisionLack(code=refusal.code, there=there, needed=needed)


def _get_blocking_objections(step: Step, context: VoteContext) -> ObjectionCounts:
    """Return the counts of the objections that block a step."""
    if step is not Step.CERTIFY:
        return context.to_roll
    every = (context.to_roll, context.to_result, context.complaints)
    return ObjectionCounts(sum(each.open for each in every), sum(each.all for each in every))
