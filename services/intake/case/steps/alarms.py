"""Raises the alarm for a danger to life 生命危险 that a step has found. `intake.danger` answers it. Pure."""

from datetime import datetime, timedelta

from msgspec.structs import replace

from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Urgency
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.lifecycle.permissions import check_step
from services.intake.case.lifecycle.table import CASE, Row
from services.intake.case.model.case import Case
from services.intake.case.model.danger import Alarm, Danger
from services.intake.case.model.states import UNRESOLVED, State, Step
from services.intake.case.steps.classification import classify_by_rule
from services.intake.case.steps.local_leads import lacks_lead
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Category

ANSWER_WITHIN, ANSWER_LETTER_WITHIN = timedelta(minutes=5), timedelta(minutes=15)
# With these the grid worker has been woken, and the department if there is one.
_IN_FORCE = frozenset({DangerStatus.ALERTED, DangerStatus.CONFIRMED})


def flag_report(
    case: Case, found: Recognition | None, *, ticked: bool = False, is_rescue: bool = False, now: datetime
) -> Case:
    """Flag a new case as a danger if the reporter ticked the box or a danger was recognised in the text.

    If the case has an urgent rescue category (`is_rescue`), it gets a rescuer at once and needs no timer.
    """
    if ticked:
        found = (found or Recognition(""))._replace(certain=True)
    if found is None:
        return case
    is_urgent = case.classification.urgency is Urgency.URGENT
    is_alerted = ticked or (is_urgent and (found.certain or is_rescue))
    return case.with_danger(
        is_active=True,
        status=DangerStatus.ALERTED if is_alerted else DangerStatus.SUSPECTED,
        due_at=None if is_urgent and is_rescue else now + _get_time_to_answer(found),
        alarm=_create_alarm(found, now),
    )


def add_recognition(case: Case, found: Recognition | None, *, now: datetime) -> Danger:
    """Return the case's danger, updated with the danger `found` in text that was added later.

    The new finding overrides the reporter's earlier answer that there is no danger.
    """
    if found is None or case.state not in UNRESOLVED:
        return case.danger
    due_at = now + _get_time_to_answer(found)
    alarm = case.current_alarm
    if not case.danger.is_active:
        alarm = replace(_create_alarm(found, now), routed_to=alarm.routed_to)
        return replace(case.danger, is_active=True, status=DangerStatus.SUSPECTED, due_at=due_at, alarm=alarm)
    possible = alarm.possible and not found.certain
    public = alarm.public if found.public is None or alarm.public is False else found.public
    alarm = replace(alarm, kind=found.rule or alarm.kind, possible=possible, denied=False, public=public)
    purposes = tuple(dict.fromkeys((*found.purposes, *alarm.purposes)))
    alarm = replace(alarm, transcribed=alarm.transcribed and not found.words, purposes=purposes)
    return replace(case.danger, due_at=_compute_due_at(case, latest=due_at), alarm=alarm)


def suspect_from_transcript(case: Case, found: Recognition | None, *, now: datetime) -> Danger:
    """Return the case's danger after `found` was recognised in a machine's transcript.

    The machine may have misheard, so a new danger is only possible and has no timer, and a known one stays
    as it is.
    """
    if found is None or case.danger.is_active or case.state not in UNRESOLVED:
        return case.danger
    raised = add_recognition(case, found._replace(certain=False), now=now)
    return replace(raised, due_at=None, alarm=raised.alarm and replace(raised.alarm, transcribed=True))


def confirm_implicitly(case: Case, actor: Actor) -> Outcome | None:
    """Confirm a danger because a dispatcher has acted on the case; None if already confirmed."""
    if CASE.refusals(case.state, Step.CONFIRM_DANGER, GuardInput(actor, case)) is None:
        return None
    return apply_confirmation(
        case, check_step(case, Step.CONFIRM_DANGER, actor), actor, DangerStatus.CONFIRMED
    )


def is_confirmed(case: Case) -> bool:
    """Return whether a danger is confirmed: by a dispatcher, by the timer, or by a rescue category."""
    return case.danger.is_active and case.danger.status in _IN_FORCE and case.danger.due_at is None


def can_be_dispatched(case: Case) -> bool:
    """Return whether a case can be classified now; an open question does not hold up a danger."""
    return case.state is State.REPORTED or (case.danger.is_active and case.state is State.AWAITING_REPORTER)


def dispatch_if_possible(outcome: Outcome, category: Category | None, *, now: datetime) -> Outcome:
    """After a step, classify the case by rule if it is waiting to be classified."""
    if category is None or not can_be_dispatched(outcome.case) or lacks_lead(outcome.case, category):
        return outcome
    return chain_step(outcome, lambda case: classify_by_rule(case, category, now=now))


def mark_as_rescue(outcome: Outcome) -> Outcome:
    """Mark the events of a step, so that dispatch gives the order a rescue's time limit."""
    return outcome._replace(events=tuple(replace(each, rescue=True) for each in outcome.events))


def _create_alarm(found: Recognition, now: datetime) -> Alarm:
    return Alarm(
        since=now, kind=found.rule, possible=not found.certain, public=found.public, purposes=found.purposes
    )


def _get_time_to_answer(found: Recognition) -> timedelta:
    return ANSWER_LETTER_WITHIN if found.in_letter and not found.certain else ANSWER_WITHIN


def _compute_due_at(case: Case, *, latest: datetime) -> datetime | None:
    """Return when a danger is confirmed automatically.

    Returns None if the danger is already confirmed, or if the report exceeded a guest's daily limit.
    """
    if is_confirmed(case) or case.danger.beyond_limit:
        return None
    return min(latest, case.danger.due_at or latest)


def apply_confirmation(case: Case, row: Row, actor: Actor, status: DangerStatus) -> Outcome:
    """Make a case an active danger with this status, and clear the deadline for confirming it.

    If it was not active, its alarm counts from now. A confirmation overrides whatever made the alarm less
    pressing: that the danger was only possible, was denied, or came among a flood of guests' reports.
    """
    alarm = case.current_alarm if case.danger.is_active else replace(case.current_alarm, since=actor.now)
    if status is DangerStatus.CONFIRMED:
        alarm = replace(alarm, possible=False, denied=False, in_flood=False)
    changes = {"danger": replace(case.danger, is_active=True, status=status, due_at=None, alarm=alarm)}
    return advance(case, row, actor, changes=changes, event_fields=build_answer_fields(case))


def build_answer_fields(case: Case) -> dict[str, object]:
    """Return the fields of the event that confirms or dismisses a danger."""
    # `alerted` says that the grid worker and the lead had been warned before this step.
    return {"lead": case.work.lead, "alerted": case.danger.status in _IN_FORCE}
