"""Command handlers for reference data, and the timer that publishes scheduled changes."""

from datetime import date

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import SYSTEM, the_system
from chassis.processing.commands import command
from chassis.refusal import Forbidden, Invalid
from chassis.working_calendar import Year
from contracts.envelope import uuid7
from contracts.registry.commands import reference as asks
from contracts.registry.views.reference import CalendarView, ReferenceChange, ReferenceChanges, ReferenceKind
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment
from services.registry.places.calendar.handlers import publish_year
from services.registry.places.calendar.published import year_of_file
from services.registry.places.calendar.queries import view
from services.registry.places.calendar.repository import YearStore, district_hours
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.hours import WorkingHours, is_hours
from services.registry.places.organisation.repository import lock_definitions
from services.registry.places.organisation.version_repository import Versions, is_due, last_number
from services.registry.places.outlines.handlers import is_geojson, load_outlines
from services.registry.places.reference import change
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.errors import UnfitReference
from services.registry.places.reference.publishing import publish_versions
from services.registry.places.reference.tables import definitions_of


def define_place(command: asks.DefinePlace, uow: UnitOfWork) -> ReferenceChange:
    """Add, change or close a place. Raises: Forbidden, Invalid, UnfitReference."""
    draft = _draft(uow, command.on)
    return draft.change(change.place(draft.before(ReferenceKind.PLACE, command.code), command))


def define_category(command: asks.DefineCategory, uow: UnitOfWork) -> ReferenceChange:
    """Add, change or close a category. Raises: Forbidden, Invalid, UnfitReference."""
    draft = _draft(uow, command.on)
    return draft.change(change.category(draft.before(ReferenceKind.CATEGORY, command.code), command))


def define_department(command: asks.DefineDepartment, uow: UnitOfWork) -> ReferenceChange:
    """Rename a department. Raises: Forbidden, UnknownDepartment, UnfitReference."""
    draft = _draft(uow, command.on)
    known = draft.before(ReferenceKind.DEPARTMENT, command.code)
    if known is None:
        raise UnknownDepartment(department=command.code)
    return draft.change(change.department(known, command))


def set_working_hours(command: asks.SetWorkingHours, uow: UnitOfWork) -> ReferenceChange:
    """Change the working hours. Raises: Forbidden, Invalid."""
    if not is_hours(command.hours):
        raise Invalid("write working hours as 08:30-12:00,14:00-18:00", field="hours")
    return _draft(uow, command.on).change(WorkingHours(hours=command.hours))


def publish(command: asks.PublishYear, uow: UnitOfWork) -> CalendarView:
    """Publish a calendar year. Raises: Forbidden, Invalid."""
    _authorize(uow)
    try:
        holidays, weekends = sorted(command.holidays), sorted(command.working_weekends)
        year = Year(year=command.year, holidays=tuple(holidays), working_weekends=tuple(weekends))
    except ValueError as error:
        raise Invalid(str(error), field="holidays") from error
    publish_year(year, uow)
    return view(year, hours=district_hours(uow.connection))


def load_year(command: asks.LoadYear, uow: UnitOfWork) -> CalendarView:
    """Publish the calendar year that a file contains. Raises: Forbidden, UnfitReference."""
    _authorize(uow)
    try:
        year = year_of_file(command.content)
    except ReferenceDataError as error:
        raise UnfitReference.because(error) from error
    publish_year(year, uow)
    return view(year, hours=district_hours(uow.connection))


def load(command: asks.LoadReference, uow: UnitOfWork) -> ReferenceChanges:
    """Add and update the reference data in an uploaded file. Raises: Forbidden, Invalid, UnfitReference."""
    on = command.on or local_day(uow.now)
    if is_geojson(command.content):
        return _load_outlines(command, uow, on=on)
    draft = _draft(uow, on)
    try:
        found = definitions_of(command.content, on=on, known=draft.before)
    except ReferenceDataError as error:
        raise UnfitReference.because(error) from error
    try:
        items = tuple(draft.save(found.values()))
    except UnfitReference as refusal:
        rows = {each.code: row for row, each in found.items()}
        raise refusal.in_row(rows.get(str(refusal.fields["item"]))) from None
    return ReferenceChanges(version=uow.store(Versions).last_number(), items=items)


def _load_outlines(command: asks.LoadReference, uow: UnitOfWork, *, on: date) -> ReferenceChanges:
    _authorize(uow)
    if on != local_day(uow.now):
        raise Invalid("outlines hold from today on", field="on")
    version = uow.store(Versions).last_number()
    try:
        items = load_outlines(command.content, command.coordinates, uow, version=version)
    except ReferenceDataError as error:
        raise UnfitReference.because(error) from error
    return ReferenceChanges(version=version, items=items)


def apply_due(database: Database) -> int:
    """Publish the changes that have come into force; return their number."""
    with database.reading() as connection:
        if not is_due(connection):
            return 0
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        lock_definitions(uow.connection)
        today = local_day(uow.now)
        versions = uow.store(Versions).all()
        due = [each for each in versions if each.number is None and each.since <= today]
        return len(publish_versions(due, uow, last=last_number(versions)))


def _draft(uow: UnitOfWork, on: date) -> Draft:
    """Authorize the caller and return a new draft. Raises: Forbidden."""
    _authorize(uow)
    return Draft(uow, on)


def _authorize(uow: UnitOfWork) -> None:
    """Check that the caller may change reference data, and take the lock on definitions.

    Raises: Forbidden.
    """
    if not (uow.principal.has(Role.OPERATOR) or uow.principal.subject == SYSTEM):
        raise Forbidden
    lock_definitions(uow.connection)


COMMANDS = (
    command(asks.DefinePlace, define_place),
    command(asks.DefineCategory, define_category),
    command(asks.DefineDepartment, define_department),
    command(asks.SetWorkingHours, set_working_hours),
    command(asks.PublishYear, publish, loads=((YearStore, lambda command: command.year),)),
    command(asks.LoadYear, load_year),
    command(asks.LoadReference, load),
)
