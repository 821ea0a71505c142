"""Command handlers for reference data, and the timer that publishes scheduled changes."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from functools import partial

import msgspec
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import SYSTEM
from chassis.processing.commands import command
from chassis.refusal import Forbidden, Invalid, NotFound
from chassis.tables.reader import Table
from chassis.working_calendar import Year
from chassis.yielding import iter_yielding
from contracts.registry.commands import reference as asks
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.events import Tier
from contracts.registry.views.reference import (
    CalendarView,
    ChangedDay,
    ReferenceChange,
    ReferenceChanges,
    ReferenceKind,
    ReferenceSheet,
)
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment
from services.registry.places.calendar.handlers import publish_year
from services.registry.places.calendar.notice import apply_notice, list_changed_days, parse_notice
from services.registry.places.calendar.published import build_year
from services.registry.places.calendar.queries import build_year_view
from services.registry.places.calendar.repository import YearStore, find_working_hours
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.hours import WorkingHours, is_hours
from services.registry.places.organisation.place import ABOVE, Place
from services.registry.places.organisation.repository import CategoryStore, DepartmentStore, lock_definitions
from services.registry.places.organisation.version import Definition
from services.registry.places.organisation.version_repository import Versions, find_last_number, is_due
from services.registry.places.outlines.formats import has_outlines
from services.registry.places.outlines.positions import convert_positions
from services.registry.places.reference import buildings, change, communities, outline_files, unit_files
from services.registry.places.reference.adding import Tree, find_free_category_code
from services.registry.places.reference.category_change import iter_trimmed_remits
from services.registry.places.reference.category_sheets import loading as category_sheets
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.faulty_rows import load_or_list_faults
from services.registry.places.reference.listed_places import build_places
from services.registry.places.reference.loaded import NOTHING, Loaded
from services.registry.places.reference.progress import Progress, iter_without_progress
from services.registry.places.reference.publishing import publish_versions
from services.registry.places.reference.sheets import read_sheet
from services.registry.places.reference.tables import (
    has_codes,
    has_positions,
    iter_in_named_streets,
    parse_definitions,
)

# The tiers whose places people add and find by name.
_NAMED = (Tier.STREET, Tier.COMMUNITY, Tier.GRID)
_LOADERS: Mapping[ReferenceSheet | None, Callable[[Table, asks.LoadReference, Draft, UnitOfWork], Loaded]] = {
    ReferenceSheet.CATEGORIES: category_sheets.load,
    ReferenceSheet.UNITS: unit_files.load,
}


def define_place(command: asks.DefinePlace, uow: UnitOfWork) -> ReferenceChange:
    """Add, change or close a place. Raises: Forbidden, Invalid, InvalidReference."""
    draft = _start_draft(uow, command.on)
    places = draft.list_definitions(Place)
    tree = Tree(places, command.on)
    if command.code is None:
        with _convert_errors():
            new = _build_place(command, tree, places)
        return draft.change(change.apply_to_place(new, replace(command, name_zh=None), new.code))
    before = draft.find_previous(ReferenceKind.PLACE, command.code)
    after = change.apply_to_place(before, command, command.code)
    if before is None:
        return draft.change(after)
    if before.tier is not Tier.BUILDING:
        return draft.change(after, *tree.rename_grids(before, after))
    parts = buildings.list_parts(before, places, command.on)
    changed = draft.change(after, *buildings.rename_parts(before, after, parts))
    buildings.rename_group(uow.connection, before, after)
    return changed


def _build_place(command: asks.DefinePlace, tree: Tree, places: Mapping[str, Place]) -> Place:
    """Return a street, community or grid under the next free code. Raises: Invalid, ReferenceDataError."""
    name = (command.name_zh or "").strip()
    if not name or command.tier not in _NAMED:
        raise Invalid("a new one needs this", field="code" if name else "name_zh")
    district = tree.require_district(name)
    parent = places.get(command.parent) if command.parent else district
    if parent is None or parent.tier not in ABOVE[command.tier]:
        raise Invalid("a new one needs this", field="parent")
    if tree.find_by_name(command.tier, parent, name):
        raise ReferenceDataError(name, "name_taken")
    return tree.add(command.tier, parent, name)


def remove_place(command: asks.RemovePlace, uow: UnitOfWork) -> ReferenceChanges:
    """End an empty street, a community or grid that has no buildings, or an empty building.

    Raises: Forbidden, NotFound, InvalidReference.
    """
    today = to_local_day(uow.now)
    draft = _start_draft(uow, today)
    places = {code: each for code, each in draft.list_definitions(Place).items() if each.exists_on(today)}
    place = places.get(command.code)
    if place is None or place.tier not in (*_NAMED, Tier.BUILDING):
        raise NotFound
    with _convert_errors():
        if place.tier is Tier.BUILDING:
            parts = buildings.list_parts(place, places, today)
            buildings.vacate(uow.connection, place, parts, today)
        else:
            parts = _list_empty_grids(place, places)
    items = tuple(draft.save(replace(each, valid_to=today) for each in (place, *parts)))
    return ReferenceChanges(version=uow.store(Versions).get_last_number(), items=items)


def _list_empty_grids(place: Place, places: Mapping[str, Place]) -> list[Place]:
    """Return the grids of a community; for a street or a grid, return an empty list.

    Raises: ReferenceDataError if the place contains a community or a building.
    """
    if any(each.tier is Tier.COMMUNITY and each.parent == place.code for each in places.values()):
        raise ReferenceDataError(place.name_zh, "has_communities")
    grids = [each for each in places.values() if each.tier is Tier.GRID and each.parent == place.code]
    ending = {each.code for each in (place, *grids)}
    if any(each.tier is Tier.BUILDING and each.parent in ending for each in places.values()):
        raise ReferenceDataError(place.name_zh, "has_buildings")
    return grids


def define_category(command: asks.DefineCategory, uow: UnitOfWork) -> ReferenceChange:
    """Add, change or close a category. Raises: Forbidden, Invalid, InvalidReference."""
    draft = _start_draft(uow, command.on)
    code = command.code
    known = draft.list_definitions(Category)
    with _convert_errors():
        if code is None:
            parent = command.parent or ""
            name = command.name_zh or ""
            if any(
                (each.parent or "", each.name_zh, each.valid_to) == (parent, name, None)
                for each in known.values()
            ):
                raise ReferenceDataError(name, "name_taken")
            code = find_free_category_code(known, parent=parent, name=name)
            command = replace(command, parent=parent)
        after = change.apply_to_category(
            draft.find_previous(ReferenceKind.CATEGORY, code), command, code, known
        )
    return draft.change(after)


def define_department(command: asks.DefineDepartment, uow: UnitOfWork) -> ReferenceChange:
    """Rename a department. Raises: Forbidden, UnknownDepartment, InvalidReference."""
    draft = _start_draft(uow, command.on)
    known = draft.find_previous(ReferenceKind.DEPARTMENT, command.code)
    if known is None:
        raise UnknownDepartment(department=command.code)
    return draft.change(change.apply_to_department(known, command))


def set_working_hours(command: asks.SetWorkingHours, uow: UnitOfWork) -> ReferenceChange:
    """Change the working hours. Raises: Forbidden, Invalid."""
    if not is_hours(command.hours):
        raise Invalid("write working hours as 08:30-12:00,14:00-18:00", field="hours")
    return _start_draft(uow, command.on).change(WorkingHours(hours=command.hours))


def publish(command: asks.PublishYear, uow: UnitOfWork) -> CalendarView:
    """Publish a calendar year. Raises: Forbidden, Invalid."""
    _authorize(uow)
    try:
        holidays, weekends = sorted(command.holidays), sorted(command.working_weekends)
        year = Year(year=command.year, holidays=tuple(holidays), working_weekends=tuple(weekends))
    except ValueError as error:
        raise Invalid(str(error), field="holidays") from error
    publish_year(year, uow)
    return build_year_view(year, hours=find_working_hours(uow.connection))


def load_year(command: asks.LoadYear, uow: UnitOfWork) -> CalendarView:
    """Parse a holiday notice, and publish the calendar years that it affects.

    Raises: Forbidden, InvalidReference.
    """
    _authorize(uow)
    with _convert_errors():
        notice = parse_notice(command.content)

    def known(number: int) -> Year:
        stored = uow.store(YearStore).get(number)
        return build_year(number) if stored is None else stored.value

    years = apply_notice(notice, known)
    changes = tuple(
        ChangedDay(day=day, works=works) for day, works in list_changed_days(years, known).items()
    )
    for year in years:
        publish_year(year, uow)
    published = build_year_view(years[-1], hours=find_working_hours(uow.connection))
    return msgspec.structs.replace(published, changes=changes, is_partial=not notice.is_whole)


def load(command: asks.LoadReference, uow: UnitOfWork) -> ReferenceChanges:
    """Add and update the reference data in an uploaded file. Raises: Forbidden, Invalid, InvalidReference."""
    strict = replace(command, choice=replace(command.choice, ask=False))
    changes = load_file(strict, uow, iter_without_progress).changes
    return ReferenceChanges(version=uow.store(Versions).get_last_number(), items=changes)


def load_file(command: asks.LoadReference, uow: UnitOfWork, progress: Progress) -> Loaded:
    """Load a file as `load` does, and return its changes together with the details for its preview."""
    on = command.on or to_local_day(uow.now)
    if has_outlines(command.content):
        return Loaded(_load_outlines(command, uow, on=on).items)
    draft = _start_draft(uow, on, progress)
    holds, match, table = read_sheet(command.content, command.choice, command.holds)
    load_rows = _LOADERS.get(holds, partial(_load_table, progress=progress))
    loaded = Loaded()
    if table is not None:
        loaded = load_or_list_faults(table, lambda rows: load_rows(rows, command, draft, uow))
    # The headings of a table with codes are ours, so only its sheet is chosen.
    view = match.view() if holds else replace(match.view(), columns=(), fields=())
    return loaded._replace(outcome=replace(loaded.outcome, holds=holds or msgspec.UNSET, match=view))


def _load_table(
    table: Table, command: asks.LoadReference, draft: Draft, uow: UnitOfWork, progress: Progress
) -> Loaded:
    """Load a table with codes, or a list of communities and grids. Raises: Invalid, InvalidReference."""
    on = command.on or to_local_day(uow.now)
    with _convert_errors():
        found = _parse_rows(table, draft, on=on, progress=progress)
        if has_positions(table):
            places = {row: each for each, row in found if isinstance(each, Place)}
            placed = convert_positions(
                places, draft.list_definitions(Place), command.coordinates, uow.connection
            )
            found = [(placed.get(row, each), row) for each, row in found]
    try:
        items = tuple(draft.save(each for each, _ in found))
    except InvalidReference as refusal:
        rows = {key: row for each, row in found for key in (getattr(each, "name_zh", ""), each.code)}
        raise refusal.add_row(rows.get(str(refusal.fields["item"]))) from None
    unused = () if has_codes(table) else communities.list_unused_columns(table)
    return Loaded(items, replace(NOTHING, unused_columns=unused))


def _parse_rows(table: Table, draft: Draft, *, on: date, progress: Progress) -> list[tuple[Definition, int]]:
    """Return what a table defines, each with its row. Raises: ReferenceDataError."""
    if not has_codes(table):
        entries = list(iter_yielding(communities.parse_entries(table)))
        return list(build_places(entries, Tree(draft.list_definitions(Place), on), progress).items())
    departments = draft.list_definitions(Department).values()
    found = parse_definitions(
        table,
        on=on,
        known=draft.find_previous,
        departments=departments,
        categories=draft.list_definitions(Category),
        progress=progress,
    )
    if not any(column.name == "street" for column in table.columns):
        return [(each, row) for row, each in found.items()]
    places = draft.list_definitions(Place) | {
        each.code: each for each in found.values() if isinstance(each, Place)
    }
    return list(iter_in_named_streets(table, found, Tree(places, on)))


@contextmanager
def _convert_errors() -> Iterator[None]:
    """Turn an error in reference data into a refusal. Raises: InvalidReference."""
    try:
        yield
    except ReferenceDataError as error:
        raise InvalidReference.from_error(error) from error


def _load_outlines(command: asks.LoadReference, uow: UnitOfWork, *, on: date) -> ReferenceChanges:
    if on != to_local_day(uow.now):
        raise Invalid("outlines hold from today on", field="on")
    asked = LoadOutlines(
        command_id=command.command_id, content=command.content, coordinates=command.coordinates
    )
    return outline_files.load(asked, uow)


def apply_due(database: Database) -> int:
    """Publish the changes that have come into force; return their number."""
    with database.reading() as connection:
        if not is_due(connection):
            return 0
    with database.writing(Context.for_system()) as uow:
        lock_definitions(uow.connection)
        today = to_local_day(uow.now)
        versions = uow.store(Versions).load_all()
        due = [each for each in versions if each.number is None and each.since <= today]
        before = uow.store(CategoryStore).load_all()
        published = publish_versions(due, uow, last=find_last_number(versions))
        # A remit may have got a category since its new meaning was planned.
        departments, after = uow.store(DepartmentStore).load_all(), uow.store(CategoryStore).load_all()
        for each in iter_trimmed_remits(departments.values(), after, before):
            Draft(uow, today).save_department(each)
        return len(published)


def _start_draft(uow: UnitOfWork, on: date, progress: Progress = iter_without_progress) -> Draft:
    """Authorize the caller and return a new draft. Raises: Forbidden."""
    _authorize(uow)
    return Draft(uow, on, progress)


def _authorize(uow: UnitOfWork) -> None:
    """Check that the caller may change reference data, and take the lock on definitions.

    Raises: Forbidden.
    """
    if not (uow.principal.has(Role.OPERATOR) or uow.principal.subject == SYSTEM):
        raise Forbidden
    lock_definitions(uow.connection)


COMMANDS = (
    command(asks.DefinePlace, define_place),
    command(asks.RemovePlace, remove_place),
    command(asks.DefineCategory, define_category),
    command(asks.DefineDepartment, define_department),
    command(asks.SetWorkingHours, set_working_hours),
    command(asks.PublishYear, publish, loads=((YearStore, lambda command: command.year),)),
    command(asks.LoadYear, load_year),
    command(asks.LoadReference, load),
)
