"""Checks and applies a step of a vote's life-cycle table. Pure."""

from datetime import datetime
from typing import Any, NamedTuple

import msgspec

from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.governance.views.rules import Subject
from services.governance.vote.access import authorize_in_vote
from services.governance.vote.guards import GuardInput
from services.governance.vote.lifecycle import By, Row, State, Step, transition
from services.governance.vote.recalled import (
    TO_END_VOTING,
)
from services.governance.vote.vote import Vote

# An extension comes before the end; a vote that nobody opened in time is opened first.
_TIMED = (Step.OPEN, Step.END_ONLINE, Step.EXTEND, Step.CLOSE)


class StepOutcome(NamedTuple):
    """A vote after a step, and the table row that was applied."""

    vote: Vote
    row: Row


def build_guard_input(vote: Vote, *, by: str, now: datetime, **more: Any) -> GuardInput:
    """Build the guards' input from a vote; `more` adds or overrides fields."""
    facts = GuardInput(
        by=by,
        now=now,
        today=to_local_day(now),
        important=vote.important,
        studied=vote.studied_on is not None,
        subject=vote.subject,
        mode=vote.mode,
        options=vote.options,
        roll_kind=vote.roll_kind,
        rule=vote.rule,
        opens_at=vote.opens_at,
        closes_at=vote.closes_at,
        extended_until=None if vote.state is State.EXTENDED else vote.extended_until,
        outcome=vote.outcome,
        counted_at=vote.counted_at,
        published_at=vote.published_at,
        min_online_ballots=vote.min_online_ballots,
        online_ends_at=vote.online_until if vote.announced_minimum and vote.destroyed is None else None,
        second_chance_until=vote.second_chance_until,
        have_polls_opened=vote.polls_open_at is not None and vote.polls_open_at <= now,
        is_round=vote.election_id is not None,
        ends_by=vote.drafted_at + TO_END_VOTING
        if vote.subject is Subject.RECALL and vote.district_leads_since is None
        else None,
        shares_roll=vote.roll_id is not None and not vote.rolls and vote.election_id is not None,
    )
    return msgspec.structs.replace(facts, **more)


def check_step(vote: Vote, step: Step, principal: Principal, *, now: datetime, **more: Any) -> Row:
    """Authorize the caller, run the guards of a step, and return its table row.

    Raises: Forbidden, IllegalTransition, or a guard's refusal.
    """
    by = authorize_in_vote(vote, principal, step)
    return transition(vote.state, step, build_guard_input(vote, by=by, now=now, **more))


def apply_row(vote: Vote, row: Row, **changes: Any) -> StepOutcome:
    """Return the vote in the row's target state, with the changes and a new version."""
    changed = msgspec.structs.replace(vote, state=row.target, version=vote.version + 1, **changes)
    return StepOutcome(changed, row)


def is_extension_undecided(vote: Vote, now: datetime) -> bool:
    """Return whether closing time has come and the turnout now determines if the vote is extended."""
    over = vote.closes_at is not None and vote.closes_at <= now
    return vote.state is State.OPEN and over and vote.extended_until is not None


def take_timed_step(vote: Vote, *, quorum_met: bool, now: datetime) -> StepOutcome | None:
    """Take the step for which an announced time has come, or return None."""
    facts = build_guard_input(vote, by=By.SYSTEM, now=now, quorum_met=quorum_met)
    for step in _TIMED:
        row = transition(vote.state, step, facts, kind=Trigger.TIMER)
        if row is not None:
            closes_at = vote.extended_until if row.target is State.EXTENDED else vote.closes_at
            return apply_row(vote, row, closes_at=closes_at)
    return None
