"""The steps that an automatic hearing takes by itself, because they need no input. Pure.

The committee still opens, closes and archives the hearing, since only it knows when to do so.
"""

from collections.abc import Sequence
from datetime import datetime

from chassis.local_time import to_local_day
from contracts.governance.commands.hearings import PlainStep
from contracts.vocabulary import Role
from services.governance.hearing import stages
from services.governance.hearing.actions import find_next_step
from services.governance.hearing.guards import GuardInput
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import HEARING, Step


def take_due_step(
    hearing: Hearing, registrations: Sequence[Registration], *, now: datetime
) -> tuple[Step, stages.StageOutcome] | None:
    """Return the automatic step that is due and its outcome, or None. The usual guards apply."""
    step = find_next_step(hearing)
    facts = GuardInput(
        by=Role.COMMITTEE, now=now, hearing=hearing, registrations=registrations, public_value=None
    )
    if step is None or not _needs_no_input(step, facts) or HEARING.refusals(hearing.state, step, facts):
        return None
    if step is Step.LOCK_SEATS:
        return step, stages.seat_everybody(hearing, facts)
    return step, stages.StageOutcome(stages.take_plain_step(hearing, PlainStep(step.value), "", facts), ())


def _needs_no_input(step: Step, facts: GuardInput) -> bool:
    """Return whether a step can be taken now without a decision by the committee."""
    hearing = facts.existing
    match step:
        case Step.LOCK_SEATS:
            return len(facts.registrations) <= hearing.seats
        case Step.BEGIN_CHECK_IN:
            return hearing.held_at is not None and to_local_day(facts.now) >= to_local_day(hearing.held_at)
        case Step.COMPLETE_MINUTES:
            # After a refusal or an absence, the committee decides whether to correct, to wait or to go on.
            return all(each.signed for each in facts.registrations if each.present)
        case _:
            return step in (Step.OPEN_REGISTRATION, Step.BEGIN_FOLLOW_UP)
