"""更正类别: a running order gets the corrected category of its case, with that category's limit. Pure."""

from datetime import datetime
from functools import partial
from operator import attrgetter

import msgspec

from chassis import working_time
from chassis.lifecycle import Trigger
from chassis.working_time import Due, Limit
from contracts.department import Change
from contracts.dispatch.events import WorkOrderCorrected
from contracts.intake.events import AcceptedCaseEvent
from contracts.vocabulary import DeadlineReason
from services.dispatch.deadline.deadline import Clock, sign_by
from services.dispatch.work_order.callers import INTAKE
from services.dispatch.work_order.decision import (
    StepOutcome,
    apply_row,
    build_change_messages,
    build_events,
    build_guard_input,
    renew_deadlines,
)
from services.dispatch.work_order.lifecycle import State, Step, transition
from services.dispatch.work_order.party import Party
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder


def with_category(order: WorkOrder, case: AcceptedCaseEvent, limit: str) -> WorkOrder:
    """Return an order with the case's category, kind, urgency, danger flags and restriction, and `limit`.

    The due times are unchanged.
    """
    return msgspec.structs.replace(
        order,
        category=case.category,
        kind=case.kind,
        urgency=case.urgency,
        limit=limit,
        danger=case.danger,
        possible=case.possible is True,
        restriction=case.restriction,
        procedure=case.restriction.procedure,
        written=case.written is True,
    )


def correct(order: WorkOrder, record: CaseRecord, case: AcceptedCaseEvent, clock: Clock) -> StepOutcome:
    """Give a running order the category of `case` and the limit of `record`.

    A due time is not changed if it has already passed, or if a meeting has set it.
    """
    facts = build_guard_input(order, by=INTAKE, now=clock.now)
    row = transition(order.state, Step.CASE_CORRECTED, facts, kind=Trigger.FACT)
    assert row is not None, "only a running order is corrected"
    changed = with_category(order, case, record.limit)
    whole = Limit.parse(record.limit)
    limit = whole.halve() if record.reason is DeadlineReason.REWORK else whole
    moves = record.due_on is None and record.limit != order.limit
    parties, deadlines = renew_deadlines(
        changed,
        clock,
        reason=DeadlineReason.CORRECTION,
        whose=lambda party: moves and party.is_open and clock.now <= party.term.due_at,
        due_of=partial(_correct_due_time, limit=limit, offered_at=order.offered_at, clock=clock),
    )
    corrected = apply_row(changed, row, parties=parties, again_at=_sign_by(changed, clock))
    term = parties[0].term
    return StepOutcome(
        corrected,
        build_events(
            WorkOrderCorrected, corrected, at=clock.now, due_at=term.due_at, provisional=term.provisional
        ),
        deadlines,
        build_change_messages(
            corrected, Change.CORRECTED, *(each.department for each in parties if each.is_open)
        ),
        detail={"category": case.category, "from_category": order.category},
    )


def change_handling(order: WorkOrder, *, written: bool, now: datetime) -> StepOutcome | None:
    """更改办理方式: tell an order's departments whether to answer in writing; None if the order has ended."""
    facts = build_guard_input(order, by=INTAKE, now=now)
    row = transition(order.state, Step.HANDLING_CHANGED, facts, kind=Trigger.FACT)
    if row is None:
        return None
    changed = apply_row(order, row, written=written)
    at_work = (each.department for each in changed.parties if each.is_open)
    return StepOutcome(changed, messages=build_change_messages(changed, Change.CORRECTED, *at_work))


def _correct_due_time(party: Party, *, limit: Limit, offered_at: datetime, clock: Clock) -> Due:
    """Return the new due time: a longer limit counts from the offer, a shorter one from now.

    In this way a correction gives no more time than the right category would have given, and does not make
    any department late.
    """
    as_it_is = Due(party.term.due_at, party.term.provisional, clock.calendar.version)
    from_offer, from_now = (
        working_time.compute_due(at, limit, clock.calendar) for at in (offered_at, clock.now)
    )
    return max(from_offer, min(as_it_is, from_now, key=attrgetter("at")), key=attrgetter("at"))


def _sign_by(order: WorkOrder, clock: Clock) -> datetime | None:
    """Return when an unsigned order is offered again; the time moves forward if the order is now urgent."""
    if order.state is not State.OFFERED or order.again_at is None:
        return order.again_at
    return min(order.again_at, sign_by(order.urgency, clock))
