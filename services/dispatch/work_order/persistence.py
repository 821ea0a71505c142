"""Storing a decision: the order, its deadlines and timers, its timeline, events and messages."""

from datetime import datetime
from functools import partial
from typing import NamedTuple, Protocol
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from contracts.dispatch.views import OrderReceipt
from services.dispatch import metrics
from services.dispatch.deadline.repository import Ledger, Schedule, Timetable
from services.dispatch.work_order import timers as cards
from services.dispatch.work_order.callers import Caller, caller_of
from services.dispatch.work_order.decision import Decided, ToDepartment
from services.dispatch.work_order.errors import NotTheSandbox, UnknownOrder
from services.dispatch.work_order.lifecycle import By, Step
from services.dispatch.work_order.records import Entry, Timeline
from services.dispatch.work_order.repository import EventCounts, Orders
from services.dispatch.work_order.timers import timers_of
from services.dispatch.work_order.work_order import WorkOrder, check_version, known_to


class Move(NamedTuple):
    """A step of an order, and who takes it."""

    step: str
    by: Caller
    kind: Trigger = Trigger.COMMAND


class Asked(Protocol):
    """A command that asks for a step of an order."""

    @property
    def order_id(self) -> UUID:
        """The order."""

    @property
    def expected_version(self) -> int | None:
        """The version that the caller has seen, None where that does not matter."""


def to_move(asked: Asked, step: Step, uow: UnitOfWork) -> tuple[WorkOrder, Move]:
    """Return an order, locked, and the step of whoever asks: a department acts on its own orders alone.

    Raises: Forbidden, UnknownOrder, NotTheSandbox, StaleVersion.
    """
    by = caller_of(uow.principal, step)
    order = uow.store(Orders).get(asked.order_id)
    if by.role is By.DEPARTMENT:
        order = known_to(order, by.department)
    if order is None:
        raise UnknownOrder
    if order.sandbox and by.role is not By.DEPARTMENT:
        raise NotTheSandbox
    check_version(order, asked.expected_version)
    return order, Move(step, by)


def settle(
    decided: Decided, uow: UnitOfWork, move: Move, *, detail: dict[str, str] | None = None
) -> OrderReceipt:
    """Store a decision. Nothing is sent before the commit."""
    order = decided.order
    keep(order, uow)
    for deadline in decided.deadlines:
        uow.store(Ledger).append(deadline)
    _send(decided, uow)
    note(order, uow, move, detail=decided.detail | (detail or {}))
    if not order.sandbox:
        uow.after_commit(partial(_count, decided, move.step, uow.now))
    return order.receipt()


def keep(order: WorkOrder, uow: UnitOfWork) -> None:
    """Store an order with its timers."""
    orders = uow.store(Orders)
    before = orders.get(order.id)
    orders.put(order.id, order)
    timers = timers_of(order)
    if before is None or timers != timers_of(before):
        uow.store(Timetable).append(Schedule(order.id, timers))


def note(
    order: WorkOrder, uow: UnitOfWork, move: Move, *, late: bool = False, detail: dict[str, str] | None = None
) -> None:
    """Add a line to the order's timeline, with the account of the person who acted."""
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


def note_late(order: WorkOrder | None, uow: UnitOfWork, move: Move) -> None:
    """Record a fact that no longer counts, where there is an order to record it on."""
    if order is not None:
        note(order, uow, move, late=True)
        uow.after_commit(metrics.LATE.labels(move.step).inc)


def _send(decided: Decided, uow: UnitOfWork) -> None:
    order = decided.order
    # All orders of a case share one sequence: the end of the old one arrives before the offer of the new one.
    case, sequences = str(order.case_id), uow.store(EventCounts)
    for event in decided.events:
        uow.outbox.event(event, subject=case, sequence=sequences.next_of(order.case_id), ordering_key=case)
    for message in decided.messages:
        to_department(message, order, uow)


def to_department(addressed: ToDepartment, order: WorkOrder, uow: UnitOfWork) -> None:
    """Put a message about an order on a department's queue."""
    uow.outbox.to_department(
        addressed.message,
        department=addressed.department,
        subject=str(order.id),
        sequence=order.version,
        ordering_key=str(order.case_id),
    )


def _count(decided: Decided, step: str, now: datetime) -> None:
    """Count a step, how long it took, and whether an answer came by its due time."""
    order, detail = decided.order, decided.detail
    now = datetime.fromisoformat(detail["done_at"]) if "done_at" in detail else now
    metrics.STEPS.labels(step, order.lead).inc()
    match step:
        case Step.SIGN:
            metrics.signed_after(now - order.offered_at)
        case Step.COMPLETE:
            metrics.completed_after(now - (order.signed_at or order.offered_at))
            _count_answer(order, order.lead, now)
        case Step.COMPLETE_PART:
            _count_answer(order, detail["party"], now)
        case cards.CARD_SHOWN:
            metrics.CARDS.labels(detail["card"]).inc()


def _count_answer(order: WorkOrder, department: str, now: datetime) -> None:
    party = order.party(department)
    metrics.answered(department, in_time=party is not None and now <= party.term.due_at)
