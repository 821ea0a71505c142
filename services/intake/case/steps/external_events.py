"""Applies events from dispatch and governance to a case. Pure; never raises."""

from datetime import datetime, timedelta
from typing import NamedTuple

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from contracts.dispatch.events import (
    WorkOrderCompleted,
    WorkOrderCorrected,
    WorkOrderEvent,
    WorkOrderExtended,
    WorkOrderOffered,
    WorkOrderRecalled,
    WorkOrderResumed,
    WorkOrderReturned,
    WorkOrderSigned,
    WorkOrderSuspended,
)
from contracts.governance.events import ResolutionAdopted, ResolutionCertified, ResolutionDeclined
from contracts.intake.events import Closure, ReopenCause
from contracts.intake.views.cases import TimeClaim
from contracts.intake.views.petitions import Petition
from contracts.intake.views.proceedings import CaseProceeding
from contracts.procedures import PETITION_EXTENSION_DAYS, Procedure
from contracts.vocabulary import MediaKind
from services.intake.case.lifecycle.advancing import (
    Actor,
    Outcome,
    Values,
    advance,
    record_late_fact,
    start_next_cycle,
)
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.lifecycle.table import transition
from services.intake.case.model.case import Case, add_documents
from services.intake.case.model.states import By, Step
from services.intake.case.model.values import Stage

ORDER_STEPS: dict[type[WorkOrderEvent], Step] = {
    WorkOrderOffered: Step.ORDER_OFFERED,
    WorkOrderReturned: Step.ORDER_RETURNED,
    WorkOrderRecalled: Step.ORDER_RECALLED,
    WorkOrderSigned: Step.ORDER_SIGNED,
    WorkOrderExtended: Step.ORDER_EXTENDED,
    WorkOrderCorrected: Step.ORDER_CORRECTED,
    WorkOrderSuspended: Step.ORDER_SUSPENDED,
    WorkOrderResumed: Step.ORDER_RESUMED,
    WorkOrderCompleted: Step.ORDER_COMPLETED,
}
_NO_DEADLINE: dict[str, object] = {"due_at": None, "due_provisional": False}


class Effect(NamedTuple):
    """The effect of an event on a case: field changes, timeline details and outgoing event fields."""

    changes: Values
    detail: dict[str, str]
    event_fields: Values


def apply_order_event(case: Case, fact: WorkOrderEvent, *, now: datetime) -> Outcome:
    """Apply an event about the case's work order."""
    effect = _compute_effect(case, fact, now)
    actor = Actor(By.DISPATCH, now)
    if isinstance(fact, WorkOrderSigned | WorkOrderCompleted):
        actor = actor.since(fact.done_at, case)
    return _apply_or_record_late(case, ORDER_STEPS[type(fact)], actor, effect, counts=_is_current(case, fact))


def apply_resolution(case: Case, fact: ResolutionAdopted, *, now: datetime) -> Outcome:
    """Apply the joint conference's resolution, which sets the lead and due date of the next cycle."""
    effect = Effect(
        changes=start_next_cycle(case) | {"lead": fact.lead, "co_handlers": ()},
        detail={
            "resolution_id": str(fact.resolution_id),
            "lead": fact.lead,
            "due_on": fact.due_on.isoformat(),
        },
        event_fields={
            "cause": ReopenCause.CONFERENCE,
            "escalation": case.work.escalation,
            "lead": fact.lead,
            "due_on": fact.due_on,
        },
    )
    return _apply_or_record_late(case, Step.RESOLUTION_ADOPTED, Actor(By.GOVERNANCE, now), effect)


def close_by_conference(case: Case, fact: ResolutionDeclined, *, now: datetime) -> Outcome:
    """Close the case because the joint conference has declined further work."""
    effect = Effect(
        changes={"closure": Closure.CONFERENCE, "closed_at": now},
        detail={"resolution_id": str(fact.resolution_id)},
        event_fields={"closure": Closure.CONFERENCE},
    )
    return _apply_or_record_late(case, Step.RESOLUTION_DECLINED, Actor(By.GOVERNANCE, now), effect)


def record_repeated_resolution(case: Case, fact: ResolutionCertified, *, now: datetime) -> Outcome:
    """Record a duplicate event for a resolution whose case already exists."""
    detail = {"resolution_id": str(fact.resolution_id), "meeting_id": str(fact.meeting_id)}
    return _apply_or_record_late(
        case, Step.RESOLUTION_CERTIFIED, Actor(By.GOVERNANCE, now), Effect({}, detail, {})
    )


def _apply_or_record_late(
    case: Case, step: Step, actor: Actor, effect: Effect, *, counts: bool = True
) -> Outcome:
    """Apply an event's step, or record a late fact if `counts` is false or the step is not allowed."""
    row = None
    if counts:
        row = transition(case.state, step, GuardInput(actor, case), kind=Trigger.FACT)
    if row is None:
        return record_late_fact(case, actor, kind=Trigger.FACT, step=step, detail=effect.detail)
    return advance(
        case, row, actor, changes=effect.changes, detail=effect.detail, event_fields=effect.event_fields
    )


def _is_current(case: Case, fact: WorkOrderEvent) -> bool:
    """Return whether an event concerns the current cycle and order; an offer sets a new current order."""
    return fact.cycle == case.work.cycle and (
        isinstance(fact, WorkOrderOffered) or fact.order_id == case.work.order_id
    )


def _compute_effect(case: Case, fact: WorkOrderEvent, now: datetime) -> Effect:
    detail = {"order_id": str(fact.order_id), "department": fact.department}
    event_fields: dict[str, object] = {"department": fact.department}
    match fact:
        case WorkOrderOffered():
            offered: dict[str, object] = {
                "order_id": fact.order_id,
                "lead": fact.department,
                "co_handlers": fact.co_handlers,
                "returned": False,
            }
            return Effect(
                offered | _copy_deadline(fact), detail | _describe_deadline(fact.due_at), event_fields
            )
        case WorkOrderReturned() | WorkOrderRecalled():
            # Whether the limit was missed depends on when dispatch ended the order.
            ended = {"ended_at": fact.at.isoformat()}
            return Effect({"order_id": None, "returned": True} | _NO_DEADLINE, detail | ended, event_fields)
        case WorkOrderExtended() | WorkOrderCorrected() | WorkOrderResumed():
            changes = _copy_deadline(fact) | _extend_petition(case, fact)
            return Effect(changes, detail | _describe_deadline(fact.due_at), event_fields)
        case WorkOrderSuspended():
            review = {"review_on": fact.review_on}
            return Effect(
                _NO_DEADLINE | review,
                detail | {"review_on": fact.review_on.isoformat()},
                event_fields | review,
            )
        case WorkOrderCompleted():
            return _compute_completion_effect(case, fact, detail, event_fields, now)
        case _:
            return Effect({"signed": True} if isinstance(fact, WorkOrderSigned) else {}, detail, event_fields)


def _copy_deadline(
    fact: WorkOrderOffered | WorkOrderExtended | WorkOrderCorrected | WorkOrderResumed,
) -> dict[str, object]:
    """Return the field changes that copy the department's deadline from dispatch."""
    return {"due_at": fact.due_at, "due_provisional": fact.provisional}


def _extend_petition(case: Case, fact: WorkOrderEvent) -> dict[str, object]:
    """Return the field changes that postpone a petition's first answer when its order is extended.

    All extensions together postpone the answer by at most 30 days.
    """
    if (
        not isinstance(fact, WorkOrderExtended)
        or case.procedure is not Procedure.PETITION
        or not case.work.due_at
    ):
        return {}
    record = case.proceeding or CaseProceeding()
    petition = record.petition or Petition()
    days = min((fact.due_at - case.work.due_at).days, PETITION_EXTENSION_DAYS - petition.extended_days)
    if days <= 0 or petition.review_of is not None:
        return {}
    extended = replace(
        petition,
        answer_by=petition.answer_by and petition.answer_by + timedelta(days=days),
        extended_days=petition.extended_days + days,
        extended_on=to_local_day(fact.at),
    )
    return {"proceeding": replace(record, petition=extended)}


def _describe_deadline(due_at: datetime | None) -> dict[str, str]:
    return {} if due_at is None else {"due_at": due_at.isoformat()}


def _compute_completion_effect(
    case: Case,
    fact: WorkOrderCompleted,
    detail: dict[str, str],
    event_fields: dict[str, object],
    now: datetime,
) -> Effect:
    workers = {*case.workers, *(fact.workers or ()), *filter(None, [fact.handler_id])}
    roles = {*case.interests.worker_roles, *(fact.worker_roles or ())}
    changes: dict[str, object] = {
        "handler_id": fact.handler_id,
        # A later correction of the category must not say that this result was, or was not, checked.
        "asks_written": case.is_written,
        "interests": replace(
            case.interests, workers=tuple(sorted(workers)), worker_roles=tuple(sorted(roles))
        ),
        "documents": add_documents(case, fact.evidence, Stage.RESULT),
        # Nobody waits for an answer any more; the timeline keeps the question.
        "question": None if case.report.question_open else case.report.question,
    }
    # Whether the answer was in time depends on when dispatch accepted it, not on when the event arrives.
    result = {
        "result_id": str(fact.result_id),
        "result_sha256": fact.result_sha256,
        "answered_at": (fact.done_at or fact.at).isoformat(),
    }
    if fact.contacted_at is not None:
        result["contacted_at"] = fact.contacted_at.isoformat()
    if fact.claimed_at is not None:
        changes["time_claim"] = TimeClaim(done_at=fact.claimed_at, received_at=fact.at)
        result["claimed_at"] = fact.claimed_at.isoformat()
    earlier = {
        each.sha256 for each in case.documents if (each.stage, each.cycle) != (Stage.RESULT, case.work.cycle)
    }
    if any(each.kind is MediaKind.PHOTO and each.sha256 in earlier for each in fact.evidence):
        result["photo_reused"] = "true"
    if case.work.cycle > 1 and case.procedure is not Procedure.DISPUTE:
        # The figures count an answer without this mark by the rule under which it was published.
        result["rework"] = "true"
    if case.is_written:
        result["written"] = "true"
    if case.is_written and case.report.anonymous:
        event_fields = {"closure": Closure.ANONYMOUS}
        changes |= event_fields | {"closed_at": now}
    return Effect(changes, detail | result, event_fields)
