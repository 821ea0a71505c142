"""延期 and 挂起: the requests of the lead, the decisions of the guidance centre, and the deadlines. Pure."""

from datetime import date, datetime
from typing import Any

import msgspec

from chassis.lifecycle import Trigger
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
from contracts.vocabulary import DeadlineReason, SuspensionReason
from services.dispatch.deadline import deadline
from services.dispatch.deadline.deadline import Clock
from services.dispatch.work_order.callers import SYSTEM, Caller
from services.dispatch.work_order.decision import Decided, changed, event, facts, moved, permitted, renewed
from services.dispatch.work_order.lifecycle import Row, Step, transition
from services.dispatch.work_order.party import Request, RequestKind
from services.dispatch.work_order.result import NamedStatement
from services.dispatch.work_order.work_order import WorkOrder


def ask_extension(
    order: WorkOrder,
    named: NamedStatement,
    *,
    days: int,
    by: Caller,
    now: datetime,
) -> Decided:
    """申请延期, once an order, whatever the answer is.

    Raises: IllegalTransition, NotTheLead, NeverExtended, AskedBefore, PastDue, DaysInvalid,
    TooManyDays, UnknownStatement, StatementDiffers.
    """
    row = permitted(
        order,
        Step.ASK_EXTENSION,
        by=by,
        now=now,
        due_at=order.parties[0].term.due_at,
        days=days,
        limit_days=order.whole.days,
        statement=named.statement,
        statement_kind=StatementKind.EXTENSION,
        statement_sha256=named.sha256,
    )
    request = Request(kind=RequestKind.EXTENSION, asked_at=now, days=days, statement_id=named.id)
    asked = moved(order, row, request=request, extension_asked=True, denied_text=None)
    events = event(WorkOrderExtensionAsked, asked, at=now, days=days)
    return Decided(asked, events, detail={"days": str(days)})


def grant_extension(order: WorkOrder, *, by: Caller, clock: Clock) -> Decided:
    """准予延期: the lead has more time; the co-handlers' parts, which come first, keep their due time.

    Raises: IllegalTransition, NotAsked.
    """
    row = permitted(order, Step.GRANT_EXTENSION, by=by, now=clock.now)
    days = (order.request and order.request.days) or 0
    parties, rows = renewed(
        order,
        clock,
        reason=DeadlineReason.EXTENSION,
        whose=lambda party: party.part is Part.LEAD,
        due_of=lambda party: deadline.put_off(party.term, order.whole, clock, days=days),
    )
    extended = moved(order, row, parties=parties, request=None)
    return Decided(
        extended,
        event(WorkOrderExtended, extended, at=clock.now, **_due(extended)),
        rows,
        changed(extended, Change.EXTENDED, extended.lead),
        detail={"days": str(days)},
    )


def deny_extension(order: WorkOrder, *, reason: str, by: Caller, now: datetime) -> Decided:
    """不予延期. Raises: IllegalTransition, NotAsked, TextTooShort, TextTooLong, Invalid."""
    denied = _denied(order, Step.DENY_EXTENSION, reason=reason, by=by, now=now)
    events = event(WorkOrderExtensionDenied, denied, at=now)
    return Decided(denied, events, messages=changed(denied, Change.EXTENSION_DENIED, denied.lead))


def ask_suspension(
    order: WorkOrder,
    named: NamedStatement,
    *,
    reason: SuspensionReason,
    review_on: date,
    by: Caller,
    clock: Clock,
) -> Decided:
    """申请挂起 for a reason of the closed list.

    Raises: IllegalTransition, NotTheLead, AskedBefore, ReviewInvalid, ReviewTooFar, UnknownStatement,
    StatementDiffers.
    """
    row = permitted(
        order,
        Step.ASK_SUSPENSION,
        by=by,
        now=clock.now,
        today=clock.today,
        review_on=review_on,
        statement=named.statement,
        statement_kind=StatementKind.SUSPENSION,
        statement_id=named.id,
        statement_sha256=named.sha256,
    )
    request = Request(
        kind=RequestKind.SUSPENSION,
        asked_at=clock.now,
        reason=reason,
        review_on=review_on,
        statement_id=named.id,
    )
    asked = moved(order, row, request=request, denied_text=None)
    events = event(WorkOrderSuspensionAsked, asked, at=clock.now, reason=reason)
    return Decided(asked, events, detail={"reason": reason.value, "review_on": review_on.isoformat()})


def grant_suspension(order: WorkOrder, *, review_on: date, by: Caller, clock: Clock) -> Decided:
    """准予挂起: the deadlines of all open parts are stopped until `review_on` at the latest.

    Raises: IllegalTransition, NotAsked, ReviewInvalid, ReviewTooFar.
    """
    row = permitted(
        order, Step.GRANT_SUSPENSION, by=by, now=clock.now, today=clock.today, review_on=review_on
    )
    parties = tuple(
        msgspec.structs.replace(party, term=deadline.stopped(party.term, order.whole, clock))
        if party.is_open
        else party
        for party in order.parties
    )
    suspended = moved(
        order,
        row,
        parties=parties,
        request=None,
        review_on=review_on,
        review_at=deadline.review_at(review_on, clock.calendar),
    )
    return Decided(
        suspended,
        event(WorkOrderSuspended, suspended, at=clock.now, review_on=review_on),
        messages=changed(suspended, Change.SUSPENDED, *_open(suspended)),
        detail={"review_on": review_on.isoformat()},
    )


def deny_suspension(order: WorkOrder, *, reason: str, by: Caller, now: datetime) -> Decided:
    """不予挂起. Raises: IllegalTransition, NotAsked, TextTooShort, TextTooLong, Invalid."""
    denied = _denied(order, Step.DENY_SUSPENSION, reason=reason, by=by, now=now)
    events = event(WorkOrderSuspensionDenied, denied, at=now)
    return Decided(denied, events, messages=changed(denied, Change.SUSPENSION_DENIED, denied.lead))


def resume(order: WorkOrder, *, by: Caller, clock: Clock) -> Decided:
    """恢复 by the dispatcher, before the review. Raises: IllegalTransition."""
    return _resumed(order, permitted(order, Step.RESUME, by=by, now=clock.now), clock)


def review(order: WorkOrder, *, clock: Clock) -> Decided | None:
    """恢复 on the day of the review; None before that."""
    due = facts(order, by=SYSTEM, now=clock.now, falls_due_at=order.review_at)
    row = transition(order.state, Step.RESUME, due, kind=Trigger.TIMER)
    return None if row is None else _resumed(order, row, clock)


def _resumed(order: WorkOrder, row: Row, clock: Clock) -> Decided:
    parties, rows = renewed(
        order,
        clock,
        reason=DeadlineReason.RESUME,
        whose=lambda party: party.is_open,
        due_of=lambda party: deadline.resumed(party.term, order.whole, clock),
    )
    resumed = moved(order, row, parties=parties, review_on=None, review_at=None)
    return Decided(
        resumed,
        event(WorkOrderResumed, resumed, at=clock.now, **_due(resumed)),
        rows,
        changed(resumed, Change.RESUMED, *_open(resumed)),
    )


def _denied(order: WorkOrder, step: Step, *, reason: str, by: Caller, now: datetime) -> WorkOrder:
    row = permitted(order, step, by=by, now=now, reason=reason)
    return moved(order, row, request=None, denied_text=reason)


def _open(order: WorkOrder) -> tuple[str, ...]:
    return tuple(party.department for party in order.parties if party.is_open)


def _due(order: WorkOrder) -> dict[str, Any]:
    """Return the lead's due time as the fields of an event."""
    term = order.parties[0].term
    return {"due_at": term.due_at, "provisional": term.provisional}
