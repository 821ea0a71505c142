"""Event handlers that copy registry's reference data into the mirror."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.registry.events import CategoryDefined, DepartmentDefined, PlaceDefined, Tier
from services.governance.reference.repository import (
    Categories,
    Category,
    Communities,
    Community,
    Department,
    Departments,
    District,
    Districts,
    Grid,
    Grids,
)


def store_department(event: DepartmentDefined, uow: UnitOfWork) -> None:
    """Store a department.

    A property company or street office that a bureau supervises is stored as removed, because the conference
    gives work only to the bureau.
    """
    takes_no_work = event.removed is True or bool(event.remit)
    uow.store(Departments).put(
        event.code, Department(event.code, event.name_zh, event.name_en, removed=takes_no_work)
    )


def store_place(event: PlaceDefined, uow: UnitOfWork) -> None:
    """Store the district, a community or a grid. A street's office keeps books as a community does."""
    if event.tier is Tier.DISTRICT:
        uow.store(Districts).put(event.code, District(event.code, event.valid_from, event.valid_to))
    if event.tier in {Tier.STREET, Tier.COMMUNITY}:
        uow.store(Communities).put(event.code, Community(event.code))
    if event.tier is Tier.GRID:
        uow.store(Grids).put(event.code, Grid(event.code, event.valid_from, event.valid_to, event.parent))


def store_category(event: CategoryDefined, uow: UnitOfWork) -> None:
    """Store a category."""
    category = Category(event.code, event.valid_from, event.valid_to, event.traits.meaning)
    uow.store(Categories).put(event.code, category)


EVENTS: tuple[EventRoute, ...] = (
    on(DepartmentDefined, store_department),
    on(PlaceDefined, store_place),
    on(CategoryDefined, store_category),
)
