"""Copies the deadline of the city's 12345 platform to a case's order, and tells its departments."""

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.department import OrderCityDeadlineChanged
from contracts.intake.events import CaseCityDeadlineChanged
from services.dispatch.work_order.decision import ToDepartment, get_due_time, is_open_to
from services.dispatch.work_order.persistence import find_latest_order, save_order, to_department
from services.dispatch.work_order.repository import Cases


def copy_city_deadline(event: CaseCityDeadlineChanged, uow: UnitOfWork) -> None:
    """Copy the city's deadline to the case's latest order, and tell the departments at work.

    An order that has ended gets it too, since a redirect copies the deadline from there.
    """
    order = find_latest_order(event.case_id, uow)
    if order is None or order.city_due_at == event.city_due_at:
        return
    at_work = [each for each in order.departments if is_open_to(order, each)]
    order = replace(order, city_due_at=event.city_due_at, version=order.version + bool(at_work))
    save_order(order, uow)
    for department in at_work:
        message = OrderCityDeadlineChanged(
            order_id=order.id,
            case_id=order.case_id,
            number=order.number,
            state=order.state.value,
            due_at=get_due_time(order, department),
            city_due_at=order.city_due_at,
        )
        to_department(ToDepartment(department, message), order, uow)


EVENTS = (on(CaseCityDeadlineChanged, copy_city_deadline, loads=((Cases, lambda event: event.case_id),)),)
