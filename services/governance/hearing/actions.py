"""The steps that a caller may take on a hearing now, and what each still requires. Pure.

Steps for a single person or opinion, such as checking in, are listed apart, and only by the hearing's state
and time.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

from chassis.principal import Principal
from chassis.refusal import Forbidden, Refusal
from contracts.governance.views.actions import DecisionAction, DecisionLack
from contracts.governance.views.hearings import HearingState as State
from contracts.vocabulary import Role
from services.governance.authority import authorize
from services.governance.errors import QuorumMissed, TooEarly
from services.governance.hearing.errors import (
    OpinionsUnanswered,
    RegistrationOver,
    SignaturesMissing,
    TooFewRepresentatives,
)
from services.governance.hearing.guards import GuardInput
from services.governance.hearing.hearing import REPRESENTING, Hearing, Registration
from services.governance.hearing.lifecycle import HEARING, Step, roles_of
from services.governance.offers import build_action

_NEXT_STEP = {
    State.DRAFT: Step.NOTICE,
    State.ADJOURNED: Step.NOTICE,
    State.NOTICED: Step.OPEN_REGISTRATION,
    State.REGISTRATION: Step.LOCK_SEATS,
    State.SEATS_LOCKED: Step.BEGIN_CHECK_IN,
    State.CHECK_IN: Step.OPEN,
    State.OPEN: Step.CLOSE,
    State.MINUTES_SIGNED: Step.PUBLISH_REPORT,
    State.REPORT_PUBLISHED: Step.DISPATCH,
    State.DISPATCHED: Step.BEGIN_FOLLOW_UP,
    State.TO_ASSEMBLY: Step.BEGIN_FOLLOW_UP,
    State.NO_ACTION: Step.BEGIN_FOLLOW_UP,
    State.FOLLOW_UP: Step.ARCHIVE,
}
_OF_ONE_PERSON = frozenset(
    {
        Step.REGISTER,
        Step.WITHDRAW,
        Step.CHECK_IN,
        Step.UNDO_CHECK_IN,
        Step.ASK_FLOOR,
        Step.GIVE_FLOOR,
        Step.PAUSE_SPEECH,
        Step.RESUME_SPEECH,
        Step.END_SPEECH,
        Step.SUBMIT_EVIDENCE,
        Step.RECORD_OPINION,
        Step.CORRECT_OPINION,
        Step.SIGN_MINUTES,
        Step.ANSWER_OPINION,
    }
)
_LISTED_APART = (Step.REGISTER, Step.WITHDRAW, Step.CHECK_IN, Step.RECORD_OPINION, Step.ANSWER_OPINION)
_VALUE = "-"


class HearingContext(NamedTuple):
    """The related data that guards need: a hearing's registrations and its count of unfinished work."""

    registrations: Sequence[Registration] = ()
    work_open: int = 0


def find_next_step(hearing: Hearing) -> Step | None:
    """Return the step that normally comes next, or None."""
    if hearing.state is State.CLOSED:
        return Step.WRITE_MINUTES if hearing.minutes is None else Step.COMPLETE_MINUTES
    return _NEXT_STEP.get(hearing.state)


def list_actions(
    hearing: Hearing, context: HearingContext, principal: Principal, *, now: datetime
) -> tuple[DecisionAction, ...]:
    """Return the steps available to the caller, in table order."""
    steps = (step for step in HEARING.commands_in(hearing.state) if step not in _OF_ONE_PERSON)
    found = (_build_action_if_allowed(hearing, step, context, principal, now) for step in steps)
    return tuple(each for each in found if each is not None)


def list_open_steps(hearing: Hearing, *, now: datetime) -> tuple[str, ...]:
    """Return the steps of registration, check-in and opinions that the hearing's state and time allow."""
    facts = GuardInput(by=Role.COMMITTEE, now=now, hearing=hearing)

    def is_open(step: Step) -> bool:
        refusals = HEARING.refusals(hearing.state, step, facts)
        if refusals is None:  # the state or the role rules the step out
            return False
        return not any(isinstance(each, TooEarly | RegistrationOver) for each in refusals)

    return tuple(step for step in _LISTED_APART if is_open(step))


def _build_action_if_allowed(
    hearing: Hearing, step: Step, context: HearingContext, principal: Principal, now: datetime
) -> DecisionAction | None:
    """Return a step with its unmet requirements, or None if it is not available to the caller."""
    try:
        by = authorize(principal, hearing.community, *roles_of(step, hearing.state))
    except Forbidden:
        return None
    if step is Step.NOTICE:
        # The times are checked only when the command supplies them.
        return DecisionAction(step=step, not_before=now + timedelta(days=hearing.notice_days))
    facts = GuardInput(
        by=by,
        now=now,
        hearing=hearing,
        registrations=context.registrations,
        public_value=_VALUE,
        work_open=context.work_open,
    )
    refusals = HEARING.refusals(hearing.state, step, facts)
    if refusals is None:
        return None
    return build_action(step, refusals, partial(_describe_requirement, facts=facts))


def _describe_requirement(refusal: Refusal, facts: GuardInput) -> DecisionLack:
    """Describe a guard's refusal as a requirement, with the actual and required numbers if known."""
    people = facts.registrations
    present = sum(each.present for each in people)
    there, needed = None, None
    if isinstance(refusal, TooFewRepresentatives):
        needed = int(str(refusal.fields["at_least"]))
        representing = sum(each.capacity in REPRESENTING for each in people)
        there = len(people) if len(people) < needed else representing
    elif isinstance(refusal, QuorumMissed):
        panel = sum(each.seat is not None for each in people)
        there, needed = present, -(-2 * panel // 3)
    elif isinstance(refusal, SignaturesMissing):
        there = sum(each.present and (each.signed is not None or each.absent) for each in people)
        needed = present
    elif isinstance(refusal, OpinionsUnanswered):
        opinions = facts.existing.opinions
        there = sum(each.answer is not None for each in opinions)
        needed = len(opinions)
    return DecisionLack(code=refusal.code, there=there, needed=needed)
