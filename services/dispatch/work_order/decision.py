"""What decisions about an order have in common: facts, changes, events, messages and deadlines. Pure."""

from collections.abc import Callable
from datetime import datetime
from typing import Any, NamedTuple, TypeVar

import msgspec

from chassis.working_time import Due
from contracts.department import Change, OrderChanged, OrderOffered, Part
from contracts.dispatch.events import WorkOrderEvent
from contracts.vocabulary import DeadlineReason
from services.dispatch.deadline.deadline import Clock, Deadline, granted
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.guards import Facts
from services.dispatch.work_order.lifecycle import OPEN, Row, Step, transition
from services.dispatch.work_order.party import Party
from services.dispatch.work_order.work_order import WorkOrder

E = TypeVar("E", bound=WorkOrderEvent)


class ToDepartment(NamedTuple):
    """A message for one department's queue."""

    department: str
    message: OrderOffered | OrderChanged


class Decided(msgspec.Struct, frozen=True):
    """The outcome of a decision: the order as it is now, its events, messages, deadlines and details."""

    order: WorkOrder
    events: tuple[WorkOrderEvent, ...] = ()
    deadlines: tuple[Deadline, ...] = ()
    messages: tuple[ToDepartment, ...] = ()
    detail: dict[str, str] = {}


def permitted(order: WorkOrder, step: Step, *, by: Caller, now: datetime, **more: Any) -> Row:
    """Return the row by which somebody takes a step of an order; `more` are the facts of this step.

    Raises: IllegalTransition, Forbidden, what a guard or evidence refuses.
    """
    return transition(order.state, step, facts(order, by=by, now=now, **more))


def facts(order: WorkOrder, *, by: Caller, now: datetime, **more: Any) -> Facts:
    """Return what the guards look at: the order's own facts, and `more` of what a step adds."""
    return Facts(
        by=by.role,
        asking=by.department,
        order_id=order.id,
        lead=order.lead,
        kind=order.kind,
        urgency=order.urgency,
        now=now,
        designated=order.designated,
        requested=None if order.request is None else order.request.kind,
        extension_asked=order.extension_asked,
        **more,
    )


def moved(order: WorkOrder, row: Row, **changes: Any) -> WorkOrder:
    """Return the order after the step of `row`."""
    emits = row.emits is not None and not order.sandbox
    return msgspec.structs.replace(
        order, state=row.target, emitted=order.emitted + emits, version=order.version + 1, **changes
    )


def event(kind: type[E], order: WorkOrder, *, at: datetime, **more: Any) -> tuple[E, ...]:
    """Return the event about an order; none about a sandbox order."""
    if order.sandbox:
        return ()
    made = kind(
        order_id=order.id,
        case_id=order.case_id,
        number=order.number,
        cycle=order.cycle,
        department=order.lead,
        category=order.category,
        kind=order.kind,
        urgency=order.urgency,
        community=order.community,
        grid=order.grid,
        at=at,
        **more,
    )
    return (made,)


def grant(order: WorkOrder, party: Party, *, due: Due, reason: DeadlineReason, clock: Clock) -> Deadline:
    """Return the deadline that is granted to `party`."""
    return Deadline(
        case_id=order.case_id,
        cycle=order.cycle,
        party=party.department,
        order_id=order.id,
        due_at=due.at,
        reason=reason,
        calendar_version=due.calendar_version,
        provisional=due.provisional,
        granted_at=clock.now,
    )


def renewed(
    order: WorkOrder,
    clock: Clock,
    *,
    reason: DeadlineReason,
    whose: Callable[[Party], bool],
    due_of: Callable[[Party], Due],
) -> tuple[tuple[Party, ...], tuple[Deadline, ...]]:
    """Return the parties, with new terms for those that `whose` selects, and the deadlines granted."""
    parties, rows = [], []
    for party in order.parties:
        if whose(party):
            due = due_of(party)
            term = granted(due, order.whole, clock)
            parties.append(msgspec.structs.replace(party, term=term))
            rows.append(grant(order, party, due=due, reason=reason, clock=clock))
        else:
            parties.append(party)
    return tuple(parties), tuple(rows)


def offered(order: WorkOrder, department: str) -> ToDepartment:
    """Return the message that offers an order to `department`."""
    party = order.party(department)
    message = OrderOffered(
        order_id=order.id,
        case_id=order.case_id,
        number=order.number,
        cycle=order.cycle,
        part=Part.LEAD if department == order.lead else Part.CO_HANDLER,
        category=order.category,
        kind=order.kind,
        urgency=order.urgency,
        community=order.community,
        grid=order.grid,
        offered_at=order.offered_at,
        due_at=due_of(order, department),
        provisional=party is not None and party.term.provisional,
        designated=order.designated,
        again=order.again,
        state=order.state.value,
    )
    return ToDepartment(department, message)


def changed(order: WorkOrder, change: Change, *departments: str) -> tuple[ToDepartment, ...]:
    """Return the message about a decision to each of `departments`, with its own due time."""
    return tuple(
        ToDepartment(
            department,
            OrderChanged(
                order_id=order.id,
                case_id=order.case_id,
                number=order.number,
                change=change,
                state=order.state.value,
                due_at=due_of(order, department),
                review_on=order.review_on,
            ),
        )
        for department in departments
    )


def due_of(order: WorkOrder, department: str) -> datetime | None:
    """Return when a department's part is due, None while the order is suspended or the part is not open."""
    party = order.party(department)
    return party.term.due_at if party and party.is_open and order.is_running else None


def is_open_to(order: WorkOrder, department: str) -> bool:
    """Return whether a department still has something to do in an order, suspended or not."""
    party = order.party(department)
    return party is not None and party.is_open and order.state in OPEN
