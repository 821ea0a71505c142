"""Tells the other services when a step has changed who may read a case. Pure."""

from collections.abc import Callable
from datetime import datetime
from operator import attrgetter

from msgspec.structs import replace

from contracts.intake.events import (
    CaseCategoryCorrected,
    CaseClassified,
    CaseConfidentialityChanged,
    CaseEvent,
    ReadersChange,
)
from services.intake.case.lifecycle.advancing import Outcome, build_event
from services.intake.case.model.case import Case
from services.intake.case.steps.screening import screen_step

# Dispatch takes an order's restriction from these. Notify takes it from every event.
_RESTRICTING = (CaseClassified, CaseCategoryCorrected, CaseConfidentialityChanged)
# Most steps change none of these, and are spared the rest.
_DECISIVE = attrgetter(
    "privacy", "danger.is_active", "danger.status", "danger.alarm", "danger.rescue_id", "confidential_by"
)


def update_readers(
    step: Outcome, before: Case, load_staff: Callable[[], tuple[str, ...]], *, now: datetime
) -> Outcome:
    """Screen a step's text, and add an event if the step has changed who may read the case."""
    case = screen_step(step, before, load_staff)
    events = step.events
    if case is step.case and _DECISIVE(case) == _DECISIVE(before):
        return step
    restriction = case.restriction
    if case is not step.case:
        events = tuple(replace(each, restriction=restriction) for each in events)
    announcing_events = CaseEvent if case.work.lead is None else _RESTRICTING
    is_announced = any(
        isinstance(each, announcing_events) and each.restriction == restriction for each in events
    )
    if case.may_accuse_unread and not (before.may_accuse_unread or case.confidential):
        cause = ReadersChange.WORDS_HELD
    elif restriction != before.restriction and not is_announced:
        cause = ReadersChange.AUDIENCE
    else:
        return step._replace(case=case, events=events)
    case = case.with_changes(emitted=case.emitted + 1)
    fields = {"lead": case.work.lead, "co_handlers": case.work.co_handlers, "cause": cause}
    return step._replace(
        case=case, events=(*events, build_event(CaseConfidentialityChanged, case, now, fields))
    )
