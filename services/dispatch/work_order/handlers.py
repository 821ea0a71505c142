"""Handlers of intake's events: load an order, call a pure function that decides, save the outcome."""

from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import local_day
from chassis.processing.events import EventRoute, on
from contracts.intake.events import (
    AcceptedCaseEvent,
    CaseClassified,
    CaseDangerConfirmed,
    CaseDangerDismissed,
    CaseMerged,
    CaseMoved,
    CasePlaceCorrected,
    CaseReopened,
    CaseReworked,
)
from contracts.vocabulary import DeadlineReason
from services.dispatch.deadline.clock import clock_of
from services.dispatch.responsibility.matrix import limit_on, responsible_on
from services.dispatch.responsibility.repository import Responsibilities
from services.dispatch.work_order import offering
from services.dispatch.work_order.callers import INTAKE
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.offering import Handlers, Terms
from services.dispatch.work_order.persistence import Move, keep, note_late, settle
from services.dispatch.work_order.repository import Cases, EventCounts, Orders
from services.dispatch.work_order.work_order import CaseMemory, order_id_of


def case_classified(event: CaseClassified, uow: UnitOfWork) -> None:
    """派遣: the first order goes to the lead that the event names."""
    handlers = Handlers(event.lead, event.co_handlers, event.designated)
    terms = Terms(_limit(event, uow), DeadlineReason.INITIAL)
    _begin(event, uow, step=Step.CASE_CLASSIFIED, handlers=handlers, terms=terms)


def case_reworked(event: CaseReworked, uow: UnitOfWork) -> None:
    """返工: a new order for the same departments, with half the limit."""
    last = uow.store(Cases).get(event.case_id)
    stays = last is not None and last.lead == event.lead
    handlers = _again(last) if last is not None and stays else Handlers(event.lead)
    terms = Terms(_limit(event, uow), DeadlineReason.REWORK)
    _begin(event, uow, step=Step.CASE_REWORKED, handlers=handlers, terms=terms)


def case_reopened(event: CaseReopened, uow: UnitOfWork) -> None:
    """重新办理: the order of a new cycle; the co-handlers stay the same if the lead does."""
    terms = Terms(_limit(event, uow), DeadlineReason.REOPENING, event.due_on)
    detail = {"cause": event.cause.value}
    if event.due_on is not None:
        detail["due_on"] = event.due_on.isoformat()
    handlers = _next_handlers(event, uow)
    _begin(event, uow, step=Step.CASE_REOPENED, handlers=handlers, terms=terms, detail=detail)


def case_merged(event: CaseMerged, uow: UnitOfWork) -> None:
    """并案: the order of the case is recalled, and the case gets no other."""
    memory = uow.store(Cases).get(event.case_id)
    if memory is None:
        # The case was merged before it was classified.
        return
    uow.store(Cases).put(memory.case_id, msgspec.structs.replace(memory, merged=True))
    order = uow.store(Orders).get(memory.order_id)
    if order is None:
        return
    move = Move(Step.CASE_MERGED, INTAKE, Trigger.FACT)
    decided = offering.case_merged(order, now=uow.now)
    if decided is None:
        keep(offering.mark_followed(order), uow)
        note_late(order, uow, move)
    else:
        settle(decided, uow, move)


def case_moved(event: CasePlaceCorrected | CaseMoved, uow: UnitOfWork) -> None:
    """更正地点, or a reorganisation: whoever works at the new place sees the order from now on."""
    memory = uow.store(Cases).get(event.case_id)
    if memory is None or event.from_grid is None:
        return
    place = {"community": event.community, "grid": event.grid}
    uow.store(Cases).put(memory.case_id, msgspec.structs.replace(memory, **place))
    order = uow.store(Orders).get(memory.order_id)
    if order is not None:
        keep(msgspec.structs.replace(order, **place, version=order.version + 1), uow)


def danger_answered(event: CaseDangerConfirmed | CaseDangerDismissed, uow: UnitOfWork) -> None:
    """确认危险 or 排除危险: the order stands first in its department's list, or does so no longer."""
    memory = uow.store(Cases).get(event.case_id)
    order = None if memory is None else uow.store(Orders).get(memory.order_id)
    if order is not None and order.danger is not event.danger:
        keep(msgspec.structs.replace(order, danger=event.danger, version=order.version + 1), uow)


def _begin(
    event: AcceptedCaseEvent,
    uow: UnitOfWork,
    *,
    step: Step,
    handlers: Handlers,
    terms: Terms,
    detail: dict[str, str] | None = None,
) -> None:
    move = Move(step, INTAKE, Trigger.FACT)
    known = uow.store(Orders).get(order_id_of(event.case_id, event.cycle))
    decided = offering.offer(event, step, known, handlers=handlers, terms=terms, clock=clock_of(uow))
    if decided is None:
        note_late(known, uow, move)
        return
    settle(decided, uow, move, detail=detail)
    cases = uow.store(Cases)
    memory = offering.remember(decided.order, terms, cases.get(event.case_id), event)
    cases.put(memory.case_id, memory)


def _next_handlers(event: CaseReopened, uow: UnitOfWork) -> Handlers:
    """Return who handles the new cycle: the lead of the event, else the last departments, else the matrix's.

    A lead that the joint conference names is designated by it.
    """
    last = uow.store(Cases).get(event.case_id)
    if last is not None and event.lead in (None, last.lead):
        return _again(last)._replace(designated=last.designated or event.lead is not None)
    if event.lead is not None:
        return Handlers(event.lead, designated=True)
    matrix = uow.store(Responsibilities).get(event.category)
    return Handlers(responsible_on(matrix, local_day(event.at)))


def _again(last: CaseMemory) -> Handlers:
    return Handlers(last.lead, last.co_handlers, last.designated)


def _limit(event: AcceptedCaseEvent, uow: UnitOfWork) -> str:
    """Return the case's original limit: the one that its category had when it was classified."""
    last = uow.store(Cases).get(event.case_id)
    if last is not None:
        return last.limit
    matrix = uow.store(Responsibilities).get(event.category)
    return limit_on(matrix, local_day(event.at), event.urgency)


def _order_of_case(event: AcceptedCaseEvent) -> UUID:
    return order_id_of(event.case_id, event.cycle)


_LOADS = (
    (Orders, _order_of_case),
    # Also those of new orders, which `Orders` cannot load. Always after the orders, to avoid deadlocks.
    (EventCounts, lambda event: event.case_id),
    (Cases, lambda event: event.case_id),
    (Responsibilities, lambda event: event.category),
)
EVENTS: tuple[EventRoute, ...] = (
    on(CaseClassified, case_classified, loads=_LOADS),
    on(CaseReworked, case_reworked, loads=_LOADS),
    on(CaseReopened, case_reopened, loads=_LOADS),
    on(CaseMerged, case_merged, loads=((Cases, lambda event: event.case_id),)),
    on(CaseDangerConfirmed, danger_answered, loads=((Cases, lambda event: event.case_id),)),
    on(CaseDangerDismissed, danger_answered, loads=((Cases, lambda event: event.case_id),)),
    on(CaseMoved, case_moved, loads=((Cases, lambda event: event.case_id),)),
    on(CasePlaceCorrected, case_moved, loads=((Cases, lambda event: event.case_id),)),
)
