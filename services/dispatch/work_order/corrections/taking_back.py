"""Takes orders back in the centre's name, and passes those of property companies to their bureau."""

from chassis.data.unit_of_work import UnitOfWork
from contracts.states import OPEN_ORDER_STATES
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import offering, requests
from services.dispatch.work_order.callers import CENTRE
from services.dispatch.work_order.lifecycle import State, Step
from services.dispatch.work_order.persistence import StepInfo, save_outcome, save_redirect
from services.dispatch.work_order.repository import Cases
from services.dispatch.work_order.work_order import WorkOrder

# Texts, so that the software of departments shows them as it shows a dispatcher's reason.
LATE = "承办单位超期未办结，自动转主管部门。 Not done in time; passed to the supervising bureau."
RETURNED = "承办单位已退回，自动转主管部门。 Returned; passed to the supervising bureau."
_FOR_THE_BUREAU = "此事改由主管部门办理。 The supervising bureau takes this over."
_FOR_THE_CENTRE = "此事由区指导中心另行安排。 The guidance centre will decide who handles this."


def resume_if_suspended(order: WorkOrder, uow: UnitOfWork) -> WorkOrder:
    """Resume an order if it is suspended, and return it."""
    if order.state is not State.SUSPENDED:
        return order
    outcome = requests.resume(order, by=CENTRE, clock=get_clock(uow))
    save_outcome(outcome, uow, StepInfo(Step.RESUME, CENTRE))
    return outcome.order


def recall_if_open(order: WorkOrder, reason: str, uow: UnitOfWork) -> WorkOrder:
    """Recall an order unless it has ended, and return it."""
    if order.state not in OPEN_ORDER_STATES:
        return order
    outcome = offering.recall(resume_if_suspended(order, uow), reason=reason, by=CENTRE, now=uow.now)
    save_outcome(outcome, uow, StepInfo(Step.RECALL, CENTRE))
    return outcome.order


def pass_to_supervisor(order: WorkOrder, reason: str, uow: UnitOfWork) -> WorkOrder:
    """转主管部门: redirect an order to its lead's supervisor, if there is one. Return the old order.

    The supervisor gets the full time limit. A deadline that the lead has missed stays on the lead's record.
    """
    supervisor = uow.store(Departments).find_supervisor(order.lead)
    if supervisor is None or (record := uow.store(Cases).get(order.case_id)) is None:
        return order
    ended = recall_if_open(order, reason, uow)
    redirected = offering.redirect(
        ended, record, to=supervisor, reason=reason, is_known=True, by=CENTRE, clock=get_clock(uow)
    )
    save_redirect(redirected, uow, StepInfo(Step.REDIRECT, CENTRE))
    return redirected.old


def pass_on_if_sensitive(order: WorkOrder, uow: UnitOfWork) -> None:
    """Take an open order from a local body if its case is now confidential or a danger.

    A property company's order goes to its supervising bureau. A street's goes to the centre if it is
    confidential; a street goes on with a danger.
    """
    if order.state not in OPEN_ORDER_STATES or not (order.danger or order.restriction.confidential):
        return
    if uow.store(Departments).is_street(order.lead) and not order.danger:
        recall_if_open(order, _FOR_THE_CENTRE, uow)
    pass_to_supervisor(order, _FOR_THE_BUREAU, uow)
