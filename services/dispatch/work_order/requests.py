"""Extensions 延期 and suspensions 挂起: the lead's requests and the centre's decisions. Pure."""

from datetime import date, datetime
from typing import Any

import msgspec

from chassis.lifecycle import Trigger
from chassis.refusal import Invalid
from contracts.department import Change, Part
from contracts.dispatch.commands import StatementKind
from contracts.dispatch.events import (
    WorkOrderExtended,
    WorkOrderExtensionAsked,
    WorkOrderExtensionDenied,
    WorkOrderResumed,
    WorkOrderSuspended,
    WorkOrderSuspensionAsked,
    WorkOrderSuspensionDenied,
)
from contracts.dispatch.views import WorkPlan
from contracts.procedures import Procedure
from contracts.vocabulary import DeadlineReason, SuspensionReason, Urgency
from services.dispatch.deadline import deadline
from services.dispatch.deadline.deadline import Clock
from services.dispatch.work_order.callers import SYSTEM, Caller
from services.dispatch.work_order.decision import (
    StepOutcome,
    apply_row,
    build_change_messages,
    build_events,
    build_guard_input,
    check_step,
    renew_deadlines,
)
from services.dispatch.work_order.lifecycle import Row, Step, transition
from services.dispatch.work_order.party import Request, RequestKind
from services.dispatch.work_order.result import NamedStatement, check_length, check_storable
from services.dispatch.work_order.work_order import WorkOrder


def ask_extension(
    order: WorkOrder,
    named: NamedStatement,
    *,
    days: int,
    by: Caller,
    now: datetime,
) -> StepOutcome:
    """申请延期: request an extension, which is possible once per order, whatever the answer.

    Raises: IllegalTransition, NotTheLead, NeverExtended, AskedBefore, PastDue, DaysInvalid, TooManyDays,
    UnknownStatement, StatementDiffers.
    """
    row = check_step(
        order,
        Step.ASK_EXTENSION,
        by=by,
        now=now,
        due_at=order.parties[0].term.due_at,
        days=days,
        limit_days=order.whole.days,
        in_working_days=order.whole.is_working_time,
        statement=named.statement,
        statement_kind=StatementKind.EXTENSION,
        statement_sha256=named.sha256,
    )
    request = Request(kind=RequestKind.EXTENSION, asked_at=now, days=days, statement_id=named.id)
    updated = apply_row(order, row, request=request, extension_asked=True, denied_text=None)
    events = build_events(WorkOrderExtensionAsked, updated, at=now, days=days)
    return StepOutcome(updated, events, detail={"days": str(days)} | _build_statement_detail(named))


def grant_extension(order: WorkOrder, *, by: Caller, clock: Clock) -> StepOutcome:
    """准予延期: extend the lead's deadline.

    The co-handlers' deadlines do not change, because co-handlers finish first. Raises: IllegalTransition,
    NotAsked.
    """
    row = check_step(order, Step.GRANT_EXTENSION, by=by, now=clock.now)
    days = min((order.request and order.request.days) or 0, order.max_extension_days)
    parties, rows = renew_deadlines(
        order,
        clock,
        reason=DeadlineReason.EXTENSION,
        whose=lambda party: party.part is Part.LEAD,
        due_of=lambda party: deadline.extend_due_time(party.term, order.whole, clock, days=days),
    )
    extended = apply_row(order, row, parties=parties, request=None)
    return StepOutcome(
        extended,
        build_events(WorkOrderExtended, extended, at=clock.now, **_build_due_fields(extended)),
        rows,
        build_change_messages(extended, Change.EXTENDED, extended.lead),
        detail={"days": str(days)},
    )


def deny_extension(order: WorkOrder, *, reason: str, by: Caller, now: datetime) -> StepOutcome:
    """不予延期: deny the requested extension.

    Raises: IllegalTransition, NotAsked, TextTooShort, TextTooLong, Invalid.
    """
    denied = _apply_denial(order, Step.DENY_EXTENSION, reason=reason, by=by, now=now)
    events = build_events(WorkOrderExtensionDenied, denied, at=now)
    messages = build_change_messages(denied, Change.EXTENSION_DENIED, denied.lead)
    return StepOutcome(denied, events, messages=messages, detail={"text": reason})


def ask_suspension(
    order: WorkOrder,
    named: NamedStatement,
    *,
    reason: SuspensionReason,
    review_on: date,
    by: Caller,
    clock: Clock,
    planned: bool = False,
    planned_until: date | None = None,
) -> StepOutcome:
    """申请挂起: request a suspension for one of the permitted reasons, or a plan.

    `planned_until` is the day on which the case's earlier plan ends, if it had one. Raises:
    IllegalTransition, NotTheLead, AskedBefore, ReviewInvalid, ReviewTooFar, UnknownStatement,
    StatementDiffers.
    """
    row = check_step(
        order,
        Step.ASK_SUSPENSION,
        by=by,
        now=clock.now,
        today=clock.today,
        review_on=review_on,
        planned=planned,
        statement=named.statement,
        statement_kind=StatementKind.SUSPENSION,
        statement_id=named.id,
        statement_sha256=named.sha256,
    )
    if planned:
        _check_plan(order, reason, until=review_on, planned_until=planned_until)
    request = Request(
        kind=RequestKind.SUSPENSION,
        asked_at=clock.now,
        reason=reason,
        review_on=review_on,
        planned=planned,
        statement_id=named.id,
    )
    updated = apply_row(order, row, request=request, denied_text=None)
    events = build_events(WorkOrderSuspensionAsked, updated, at=clock.now, reason=reason)
    detail = {"reason": reason.value, "review_on": review_on.isoformat()}
    return StepOutcome(updated, events, detail=detail | _build_statement_detail(named))


def grant_suspension(
    order: WorkOrder,
    *,
    review_on: date,
    by: Caller,
    clock: Clock,
    public_reason: str = "",
    planned_until: date | None = None,
) -> StepOutcome:
    """准予挂起: the deadlines of all open parts are stopped until `review_on` at the latest.

    A `public_reason` makes the suspension a plan; `planned_until` is the day on which the case's earlier plan
    ends, if it had one. Raises: IllegalTransition, NotAsked, ReviewInvalid, ReviewTooFar, Invalid,
    TextTooLong.
    """
    row = check_step(
        order,
        Step.GRANT_SUSPENSION,
        by=by,
        now=clock.now,
        today=clock.today,
        review_on=review_on,
        planned=bool(public_reason),
    )
    if public_reason and order.request is not None:
        check_storable({"public_reason": public_reason})
        check_length(public_reason)
        _check_plan(order, order.request.reason, until=review_on, planned_until=planned_until)
    parties = tuple(
        msgspec.structs.replace(party, term=deadline.pause(party.term, order.whole, clock))
        if party.is_open
        else party
        for party in order.parties
    )
    suspended = apply_row(
        order,
        row,
        parties=parties,
        request=None,
        review_on=review_on,
        review_at=deadline.compute_review_time(review_on, clock.calendar),
        plan=WorkPlan(until=review_on, text=public_reason) if public_reason else order.plan,
    )
    return StepOutcome(
        suspended,
        build_events(WorkOrderSuspended, suspended, at=clock.now, review_on=review_on),
        messages=build_change_messages(suspended, Change.SUSPENDED, *_open_departments(suspended)),
        detail={"review_on": review_on.isoformat()} | ({"text": public_reason} if public_reason else {}),
    )


def deny_suspension(order: WorkOrder, *, reason: str, by: Caller, now: datetime) -> StepOutcome:
    """不予挂起: deny the requested suspension.

    Raises: IllegalTransition, NotAsked, TextTooShort, TextTooLong, Invalid.
    """
    denied = _apply_denial(order, Step.DENY_SUSPENSION, reason=reason, by=by, now=now)
    events = build_events(WorkOrderSuspensionDenied, denied, at=now)
    messages = build_change_messages(denied, Change.SUSPENSION_DENIED, denied.lead)
    return StepOutcome(denied, events, messages=messages, detail={"text": reason})


def resume(order: WorkOrder, *, by: Caller, clock: Clock) -> StepOutcome:
    """恢复: the dispatcher resumes an order before its review date. Raises: IllegalTransition."""
    return _apply_resume(order, check_step(order, Step.RESUME, by=by, now=clock.now), clock)


def resume_on_review_date(order: WorkOrder, *, clock: Clock) -> StepOutcome | None:
    """恢复: resume an order on its review date; None before that."""
    due = build_guard_input(order, by=SYSTEM, now=clock.now, falls_due_at=order.review_at)
    row = transition(order.state, Step.RESUME, due, kind=Trigger.TIMER)
    return None if row is None else _apply_resume(order, row, clock)


def _check_plan(
    order: WorkOrder, reason: SuspensionReason | None, *, until: date, planned_until: date | None
) -> None:
    """Check that an order may be suspended for a plan. Raises: Invalid.

    A case's plan can be granted again, but not with a later date.
    """
    if order.danger or order.urgency is Urgency.URGENT or order.procedure is not Procedure.REPAIR:
        raise Invalid("only ordinary work can be planned; suspend this for up to 30 days", field="review_on")
    if reason not in {SuspensionReason.SEASON, SuspensionReason.BUDGET}:
        raise Invalid(
            "a plan waits for a season or a budget; suspend this for up to 30 days", field="review_on"
        )
    if planned_until is not None and until > planned_until:
        raise Invalid(
            "the plan of this case cannot be put off; suspend it for up to 30 days", field="review_on"
        )


def _apply_resume(order: WorkOrder, row: Row, clock: Clock) -> StepOutcome:
    parties, rows = renew_deadlines(
        order,
        clock,
        reason=DeadlineReason.RESUME,
        whose=lambda party: party.is_open,
        due_of=lambda party: deadline.resume_due_time(party.term, order.whole, clock),
    )
    resumed = apply_row(order, row, parties=parties, review_on=None, review_at=None)
    return StepOutcome(
        resumed,
        build_events(WorkOrderResumed, resumed, at=clock.now, **_build_due_fields(resumed)),
        rows,
        build_change_messages(resumed, Change.RESUMED, *_open_departments(resumed)),
    )


def _apply_denial(order: WorkOrder, step: Step, *, reason: str, by: Caller, now: datetime) -> WorkOrder:
    row = check_step(order, step, by=by, now=now, reason=reason)
    return apply_row(order, row, request=None, denied_text=reason)


def _build_statement_detail(named: NamedStatement) -> dict[str, str]:
    return {} if named.id is None else {"statement_id": str(named.id)}


def _open_departments(order: WorkOrder) -> tuple[str, ...]:
    return tuple(party.department for party in order.parties if party.is_open)


def _build_due_fields(order: WorkOrder) -> dict[str, Any]:
    """Return the lead's due time as the fields of an event."""
    term = order.parties[0].term
    return {"due_at": term.due_at, "provisional": term.provisional}
