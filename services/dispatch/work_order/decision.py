"""Helpers shared by the steps of an order: guards, events, messages and deadlines. Pure."""

from collections.abc import Callable
from datetime import datetime
from typing import Any, NamedTuple

import msgspec
from msgspec import UNSET

from chassis.working_time import Due
from contracts.department import (
    Change,
    OrderChanged,
    OrderCityDeadlineChanged,
    OrderOffered,
    OrderSupervised,
    OrderUrged,
    Part,
)
from contracts.dispatch.events import WorkOrderEvent
from contracts.procedures import CENTRE
from contracts.registry.events import UNKNOWN_PLACE
from contracts.states import OPEN_ORDER_STATES
from contracts.vocabulary import DeadlineReason, get_district_code
from services.dispatch.deadline.deadline import Clock, Deadline, compute_answer_time, start_term
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.guards import GuardInput
from services.dispatch.work_order.lifecycle import Row, Step, transition
from services.dispatch.work_order.party import Party, Passing
from services.dispatch.work_order.work_order import WorkOrder


class ToDepartment(NamedTuple):
    """A message for one department's queue."""

    department: str
    message: OrderOffered | OrderChanged | OrderUrged | OrderSupervised | OrderCityDeadlineChanged


class StepOutcome(msgspec.Struct, frozen=True):
    """The result of a step: the new order, its events, deadlines, messages and timeline details."""

    order: WorkOrder
    events: tuple[WorkOrderEvent, ...] = ()
    deadlines: tuple[Deadline, ...] = ()
    messages: tuple[ToDepartment, ...] = ()
    detail: dict[str, str] = {}


def check_step(order: WorkOrder, step: Step, *, by: Caller, now: datetime, **more: Any) -> Row:
    """Run the guards of a step and return its table row; `more` adds to their input.

    Raises: IllegalTransition, Forbidden, or a guard's refusal.
    """
    return transition(order.state, step, build_guard_input(order, by=by, now=now, **more))


def build_guard_input(order: WorkOrder, *, by: Caller, now: datetime, **more: Any) -> GuardInput:
    """Build the guards' input from an order; `more` adds the step's own fields."""
    return GuardInput(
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
        written=order.written,
        accuses_centre=order.restriction.accused_role in CENTRE,
        **more,
    )


def apply_row(order: WorkOrder, row: Row, **changes: Any) -> WorkOrder:
    """Return the order in the row's target state, with the changes and a new version."""
    emits = row.emits is not None and not order.sandbox
    return msgspec.structs.replace(
        order, state=row.target, emitted=order.emitted + emits, version=order.version + 1, **changes
    )


def build_events[E: WorkOrderEvent](
    kind: type[E], order: WorkOrder, *, at: datetime, **more: Any
) -> tuple[E, ...]:
    """Return a tuple with one event about the order; empty for a sandbox order."""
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
        restriction=order.restriction,
        passed_to=order.passing.community if order.passing else UNSET,
        **more,
    )
    return (made,)


def grant(order: WorkOrder, party: Party, *, due: Due, reason: DeadlineReason, clock: Clock) -> Deadline:
    """Return the ledger row for a deadline granted to `party`."""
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


def renew_deadlines(
    order: WorkOrder,
    clock: Clock,
    *,
    reason: DeadlineReason,
    whose: Callable[[Party], bool],
    due_of: Callable[[Party], Due],
) -> tuple[tuple[Party, ...], tuple[Deadline, ...]]:
    """Give new deadlines to some parties of an order; return all parties and the new ledger rows.

    `whose` selects the parties, and `due_of` computes each party's new due time.
    """
    parties, rows = [], []
    for party in order.parties:
        if whose(party):
            due = due_of(party)
            term = start_term(due, order.whole, clock)
            passing = renew_passing(party.passing, order, due.at, clock)
            parties.append(msgspec.structs.replace(party, term=term, passing=passing))
            rows.append(grant(order, party, due=due, reason=reason, clock=clock))
        else:
            parties.append(party)
    return tuple(parties), tuple(rows)


def compute_community_due(order: WorkOrder, due_at: datetime, clock: Clock) -> datetime:
    """Return when a community must answer an order that a street has passed down to it.

    It is counted back from the street's `due_at`, or from the city hotline's due time if that is earlier.
    """
    return compute_answer_time(min(due_at, order.city_due_at or due_at), clock)


def renew_passing(
    passing: Passing | None, order: WorkOrder, due_at: datetime, clock: Clock
) -> Passing | None:
    """Return `passing` with the community's due time recomputed from the street's `due_at`."""
    if passing is None:
        return None
    return msgspec.structs.replace(passing, answer_by=compute_community_due(order, due_at, clock))


def offer_message(order: WorkOrder, department: str) -> ToDepartment:
    """Return the message that offers an order to `department`."""
    party = order.party(department)
    district = get_district_code(order.number) if order.grid == UNKNOWN_PLACE else None
    message = OrderOffered(
        order_id=order.id,
        case_id=order.case_id,
        number=order.number,
        cycle=order.cycle,
        part=Part.LEAD if department == order.lead else Part.CO_HANDLER,
        category=order.category,
        kind=order.kind,
        urgency=order.urgency,
        community=district or order.community,
        grid=district or order.grid,
        place_unconfirmed=order.place_unconfirmed or UNSET,
        offered_at=order.offered_at,
        due_at=get_due_time(order, department),
        provisional=party is not None and party.term.provisional,
        designated=order.designated,
        again=order.again,
        state=order.state.value,
        city_due_at=order.city_due_at or UNSET,
        written=order.written or UNSET,
    )
    return ToDepartment(department, message)


def build_change_messages(order: WorkOrder, change: Change, *departments: str) -> tuple[ToDepartment, ...]:
    """Return a change notice for each of `departments`, with that department's due time."""
    return tuple(
        ToDepartment(
            department,
            OrderChanged(
                order_id=order.id,
                case_id=order.case_id,
                number=order.number,
                change=change,
                state=order.state.value,
                due_at=get_due_time(order, department),
                review_on=order.review_on,
                written=order.written or UNSET,
            ),
        )
        for department in departments
    )


def get_due_time(order: WorkOrder, department: str) -> datetime | None:
    """Return a department's due time; None if the order is suspended or its part is not open."""
    party = order.party(department)
    return party.term.due_at if party and party.is_open and order.is_running else None


def is_open_to(order: WorkOrder, department: str) -> bool:
    """Return whether a department still has work to do on an order, even if the order is suspended."""
    party = order.party(department)
    return party is not None and party.is_open and order.state in OPEN_ORDER_STATES
