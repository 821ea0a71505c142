"""Loading an order for a step, and saving the outcome with its deadlines, timers and messages."""

from datetime import datetime
from functools import partial
from typing import NamedTuple
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from contracts.dispatch.commands import OrderCommand
from contracts.dispatch.views import OrderReceipt
from services.dispatch import metrics
from services.dispatch.deadline.repository import Ledger, Schedule, Timetable
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import timers as order_timers
from services.dispatch.work_order.callers import Caller, authorize_step
from services.dispatch.work_order.decision import StepOutcome, ToDepartment
from services.dispatch.work_order.errors import NotTheSandbox, UnknownOrder
from services.dispatch.work_order.lifecycle import By, Step
from services.dispatch.work_order.offering import RedirectOutcome
from services.dispatch.work_order.queue_locks import QueueLocks
from services.dispatch.work_order.records import Entry, Timeline
from services.dispatch.work_order.repository import Cases, EventCounts, Orders
from services.dispatch.work_order.timers import list_timers
from services.dispatch.work_order.work_order import (
    WorkOrder,
    check_version,
    limit_roles_for_order,
    require_party,
)


class StepInfo(NamedTuple):
    """The step being taken, its caller and its trigger, for the timeline."""

    step: str
    by: Caller
    kind: Trigger = Trigger.COMMAND


def load_for_step(command: OrderCommand, step: Step, uow: UnitOfWork) -> tuple[WorkOrder, StepInfo]:
    """Lock an order and authorize the caller for a step; departments act on their own orders only.

    Raises: Forbidden, UnknownOrder, NotTheSandbox, StaleVersion.
    """
    order = uow.store(Orders).get(command.order_id)
    by = authorize_step(
        uow.principal if order is None else limit_roles_for_order(order, uow.principal),
        step,
        None if order is None else order.state,
    )
    if by.role is By.DEPARTMENT:
        order, _ = require_party(order, uow.principal)
    if order is None:
        raise UnknownOrder
    if order.sandbox and by.role is not By.DEPARTMENT:
        raise NotTheSandbox
    check_version(order, getattr(command, "expected_version", None))
    return order, StepInfo(step, by)


def find_latest_order(case_id: UUID, uow: UnitOfWork) -> WorkOrder | None:
    """Lock and return a case's latest order, if it has one."""
    record = uow.store(Cases).get(case_id)
    return None if record is None else uow.store(Orders).get(record.order_id)


def save_outcome(
    outcome: StepOutcome, uow: UnitOfWork, move: StepInfo, *, detail: dict[str, str] | None = None
) -> OrderReceipt:
    """Save the outcome of a step; its messages are sent only after the commit."""
    order = outcome.order
    save_order(order, uow)
    for deadline in outcome.deadlines:
        uow.store(Ledger).append(deadline)
    _publish_outcome(outcome, uow)
    add_timeline_entry(order, uow, move, detail=outcome.detail | (detail or {}))
    if not order.sandbox:
        uow.after_commit(partial(_record_metrics, outcome, move.step, uow.now))
    return order.receipt()


def save_redirect(redirected: RedirectOutcome, uow: UnitOfWork, move: StepInfo) -> OrderReceipt:
    """Save an ended order and the one that replaces it; the receipt is that of the new one."""
    old, new, record = redirected
    save_order(old, uow)
    add_timeline_entry(old, uow, move, detail={"to": new.order.lead, "next": str(new.order.id)})
    uow.store(Cases).put(record.case_id, record)
    return save_outcome(new, uow, move, detail={"previous": str(old.id)})


def save_order(order: WorkOrder, uow: UnitOfWork) -> None:
    """Save an order and its timers."""
    orders = uow.store(Orders)
    before = orders.get(order.id)
    orders.put(order.id, order)
    timers = list_timers(order)
    if before is None or timers != list_timers(before):
        uow.store(Timetable).append(Schedule(order.id, timers))


def add_timeline_entry(
    order: WorkOrder,
    uow: UnitOfWork,
    move: StepInfo,
    *,
    late: bool = False,
    detail: dict[str, str] | None = None,
) -> None:
    """Add an entry to the order's timeline, with the acting account."""
    account = uow.principal.account
    entry = Entry(
        order_id=order.id,
        at=uow.now,
        kind=move.kind.value,
        step=move.step,
        state=order.state.value,
        by=move.by.name,
        late=late,
        detail=(detail or {}) | ({} if account is None else {"account": str(account)}),
    )
    uow.store(Timeline).append(entry)


def record_late_fact(order: WorkOrder | None, uow: UnitOfWork, move: StepInfo) -> None:
    """Count a fact that arrived too late, and add it to the order's timeline if there is an order."""
    if order is not None:
        add_timeline_entry(order, uow, move, late=True)
        uow.after_commit(metrics.LATE.labels(move.step).inc)


def _publish_outcome(outcome: StepOutcome, uow: UnitOfWork) -> None:
    """Add an outcome's events and its messages to departments to the outbox."""
    order = outcome.order
    # All orders of a case share one sequence: the end of the old one arrives before the offer of the new one.
    case = str(order.case_id)
    sequences = uow.store(EventCounts)
    for event in outcome.events:
        uow.outbox.event(event, subject=case, sequence=sequences.take_next(order.case_id), ordering_key=case)
    for message in outcome.messages:
        to_department(message, order, uow)


def to_department(addressed: ToDepartment, order: WorkOrder, uow: UnitOfWork) -> None:
    """Put a message about an order on a department's queue, if it has one."""
    if not uow.store(Departments).has_queue(addressed.department):
        return
    uow.store(QueueLocks).append(addressed.department)
    uow.outbox.to_department(
        addressed.message,
        department=addressed.department,
        subject=str(order.id),
        sequence=order.version,
        ordering_key=str(order.case_id),
    )


def _record_metrics(outcome: StepOutcome, step: str, now: datetime) -> None:
    """Record a step's metrics: its count, its duration, and whether a result was on time."""
    order, detail = outcome.order, outcome.detail
    now = datetime.fromisoformat(detail["done_at"]) if "done_at" in detail else now
    metrics.STEPS.labels(step, order.lead).inc()
    match step:
        case Step.SIGN:
            metrics.record_time_to_sign(now - order.offered_at)
        case Step.COMPLETE:
            metrics.record_time_to_complete(now - (order.signed_at or order.offered_at))
            _count_answer(order, order.lead, now)
        case Step.COMPLETE_PART:
            _count_answer(order, detail["party"], now)
        case order_timers.CARD_SHOWN:
            metrics.CARDS.labels(detail["card"]).inc()


def _count_answer(order: WorkOrder, department: str, now: datetime) -> None:
    """Count a department's result in the metrics, as on time or late."""
    party = order.party(department)
    metrics.count_answer(department, in_time=party is not None and now <= party.term.due_at)
