"""Handlers for intake's events: each loads an order, calls a pure step, and saves the outcome."""

from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from chassis.processing.events import EventRoute, on
from contracts.intake.events import (
    AcceptedCaseEvent,
    CaseCategoryCorrected,
    CaseClassified,
    CaseConfidentialityChanged,
    CaseDangerConfirmed,
    CaseDangerDismissed,
    CaseDangerStated,
    CaseHandlingChanged,
    CaseMerged,
    CaseMoved,
    CasePlaceCorrected,
    CaseProceeded,
    CaseReopened,
    CaseReworked,
    CaseTextAdded,
)
from contracts.states import OPEN_ORDER_STATES
from contracts.vocabulary import DeadlineReason
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.matrix import Matrix, find_limit, find_responsible, keep_meaning
from services.dispatch.responsibility.repository import Responsibilities
from services.dispatch.work_order import offering, proceedings
from services.dispatch.work_order.callers import INTAKE
from services.dispatch.work_order.corrections import handlers as corrections
from services.dispatch.work_order.corrections.taking_back import pass_on_if_sensitive
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.offering import Handlers, Terms
from services.dispatch.work_order.persistence import StepInfo, record_late_fact, save_order, save_outcome
from services.dispatch.work_order.repository import Cases, EventCounts, Orders, StaffUnits
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder, get_working_unit, order_id_of


def offer_first_order(event: CaseClassified, uow: UnitOfWork) -> None:
    """派遣: offer a case's first order to the lead named in the event."""
    record = uow.store(Cases).get(event.case_id)
    if record is not None and record.merged:
        corrections.offer_restored_case(event, record, uow)
        return
    handlers = Handlers(event.lead, event.co_handlers, event.designated)
    terms = Terms(_find_original_limit(event, uow), DeadlineReason.INITIAL, event.due_on)
    _start_cycle(event, uow, step=Step.CASE_CLASSIFIED, handlers=handlers, terms=terms)


def offer_rework(event: CaseReworked, uow: UnitOfWork) -> None:
    """返工: offer a new order to the same departments, with half the time limit.

    In a procedure without rework, such as after a broken agreement, the order is a reopening instead.
    """
    last = uow.store(Cases).get(event.case_id)
    stays = last is not None and last.lead == event.lead
    handlers = _get_previous_handlers(last) if last is not None and stays else Handlers(event.lead)
    if event.restriction.rules.reworks:
        step, reason = Step.CASE_REWORKED, DeadlineReason.REWORK
    else:
        step, reason = Step.CASE_REOPENED, DeadlineReason.REOPENING
    terms = Terms(_find_original_limit(event, uow), reason)
    _start_cycle(event, uow, step=step, handlers=handlers, terms=terms)


def offer_reopened_case(event: CaseReopened, uow: UnitOfWork) -> None:
    """重新办理: offer the order for a new cycle; the co-handlers are kept if the lead is unchanged.

    An incident that resumes has the limit of a rework, as after a failed check.
    """
    reason = DeadlineReason.REWORK if event.resumes_incident else DeadlineReason.REOPENING
    terms = Terms(_find_original_limit(event, uow), reason, event.due_on)
    detail = {"cause": event.cause.value}
    if event.due_on is not None:
        detail["due_on"] = event.due_on.isoformat()
    handlers = _choose_next_handlers(event, uow)
    _start_cycle(event, uow, step=Step.CASE_REOPENED, handlers=handlers, terms=terms, detail=detail)


def recall_merged_case(event: CaseMerged, uow: UnitOfWork) -> None:
    """并案: recall the order of a merged case, and block further orders for it."""
    record = uow.store(Cases).get(event.case_id)
    if record is None:
        # The case was merged before it was classified.
        return
    uow.store(Cases).put(record.case_id, msgspec.structs.replace(record, merged=True))
    order = uow.store(Orders).get(record.order_id)
    if order is None:
        return
    move = StepInfo(Step.CASE_MERGED, INTAKE, Trigger.FACT)
    outcome = offering.recall_for_merge(
        order, now=uow.now, incident_id=event.incident_id or None, incident_lead=event.incident_lead or None
    )
    if outcome is None:
        save_order(offering.mark_followed(order), uow)
        record_late_fact(order, uow, move)
    else:
        save_outcome(outcome, uow, move)


def move_order(event: CasePlaceCorrected | CaseMoved, uow: UnitOfWork) -> None:
    """Move the order to its case's new grid. An assignee of the former community does not go with it."""
    record = uow.store(Cases).get(event.case_id)
    if record is None:
        return
    place = {"community": event.community, "grid": event.grid}
    uow.store(Cases).put(record.case_id, msgspec.structs.replace(record, **place))
    order = uow.store(Orders).get(record.order_id)
    is_unconfirmed = event.place_unconfirmed is True
    if order is not None and (event.from_grid is not None or order.place_unconfirmed != is_unconfirmed):
        moved = msgspec.structs.replace(
            order, **place, place_unconfirmed=is_unconfirmed, version=order.version + 1
        )
        save_order(_unassign_former_staff(moved, uow) if order.state in OPEN_ORDER_STATES else moved, uow)


def _start_cycle(
    event: AcceptedCaseEvent,
    uow: UnitOfWork,
    *,
    step: Step,
    handlers: Handlers,
    terms: Terms,
    detail: dict[str, str] | None = None,
) -> None:
    """Offer and save the order for a case's new cycle; record a late fact if the order exists."""
    move = StepInfo(step, INTAKE, Trigger.FACT)
    existing = uow.store(Orders).get(order_id_of(event.case_id, event.cycle))
    outcome = offering.offer(event, step, existing, handlers=handlers, terms=terms, clock=get_clock(uow))
    if outcome is None:
        record_late_fact(existing, uow, move)
        return
    cases = uow.store(Cases)
    last = cases.get(event.case_id)
    # Without a lock, which could deadlock after that of the event counts.
    previous = None if last is None else uow.store(Orders).peek(last.order_id)
    if previous is not None:
        outcome = offering.keep_assignments(outcome, _unassign_former_staff(previous, uow))
    save_outcome(outcome, uow, move, detail=detail)
    record = offering.build_case_record(outcome.order, terms, last, event)
    cases.put(record.case_id, record)
    if previous is not None:
        pass_on_if_sensitive(outcome.order, uow)


def _unassign_former_staff(order: WorkOrder, uow: UnitOfWork) -> WorkOrder:
    """Return an order without the assignees who no longer work for their department."""
    staff = uow.store(StaffUnits)
    parties = tuple(
        msgspec.structs.replace(each, assignee=None)
        if staff.has_left(each.assignee, get_working_unit(order, each.department))
        else each
        for each in order.parties
    )
    return msgspec.structs.replace(order, parties=parties)


def _choose_next_handlers(event: CaseReopened, uow: UnitOfWork) -> Handlers:
    """Choose the departments for a new cycle.

    The lead named in the event comes first, then the departments of the previous cycle, then the department
    in the responsibility matrix. A lead named by the joint conference counts as designated.
    """
    last = uow.store(Cases).get(event.case_id)
    if last is not None and event.lead in (None, last.lead):
        return _get_previous_handlers(last)._replace(designated=last.designated or event.lead is not None)
    if event.lead is not None:
        return Handlers(event.lead, designated=True)
    return Handlers(find_responsible(_find_matrix(event, uow), to_local_day(event.at)))


def _get_previous_handlers(last: CaseRecord) -> Handlers:
    return Handlers(last.lead, last.co_handlers, last.designated)


def _find_original_limit(event: AcceptedCaseEvent, uow: UnitOfWork) -> str:
    """Return the time limit that the case's category had when the case was classified."""
    last = uow.store(Cases).get(event.case_id)
    if last is not None:
        return last.limit
    matrix = _find_matrix(event, uow)
    return find_limit(matrix, to_local_day(event.at), event.urgency, rescue=event.rescue is True)


def _find_matrix(event: AcceptedCaseEvent, uow: UnitOfWork) -> Matrix | None:
    """Return the assignments of the case's category, unless its code means something else by now."""
    return keep_meaning(uow.store(Responsibilities).get(event.category), event.meaning or 1)


def _derive_first_order_id(event: AcceptedCaseEvent) -> UUID:
    """Return the id of the first order in the event's cycle."""
    return order_id_of(event.case_id, event.cycle)


_LOADS = (
    (Orders, _derive_first_order_id),
    # Also those of new orders, which `Orders` cannot load. Always after the orders, to avoid deadlocks.
    (EventCounts, lambda event: event.case_id),
    (Cases, lambda event: event.case_id),
    (Responsibilities, lambda event: event.category),
)
# An event has one route, so those of merged and cancelled cases are in `steering.supervision_handlers`.
EVENTS: tuple[EventRoute, ...] = (
    on(CaseClassified, offer_first_order, loads=_LOADS),
    on(CaseReworked, offer_rework, loads=_LOADS),
    on(CaseReopened, offer_reopened_case, loads=_LOADS),
    on(CaseCategoryCorrected, corrections.correct_category, loads=_LOADS),
    on(CaseHandlingChanged, corrections.change_handling, loads=((Cases, lambda event: event.case_id),)),
    on(CaseDangerConfirmed, corrections.confirm_danger, loads=((Cases, lambda event: event.case_id),)),
    on(CaseDangerDismissed, corrections.dismiss_danger, loads=((Cases, lambda event: event.case_id),)),
    on(CaseDangerStated, corrections.mark_danger_certain, loads=((Cases, lambda event: event.case_id),)),
    on(CaseTextAdded, corrections.mark_danger_certain, loads=((Cases, lambda event: event.case_id),)),
    on(
        CaseConfidentialityChanged,
        corrections.copy_restriction,
        loads=((Cases, lambda event: event.case_id),),
    ),
    on(CaseProceeded, proceedings.sign_for_mediation),
    on(CaseMoved, move_order, loads=((Cases, lambda event: event.case_id),)),
    on(CasePlaceCorrected, move_order, loads=((Cases, lambda event: event.case_id),)),
)
