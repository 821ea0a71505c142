"""The steps that somebody may take with a vote, and what each still lacks, by the life cycle. Pure."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any, NamedTuple

import msgspec

from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Refusal
from contracts.governance.views.actions import DecisionAction, DecisionLack
from contracts.governance.views.rules import DecisionRule
from services.governance.errors import AlreadyResolved, ObjectionsOpen, RuleUnfit, TooEarly
from services.governance.roll.roll import Roll
from services.governance.rule.rules import rules_in_force
from services.governance.topic.wording import Recognised
from services.governance.vote.errors import SlipsMissing, TooFewElectors
from services.governance.vote.guards import Facts
from services.governance.vote.lifecycle import VOTE, State, Step
from services.governance.vote.results import AllObjected, roll_was_upheld_late
from services.governance.vote.vote import Vote, facts_of, role_in

# What leads on from each state; in the others, a vote waits for a time or for registry.
_LEADS_ON = {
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


class Known(NamedTuple):
    """What is stored about a vote beside itself."""

    roll: Roll | None = None
    about: Recognised = Recognised()
    heard: bool = False
    to_roll: AllObjected = AllObjected()
    to_result: AllObjected = AllObjected()
    handed_in: int = 0
    settled: int = 0


def next_of(vote: Vote, known: Known) -> Step | None:
    """Return the step that leads on."""
    if vote.state is State.DRAFT and vote.important:
        return Step.RECORD_STUDY
    if vote.state is State.ROLL_REQUESTED and known.roll is not None and known.roll.fault is not None:
        return Step.REQUEST_ROLL
    if vote.state is State.ROLL_FROZEN and vote.elects and not vote.candidates:
        return Step.NAME_CANDIDATES
    return _LEADS_ON.get(vote.state)


def actions_of(
    vote: Vote, known: Known, principal: Principal, *, now: datetime
) -> tuple[DecisionAction, ...]:
    """Return the steps in the order of the table."""
    found = (_action(vote, step, known, principal, now) for step in VOTE.commands_in(vote.state))
    return tuple(each for each in found if each is not None)


def _action(
    vote: Vote, step: Step, known: Known, principal: Principal, now: datetime
) -> DecisionAction | None:
    try:
        by = role_in(principal, vote.community, step, vote.state)
    except Forbidden:
        return None
    facts = facts_of(vote, by=by, now=now, **_more(vote, step, known, now))
    if step is Step.BIND_RULE:
        return _binding(vote, facts)
    refusals = VOTE.refusals(vote.state, step, facts)
    if refusals is None or any(isinstance(each, AlreadyResolved) for each in refusals):
        return None
    if step is Step.FINISH_COUNT and known.settled != known.handed_in:
        refusals.append(SlipsMissing(handed_in=known.handed_in, settled=known.settled))
    return _offered(step, refusals, _objections(step, known), facts)


def _more(vote: Vote, step: Step, known: Known, now: datetime) -> dict[str, Any]:
    """Return what is known before anything is handed in."""
    of_result = vote.published_at is not None
    to_roll, to_result = known.to_roll, known.to_result
    more = {
        "on": local_day(now),
        "roll": known.roll,
        "entitlements": 0 if known.roll is None else known.roll.count or 0,
        "about": known.about if step is Step.BIND_RULE else Recognised(),
        "heard": known.heard,
        "open_objections": to_roll.open + (to_result.open if of_result else 0),
        "upheld_at": to_result.upheld_at if of_result else to_roll.upheld_at,
        "roll_upheld": roll_was_upheld_late(vote, to_roll.upheld_at),
        "answered": not to_roll.open + to_result.open,
        "papers": known.settled,
    }
    # A notice names the times anew.
    announced = ("opens_at", "closes_at", "extended_until")
    return more | (dict.fromkeys(announced) if step in (Step.GIVE_NOTICE, Step.CORRECT_NOTICE) else {})


def _binding(vote: Vote, facts: Facts) -> DecisionAction:
    """Return the step with the rules that fit, and what all of them ask for."""
    refusals = {rule.code: _refusals(vote, facts, rule) for rule in rules_in_force(facts.today)}
    fitting = {
        code: found
        for code, found in refusals.items()
        if not any(isinstance(each, RuleUnfit) for each in found)
    }
    lacking = next(iter(fitting.values()), [RuleUnfit()])
    return _offered(Step.BIND_RULE, lacking, AllObjected(), facts, rules=tuple(fitting))


def _refusals(vote: Vote, facts: Facts, rule: DecisionRule) -> list[Refusal]:
    tried = msgspec.structs.replace(facts, rule=rule, rule_in_force=True)
    return VOTE.refusals(vote.state, Step.BIND_RULE, tried) or []


def _offered(
    step: Step,
    refusals: Iterable[Refusal],
    objected: AllObjected,
    facts: Facts,
    *,
    rules: tuple[str, ...] = (),
) -> DecisionAction:
    times = [
        datetime.fromisoformat(str(each.fields["not_before"]))
        for each in refusals
        if isinstance(each, TooEarly)
    ]
    lacks = [_lack(each, objected, facts) for each in refusals if not isinstance(each, TooEarly)]
    return DecisionAction(step=step, not_before=max(times, default=None), lacks=tuple(lacks), rules=rules)


def _lack(refusal: Refusal, objected: AllObjected, facts: Facts) -> DecisionLack:
    there, needed = None, None
    if isinstance(refusal, ObjectionsOpen):
        there, needed = objected.all - objected.open, objected.all
    elif isinstance(refusal, TooFewElectors):
        there, needed = facts.entitlements, int(str(refusal.fields["at_least"]))
    elif isinstance(refusal, SlipsMissing):
        there, needed = int(str(refusal.fields["settled"])), int(str(refusal.fields["handed_in"]))
    return DecisionLack(code=refusal.code, there=there, needed=needed)


def _objections(step: Step, known: Known) -> AllObjected:
    """Return the objections that a step waits for."""
    of_roll, of_result = known.to_roll, known.to_result
    if step is not Step.CERTIFY:
        return of_roll
    return AllObjected(of_roll.open + of_result.open, of_roll.all + of_result.all)
