"""Handlers for a corrected, withdrawn or restored case: they take the steps that a dispatcher would."""

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import local_day
from contracts.intake.events import (
    CaseCancelled,
    CaseCategoryCorrected,
    CaseClassified,
    CaseDangerConfirmed,
    CaseDangerDismissed,
    CaseDangerStated,
    CaseEvent,
    CaseTextAdded,
)
from contracts.procedures import UNRESTRICTED
from services.dispatch.deadline.clock import clock_of
from services.dispatch.responsibility.matrix import fits_a_rescue, limit_on
from services.dispatch.responsibility.repository import Responsibilities
from services.dispatch.work_order import offering
from services.dispatch.work_order.callers import CENTRE, INTAKE
from services.dispatch.work_order.corrections import limits
from services.dispatch.work_order.corrections.taking_back import (
    pass_on_if_delicate,
    recall_if_open,
    resume_if_suspended,
)
from services.dispatch.work_order.lifecycle import State, Step
from services.dispatch.work_order.persistence import StepInfo, save_order, save_outcome, save_redirect
from services.dispatch.work_order.repository import Cases, Orders
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder

# Texts, so that the software of departments shows them as it shows a dispatcher's reason.
REASSIGNED = (
    "区指导中心已更正类别或承办部门。 The guidance centre has corrected the category or the departments."
)
WITHDRAWN = "上报人已撤回。 The reporter has withdrawn the report."
INCIDENT_CALLED_OFF = (
    "此事件已撤销，已有的上报将分别办理。 This incident was called off. Its reports are handled one by one."
)
CALLED_OFF = "险情已排除，无需救援。 No life is in danger; the rescue is called off."

Assignment = CaseClassified | CaseCategoryCorrected


def category_corrected(event: CaseCategoryCorrected, uow: UnitOfWork) -> None:
    """更正类别: correct the order or replace it; once it is completed, only a later cycle is affected."""
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    if record is None or order is None:
        return
    record = _save_category(record, event, uow)
    if order.state is State.COMPLETED:
        restrict(event, uow)
        return
    order = resume_if_suspended(order, uow)
    if order.is_running and order.lead == event.lead:
        outcome = limits.correct(order, record, event, clock_of(uow))
        save_outcome(outcome, uow, StepInfo(Step.CASE_CORRECTED, INTAKE, Trigger.FACT))
        order = outcome.order
        if set(order.co_handlers) == set(event.co_handlers):
            return
    _offer_anew(recall_if_open(order, REASSIGNED, uow), record, event, uow)


def case_withdrawn(event: CaseCancelled, uow: UnitOfWork) -> None:
    """撤回: recall the order of a withdrawn case, even if a signature has crossed the withdrawal."""
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    if record is None or order is None:
        return
    uow.store(Cases).put(record.case_id, msgspec.structs.replace(record, merged=True))
    reason = WITHDRAWN if event.incident_id is msgspec.UNSET else INCIDENT_CALLED_OFF
    save_order(offering.mark_followed(recall_if_open(order, reason, uow)), uow)


def danger_confirmed(event: CaseDangerConfirmed, uow: UnitOfWork) -> None:
    """确认危险: flag the order; if it is the rescue, see that it runs and has a rescue's time limit."""
    order = _flag_danger(event, uow)
    if order is None:
        return
    was_called_off = order.state is State.RECALLED and order.ending and order.ending.text == CALLED_OFF
    is_slow = order.state is State.SUSPENDED or (order.is_running and not fits_a_rescue(order.limit))
    if event.rescue and event.lead is not None and (was_called_off or is_slow):
        same = msgspec.to_builtins(event) | {"lead": order.lead, "co_handlers": order.co_handlers}
        category_corrected(msgspec.convert(same, CaseCategoryCorrected), uow)
    pass_on_if_delicate(uow.store(Orders).get(order.id) or order, uow)


def danger_dismissed(event: CaseDangerDismissed, uow: UnitOfWork) -> None:
    """排除危险: clear the order's flag, and recall the order if it was only a rescue."""
    order = _flag_danger(event, uow)
    if order is not None and event.called_off:
        recall_if_open(order, CALLED_OFF, uow)


def reporter_spoke(event: CaseDangerStated | CaseTextAdded, uow: UnitOfWork) -> None:
    """Note that the reporter has made an order's possible danger certain; a new one awaits confirmation."""
    if not event.danger or event.possible:
        return
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    if order is not None and order.possible:
        _flag_danger(event, uow)


def restrict(event: CaseEvent, uow: UnitOfWork) -> None:
    """Give the case's latest order, by which all its orders are shown, the event's restriction."""
    record = uow.store(Cases).get(event.case_id)
    if record is not None and (order := uow.store(Orders).get(record.order_id)) is not None:
        order = msgspec.structs.replace(order, restriction=event.restriction or UNRESTRICTED)
        save_order(order, uow)
        pass_on_if_delicate(order, uow)


def classified_again(event: CaseClassified, record: CaseRecord, uow: UnitOfWork) -> None:
    """派遣: offer a new order for a case that was merged or withdrawn, and has been restored."""
    order = uow.store(Orders).get(record.order_id)
    assert order is not None, "a record names its order"
    _offer_anew(order, _save_category(msgspec.structs.replace(record, merged=False), event, uow), event, uow)


def _flag_danger(event: CaseEvent, uow: UnitOfWork) -> WorkOrder | None:
    """Return the case's order with the event's danger flag, which puts it first in its department's list."""
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    possible = event.possible is True
    if order is not None and (order.danger, order.possible) != (event.danger, possible):
        order = msgspec.structs.replace(
            order, danger=event.danger, possible=possible, version=order.version + 1
        )
        save_order(order, uow)
    return order


def _save_category(record: CaseRecord, event: Assignment, uow: UnitOfWork) -> CaseRecord:
    """Save a record with the event's category and, if that is another, the limit that it has today."""
    is_rescue = event.rescue is True
    if record.category != event.category or (is_rescue and not fits_a_rescue(record.limit)):
        limit = limit_on(
            uow.store(Responsibilities).get(event.category),
            local_day(event.at),
            event.urgency,
            rescue=is_rescue,
        )
        record = msgspec.structs.replace(record, category=event.category, limit=limit)
    uow.store(Cases).put(record.case_id, record)
    return record


def _offer_anew(ended: WorkOrder, record: CaseRecord, event: Assignment, uow: UnitOfWork) -> None:
    """Redirect an ended order to the event's departments, with the event's category."""
    # A completion that crossed the merge or the withdrawal did not count for the case.
    model = msgspec.structs.replace(limits.with_category(ended, event, record.limit), state=State.RECALLED)
    redirected = offering.redirect(
        model,
        record,
        to=event.lead,
        co_handlers=event.co_handlers,
        # The department has had no order while the case was set aside, or had another limit.
        starts_afresh=isinstance(event, CaseClassified) or ended.limit != record.limit,
        is_known=True,
        by=CENTRE,
        clock=clock_of(uow),
    )
    save_redirect(
        redirected._replace(old=offering.mark_followed(ended)), uow, StepInfo(Step.REDIRECT, CENTRE)
    )
