"""Event handlers that copy registry's reference data into the mirror."""

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import DISTRICT, DistrictHours, WorkingHours, WorkingYears
from chassis.processing.events import EventRoute, on
from chassis.working_calendar import Year
from contracts.registry.events import (
    CalendarPublished,
    CategoryDefined,
    DepartmentDefined,
    WorkingHoursDefined,
)
from contracts.registry.remits import RemitKind
from services.dispatch.responsibility.matrix import assign, build_assignment
from services.dispatch.responsibility.repository import (
    Department,
    Departments,
    Responsibilities,
    delete_unsent,
)
from services.vacancies import MIRROR_VACANCIES


def save_assignment(event: CategoryDefined, uow: UnitOfWork) -> None:
    """Assign a category to a department from a given day, keeping earlier assignments."""
    matrices = uow.store(Responsibilities)
    matrices.put(event.code, assign(matrices.get(event.code), build_assignment(event)))


def save_department(event: DepartmentDefined, uow: UnitOfWork) -> None:
    """Save a department."""
    removed = event.removed is True
    browser_only = event.browser_only is True
    remit = event.remit or None
    supervisor = remit.supervisor if remit and remit.kind is RemitKind.PROPERTY else None
    streets = remit.places if remit and remit.kind is RemitKind.STREET else ()
    uow.store(Departments).put(
        event.code,
        Department(event.code, event.name_zh, event.name_en, removed, browser_only, supervisor, streets),
    )
    if browser_only:
        # Its first order may have overtaken this event.
        delete_unsent(uow.connection, event.code)


def save_calendar(event: CalendarPublished, uow: UnitOfWork) -> None:
    """Save a year's working calendar; existing deadlines do not change."""
    uow.store(WorkingYears).put(event.year, msgspec.convert(event, Year, from_attributes=True))


def save_working_hours(event: WorkingHoursDefined, uow: UnitOfWork) -> None:
    """Save the district's working hours; existing deadlines do not change."""
    uow.store(WorkingHours).put(DISTRICT, DistrictHours(DISTRICT, event.hours))


EVENTS: tuple[EventRoute, ...] = (
    on(CategoryDefined, save_assignment, loads=((Responsibilities, lambda event: event.code),)),
    on(DepartmentDefined, save_department),
    MIRROR_VACANCIES,
    on(CalendarPublished, save_calendar),
    on(WorkingHoursDefined, save_working_hours),
)
