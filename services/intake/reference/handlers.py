"""Event handlers that copy registry's reference data into the mirror."""

from operator import attrgetter

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import DISTRICT, DistrictHours, WorkingHours, WorkingYears
from chassis.processing.events import on
from chassis.working_calendar import Year
from contracts.registry.events import (
    CalendarPublished,
    CategoryDefined,
    DepartmentDefined,
    LocalStaffChanged,
    PlaceDefined,
    ReorganisationInForce,
    Tier,
    WorkingHoursDefined,
)
from services.intake.reference.changes import GridChange
from services.intake.reference.public_categories import drop_from_list
from services.intake.reference.repository import (
    CategoryStore,
    DepartmentStore,
    GridChanges,
    LocalStaff,
    PlaceStore,
)
from services.intake.reference.values import Category, Department, Place
from services.staff_names import SealedStaff
from services.vacancies import MIRROR_VACANCIES


def mirror_place(event: PlaceDefined, uow: UnitOfWork) -> None:
    """Save the latest definition of a place, and whether it has ever had another parent."""
    earlier = uow.store(PlaceStore).get(event.code)
    place = Place(
        code=event.code,
        tier=event.tier,
        parent=event.parent,
        valid_from=event.valid_from,
        valid_to=event.valid_to,
        street_name=event.name_zh if event.tier is Tier.STREET else None,
        number=event.number or None,
        successor=event.successor or None,
        has_moved=earlier is not None and (earlier.has_moved or earlier.parent != event.parent),
    )
    uow.store(PlaceStore).put(place.code, place)


def mirror_staff(event: LocalStaffChanged, uow: UnitOfWork) -> None:
    """Save the names of a place's staff, still encrypted."""
    uow.store(LocalStaff).put(event.code, SealedStaff(code=event.code, sealed_names=event.sealed_names))


def mirror_reorganisation(event: ReorganisationInForce, uow: UnitOfWork) -> None:
    """Save the grid changes of a reorganisation; a timer then moves the open cases."""
    for each in event.grids:
        change = GridChange(day=event.on, **msgspec.structs.asdict(each))
        uow.store(GridChanges).put((change.day, change.grid), change)


def mirror_category(event: CategoryDefined, uow: UnitOfWork) -> None:
    """Save the latest definition of a category."""
    category = Category(
        code=event.code,
        kind=event.kind,
        department=event.department,
        urgency=event.urgency,
        valid_from=event.valid_from,
        small=event.small,
        photos=event.photos,
        name=event.name_zh,
        valid_to=event.valid_to,
        traits=event.traits,
        groups=event.groups,
        street_leads=event.street_leads,
    )
    earlier = uow.store(CategoryStore).get(category.code)
    if earlier is not None and earlier.traits.meaning != category.traits.meaning:
        drop_from_list(earlier, uow)
    if earlier is not None:
        category = category.succeed(earlier)
    uow.store(CategoryStore).put(category.code, category)


def mirror_department(event: DepartmentDefined, uow: UnitOfWork) -> None:
    """Save the latest definition of a department."""
    remit = None if event.remit is msgspec.UNSET else event.remit
    department = Department(
        code=event.code,
        removed=event.removed is True,
        name=event.name_zh,
        remit=remit,
        number=event.number or None,
        former=event.former,
    )
    uow.store(DepartmentStore).put(event.code, department)


def mirror_year(event: CalendarPublished, uow: UnitOfWork) -> None:
    """Save a year's working calendar; existing deadlines do not change."""
    uow.store(WorkingYears).put(event.year, msgspec.convert(event, Year, from_attributes=True))


def mirror_hours(event: WorkingHoursDefined, uow: UnitOfWork) -> None:
    """Save the district's working hours; existing deadlines do not change."""
    uow.store(WorkingHours).put(DISTRICT, DistrictHours(DISTRICT, event.hours))


EVENTS = (
    on(PlaceDefined, mirror_place, loads=((PlaceStore, attrgetter("code")),)),
    on(LocalStaffChanged, mirror_staff),
    on(ReorganisationInForce, mirror_reorganisation),
    on(CategoryDefined, mirror_category),
    on(DepartmentDefined, mirror_department),
    MIRROR_VACANCIES,
    on(CalendarPublished, mirror_year),
    on(WorkingHoursDefined, mirror_hours),
)
