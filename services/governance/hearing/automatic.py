"""The steps that ask nothing, which a hearing takes by itself if it was begun with one form. Pure.

Opening, closing and archiving stay with the committee, since only it knows that their time has come.
"""

from collections.abc import Sequence
from datetime import datetime

from chassis.local_time import local_day
from contracts.governance.commands.hearings import PlainStep
from contracts.vocabulary import Role
from services.governance.hearing import stages
from services.governance.hearing.actions import next_step as usual_step
from services.governance.hearing.guards import GuardInput
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import HEARING, Step


def next_step(
    hearing: Hearing, registrations: Sequence[Registration], *, now: datetime
) -> tuple[Step, stages.StageOutcome] | None:
    """Return the step that is due and its outcome, or None. The guards are those of the committee's steps."""
    step = usual_step(hearing)
    facts = GuardInput(
        by=Role.COMMITTEE, now=now, hearing=hearing, registrations=registrations, public_value=None
    )
    if step is None or not _asks_nothing(step, facts) or HEARING.refusals(hearing.state, step, facts):
        return None
    if step is Step.LOCK_SEATS:
        return step, stages.seat_everybody(hearing, facts)
    return step, stages.StageOutcome(stages.take_plain_step(hearing, PlainStep(step.value), "", facts), ())


def _asks_nothing(step: Step, facts: GuardInput) -> bool:
    hearing = facts.existing
    match step:
        case Step.LOCK_SEATS:
            return len(facts.registrations) <= hearing.seats
        case Step.BEGIN_CHECK_IN:
            return hearing.held_at is not None and local_day(facts.now) >= local_day(hearing.held_at)
        case Step.COMPLETE_MINUTES:
            # After a refusal or an absence, the committee decides whether to correct, to wait or to go on.
            return all(each.signed for each in facts.registrations if each.present)
        case _:
            return step in (Step.OPEN_REGISTRATION, Step.BEGIN_FOLLOW_UP)
