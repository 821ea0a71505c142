"""Handlers for a corrected, withdrawn or restored case: they take the steps that a dispatcher would."""

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from contracts.intake.events import (
    CaseCancelled,
    CaseCategoryCorrected,
    CaseClassified,
    CaseDangerConfirmed,
    CaseDangerDismissed,
    CaseDangerStated,
    CaseEvent,
    CaseHandlingChanged,
    CaseTextAdded,
)
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.matrix import find_limit, fits_a_rescue, keep_meaning
from services.dispatch.responsibility.repository import Responsibilities
from services.dispatch.work_order import offering
from services.dispatch.work_order.callers import CENTRE, INTAKE
from services.dispatch.work_order.corrections import limits
from services.dispatch.work_order.corrections.taking_back import (
    pass_on_if_sensitive,
    recall_if_open,
    resume_if_suspended,
)
from services.dispatch.work_order.lifecycle import State, Step
from services.dispatch.work_order.persistence import (
    StepInfo,
    find_latest_order,
    save_order,
    save_outcome,
    save_redirect,
)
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


def correct_category(event: CaseCategoryCorrected, uow: UnitOfWork) -> None:
    """更正类别: apply a corrected category to the case's order.

    The order is recalled and replaced if its departments change, and is otherwise corrected in place. If the
    order is already completed, the new category affects only later cycles.
    """
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    if record is None or order is None:
        return
    record = _save_category(record, event, uow)
    if order.state is State.COMPLETED:
        copy_restriction(event, uow)
        return
    order = resume_if_suspended(order, uow)
    if order.is_running and order.lead == event.lead:
        outcome = limits.correct(order, record, event, get_clock(uow))
        save_outcome(outcome, uow, StepInfo(Step.CASE_CORRECTED, INTAKE, Trigger.FACT))
        order = outcome.order
        if set(order.co_handlers) == set(event.co_handlers):
            return
    _offer_anew(recall_if_open(order, REASSIGNED, uow), record, event, uow)


def change_handling(event: CaseHandlingChanged, uow: UnitOfWork) -> None:
    """更改办理方式: record on a case's latest order whether it is to be answered in writing.

    An order that has ended takes no step, but is updated too, because an order that replaces it copies
    `written`.
    """
    order = find_latest_order(event.case_id, uow)
    if order is None:
        return
    written = event.written is True
    if outcome := limits.change_handling(order, written=written, now=uow.now):
        save_outcome(outcome, uow, StepInfo(Step.HANDLING_CHANGED, INTAKE, Trigger.FACT))
    else:
        save_order(msgspec.structs.replace(order, written=written), uow)


def recall_withdrawn_case(event: CaseCancelled, uow: UnitOfWork) -> None:
    """撤回: recall the order of a withdrawn case.

    This also applies if a department signed for the order while the withdrawal was on its way.
    """
    record = uow.store(Cases).get(event.case_id)
    order = None if record is None else uow.store(Orders).get(record.order_id)
    if record is None or order is None:
        return
    uow.store(Cases).put(record.case_id, msgspec.structs.replace(record, merged=True))
    reason = WITHDRAWN if event.incident_id is msgspec.UNSET else INCIDENT_CALLED_OFF
    save_order(offering.mark_followed(recall_if_open(order, reason, uow)), uow)


def confirm_danger(event: CaseDangerConfirmed, uow: UnitOfWork) -> None:
    """确认危险: mark a case's order as a danger.

    If the order is the one that sends the rescuer, it is also resumed or offered again, and gets a rescue's
    time limit.
    """
    order = _flag_danger(event, uow)
    if order is None:
        return
    was_called_off = order.state is State.RECALLED and order.ending and order.ending.text == CALLED_OFF
    is_slow = order.state is State.SUSPENDED or (order.is_running and not fits_a_rescue(order.limit))
    if event.rescue and event.lead is not None and (was_called_off or is_slow):
        same = msgspec.to_builtins(event) | {"lead": order.lead, "co_handlers": order.co_handlers}
        correct_category(msgspec.convert(same, CaseCategoryCorrected), uow)
    pass_on_if_sensitive(uow.store(Orders).get(order.id) or order, uow)


def dismiss_danger(event: CaseDangerDismissed, uow: UnitOfWork) -> None:
    """排除危险: clear the order's flag, and recall the order if it was only a rescue."""
    order = _flag_danger(event, uow)
    if order is not None and event.called_off:
        recall_if_open(order, CALLED_OFF, uow)


def mark_danger_certain(event: CaseDangerStated | CaseTextAdded, uow: UnitOfWork) -> None:
    """Mark an order's possible danger as certain, after its reporter has said so.

    An order that had no danger is left alone until a dispatcher confirms one.
    """
    if not event.danger or event.possible:
        return
    order = find_latest_order(event.case_id, uow)
    if order is not None and order.possible:
        _flag_danger(event, uow)


def copy_restriction(event: CaseEvent, uow: UnitOfWork) -> None:
    """Copy an event's access restriction to the case's latest order.

    The restriction on the latest order decides who may see any order of the case.
    """
    if (order := find_latest_order(event.case_id, uow)) is not None:
        order = msgspec.structs.replace(order, restriction=event.restriction)
        save_order(order, uow)
        pass_on_if_sensitive(order, uow)


def offer_restored_case(event: CaseClassified, record: CaseRecord, uow: UnitOfWork) -> None:
    """派遣: offer a new order for a case that was merged or withdrawn, and has been restored."""
    order = uow.store(Orders).get(record.order_id)
    assert order is not None, "a record names its order"
    _offer_anew(order, _save_category(msgspec.structs.replace(record, merged=False), event, uow), event, uow)


def _flag_danger(event: CaseEvent, uow: UnitOfWork) -> WorkOrder | None:
    """Copy an event's danger flags to the case's order, and return the order."""
    order = find_latest_order(event.case_id, uow)
    possible = event.possible is True
    if order is not None and (order.danger, order.possible) != (event.danger, possible):
        order = msgspec.structs.replace(
            order,
            danger=event.danger,
            possible=possible,
            written=event.written is True,
            version=order.version + 1,
        )
        save_order(order, uow)
    return order


def _save_category(record: CaseRecord, event: Assignment, uow: UnitOfWork) -> CaseRecord:
    """Save a case's record with the event's category, and return the record.

    The time limit is looked up again if the category has changed, or if the case is a rescue and its limit is
    too long for one.
    """
    is_rescue = event.rescue is True
    meaning = event.meaning or 1
    is_another = (record.category, record.meaning) != (event.category, meaning)
    if is_another or (is_rescue and not fits_a_rescue(record.limit)):
        limit = find_limit(
            keep_meaning(uow.store(Responsibilities).get(event.category), meaning),
            to_local_day(event.at),
            event.urgency,
            rescue=is_rescue,
        )
        record = msgspec.structs.replace(record, category=event.category, meaning=meaning, limit=limit)
    record = msgspec.structs.replace(record, is_complaint=event.restriction.is_complaint)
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
        clock=get_clock(uow),
    )
    save_redirect(
        redirected._replace(old=offering.mark_followed(ended)), uow, StepInfo(Step.REDIRECT, CENTRE)
    )
