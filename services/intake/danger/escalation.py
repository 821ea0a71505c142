"""Alerts people when a danger has no rescuer, or nobody has listened to a recording. Pure."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from functools import partial

from msgspec.structs import replace

from contracts.intake.events import CaseRecordingUnheard
from contracts.intake.views.danger import DutyLevel
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, build_event, chain_step
from services.intake.case.lifecycle.permissions import check_timer_step
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN, By, State, Step

_AT_TRIAGE = frozenset({State.REPORTED, State.AWAITING_REPORTER})
LISTEN_WITHIN = timedelta(minutes=10)
UNSIGNED = (State.REPORTED, State.AWAITING_REPORTER, State.CLASSIFIED)


def escalate(case: Case, levels: Iterable[DutyLevel], *, now: datetime) -> Outcome | None:
    """上报值班领导: alert the levels of the duty list whose time has come; None if there is none.

    If a danger's order comes back after a rescuer had signed for it, the alerts start again at the lowest
    level.
    """
    alarm = case.current_alarm
    if not case.holds_danger or case.state not in UNSIGNED or alarm.in_flood:
        return None
    since = max(alarm.since, case.state_since) if case.work.signed else alarm.since
    outcome = Outcome(case.with_danger(alarm=replace(alarm, escalated_at=now)), (), ())
    for level in levels:
        if (alarm.escalated_at or since) < since + timedelta(minutes=level.after_min) <= now:
            outcome = chain_step(outcome, partial(_alert, level=level, now=now))
    return outcome if outcome.events else None


def update_marks(step: Outcome, before: Case | None, *, now: datetime) -> Outcome:
    """Update two marks of a possible danger after a step: `resembles` and `listen_by`.

    A report stops resembling a danger once it has left triage or become a danger. A recording that has just
    arrived, with the report or later, gets a deadline by which somebody must listen to it.
    """
    case = step.case
    if case.danger.resembles and (case.danger.is_active or case.state not in _AT_TRIAGE):
        case = case.with_danger(resembles=False)
    was_unheard = before is not None and before.unheard
    # A guest's report after the day's limit alerts nobody.
    if case.unheard and not was_unheard and not case.danger.beyond_limit:
        case = case.with_danger(listen_by=now + LISTEN_WITHIN)
    return step if case is step.case else step._replace(case=case)


def alert_if_unheard(case: Case, *, now: datetime) -> Outcome:
    """Clear a recording's deadline, and alert the dispatchers if nobody has listened to it yet."""
    case = case.with_danger(listen_by=None)
    if not case.unheard or case.state not in STILL_OPEN:
        return Outcome(case, (), ())
    return Outcome(
        case.with_changes(emitted=case.emitted + 1), (build_event(CaseRecordingUnheard, case, now, {}),), ()
    )


def _alert(case: Case, level: DutyLevel, now: datetime) -> Outcome:
    return advance(
        case,
        check_timer_step(case, Step.ESCALATE_DANGER, now),
        Actor(By.SYSTEM, now),
        detail={"after_min": str(level.after_min)},
        event_fields={"to": level.accounts},
    )
