"""Handlers that add, remove and bring back departments, and move their categories."""

from collections.abc import Iterable, Iterator
from datetime import date

import msgspec
from msgspec.structs import asdict, replace

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from chassis.tables.cells import compact
from contracts.registry.commands import departments as asks
from contracts.registry.queries.reference import ListDepartmentUses
from contracts.registry.remits import RemitKind
from contracts.registry.views.reference import (
    DepartmentUse,
    DepartmentUses,
    DepartmentView,
    ReferenceChange,
    ReferenceChanges,
    RemitView,
)
from contracts.vocabulary import Role
from services.refusals import UnknownDepartment
from services.registry.hooks import COUNT_OFFICERS
from services.registry.places.departments.remits import check_remit, list_allowed_categories, list_supervised
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import MAX_NAME_LENGTH, Department
from services.registry.places.organisation.department_codes import make_code
from services.registry.places.organisation.department_names import find_similar_department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.repository import (
    CategoryStore,
    DepartmentStore,
    list_all_categories,
    list_all_departments,
    lock_definitions,
)
from services.registry.places.organisation.version import Version, find_in_force
from services.registry.places.organisation.version_repository import (
    Versions,
    list_versions,
    load_current_definitions,
)
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.errors import InvalidReference
from services.wording import is_printable_line

# The guidance centre and the communities get orders that no category gives them.
NEEDED = frozenset({"DDC", "COM"})
_SANDBOX = "SBX"


def add(command: asks.AddDepartment, uow: UnitOfWork) -> DepartmentView:
    """Add a department that has no message queue and so works only in the browser.

    Raises: Forbidden, Invalid, InvalidReference.
    """
    _authorize(uow)
    name = command.name_zh.strip()
    known = uow.store(DepartmentStore).load_all()
    names = {"name_zh": name, "name_en": (command.name_en or "").strip() or name}
    for field, text in names.items():
        if not is_printable_line(text, MAX_NAME_LENGTH):
            raise Invalid(field=field, reason="length")
    for each in known.values():
        if compact(each.name_zh) == compact(name):
            if each.removed:
                raise InvalidReference.from_error(ReferenceDataError(each.name_zh, "department_was_removed"))
            raise InvalidReference.from_error(ReferenceDataError(each.name_zh, "department_named"))
    if not command.distinct and (like := find_similar_department(name, known.values())):
        if like.removed:
            raise InvalidReference.from_error(
                ReferenceDataError(name, "like_removed_department", like=like.name_zh)
            )
        raise InvalidReference.from_error(ReferenceDataError(name, "like_department", like=like.name_zh))
    new = Department(code=make_code(name, known), name_zh=name, name_en=names["name_en"], browser_only=True)
    Draft(uow, to_local_day(uow.now)).save_department(new)
    return _build_view(new)


def remove(command: asks.RemoveDepartment, uow: UnitOfWork) -> DepartmentView:
    """Remove a department. Raises: Forbidden, UnknownDepartment, InvalidReference."""
    _authorize(uow)
    check_removable(command.code, uow, open_orders=command.open_orders)
    if officers := sum(count(command.code, uow) for count in COUNT_OFFICERS.collect()):
        name = _load(command.code, uow).name_zh
        raise InvalidReference.from_error(ReferenceDataError(name, "department_has_staff", count=officers))
    return _build_view(set_standing(command.code, uow, removed=True))


def restore(command: asks.RestoreDepartment, uow: UnitOfWork) -> DepartmentView:
    """Restore a removed department. Raises: Forbidden, UnknownDepartment."""
    _authorize(uow)
    return _build_view(set_standing(command.code, uow, removed=False))


def set_remit(command: asks.SetDepartmentRemit, uow: UnitOfWork) -> DepartmentView:
    """Limit a department to some places, or remove that limit.

    Raises: Forbidden, UnknownDepartment, InvalidReference.
    """
    _authorize(uow)
    new = replace(_load(command.code, uow), remit=command.remit)
    today = to_local_day(uow.now)
    if new.removed or new.code == _SANDBOX:
        raise UnknownDepartment(department=new.code)
    if new.remit is not None:
        _load(new.remit.supervisor, uow)
        # The rest of the district has to do without it.
        check_removable(new.code, uow, open_orders=0)
        try:
            check_remit(new.code, new.remit, load_current_definitions(uow), today)
        except ReferenceDataError as error:
            raise InvalidReference.from_error(error) from error
    Draft(uow, today).save_department(new)
    return _build_view(new)


def move_categories(command: asks.MoveCategories, uow: UnitOfWork) -> ReferenceChanges:
    """Give a department's categories to another. Raises: Forbidden, UnknownDepartment, InvalidReference."""
    _authorize(uow)
    _load(command.code, uow)
    if _load(command.department, uow).removed or command.department in {command.code, _SANDBOX}:
        raise UnknownDepartment(department=command.department)
    versions = uow.store(Versions)
    present = uow.store(CategoryStore).load_all()
    changes: list[ReferenceChange] = []
    for day in _list_change_days(versions.load_all(), to_local_day(uow.now)):
        named = [
            each
            for each in _list_open_categories(day, present, versions.load_all())
            if each.department == command.code
        ]
        if named:
            changes += Draft(uow, day).save(replace(each, department=command.department) for each in named)
    return ReferenceChanges(version=versions.get_last_number(), items=tuple(changes))


def check_removable(code: str, uow: UnitOfWork, *, open_orders: int) -> None:
    """Check that no category, supervised department or open order depends on a department.

    Raises: UnknownDepartment, InvalidReference.
    """
    known = _load(code, uow)
    present = uow.store(CategoryStore).load_all()
    if code in NEEDED:
        raise InvalidReference.from_error(ReferenceDataError(known.name_zh, "department_needed"))
    if named := _group_categories(present, uow.store(Versions).load_all(), to_local_day(uow.now)).get(code):
        raise InvalidReference.from_error(
            ReferenceDataError(known.name_zh, "department_has_categories", count=len(named))
        )
    if supervised := list_supervised(code, uow.store(DepartmentStore).load_all().values()):
        raise InvalidReference.from_error(
            ReferenceDataError(known.name_zh, "department_supervises", other=supervised[0].name_zh)
        )
    if open_orders:
        raise InvalidReference.from_error(
            ReferenceDataError(known.name_zh, "department_has_orders", count=open_orders)
        )


def set_standing(
    code: str, uow: UnitOfWork, *, removed: bool, browser_only: bool | None = None
) -> Department:
    """Set whether a department is removed and, if `browser_only` is given, whether it has no queue.

    Removing a local department also empties the list of places in its remit.

    Raises: UnknownDepartment.
    """
    known = _load(code, uow)
    new = replace(
        known, removed=removed, browser_only=known.browser_only if browser_only is None else browser_only
    )
    if removed and new.remit is not None:
        # Its places are free for a successor.
        new = replace(new, remit=replace(new.remit, places=()))
    if new != known:
        Draft(uow, to_local_day(uow.now)).save_department(new)
    return new


def list_uses(database: Database, principal: Principal, _query: ListDepartmentUses) -> DepartmentUses:
    """Return all departments except the sandbox, with their categories. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.snapshot() as connection:
        departments = list_all_departments(connection)
        present = {each.code: each for each in list_all_categories(connection)}
        named = _group_categories(present, list_versions(connection), to_local_day(cell_now(connection)))
    return DepartmentUses(
        items=tuple(
            DepartmentUse(
                department=_build_view(each),
                categories=tuple(sorted(named.get(each.code, ()))),
                needed=each.code in NEEDED,
                remit=RemitView(**asdict(each.remit)) if each.remit else msgspec.UNSET,
            )
            for each in departments
            if each.code != _SANDBOX
        ),
        local_categories={kind.value: list_allowed_categories(kind, present.values()) for kind in RemitKind},
    )


def _group_categories(
    present: dict[str, Category], versions: list[Version], today: date
) -> dict[str | None, set[str]]:
    """Return the codes of each department's current and future categories."""
    found: dict[str | None, set[str]] = {}
    for day in _list_change_days(versions, today):
        for each in _list_open_categories(day, present, versions):
            found.setdefault(each.department, set()).add(each.code)
    return found


def _list_change_days(versions: Iterable[Version], today: date) -> list[date]:
    return sorted(
        {today, *(max(today, each.since) for each in versions if isinstance(each.definition, Category))}
    )


def _list_open_categories(
    day: date, present: dict[str, Category], versions: list[Version]
) -> Iterator[Category]:
    found = find_in_force(day, present, Category, versions).values()
    return (each for each in found if each.valid_to is None or day < each.valid_to)


def _load(code: str, uow: UnitOfWork) -> Department:
    known = uow.store(DepartmentStore).load_all().get(code)
    if known is None:
        raise UnknownDepartment(department=code)
    return known


def _build_view(department: Department) -> DepartmentView:
    fields = {name: value for name, value in asdict(department).items() if value is not None}
    return msgspec.convert(fields | {"is_local": department.is_local}, DepartmentView)


def _authorize(uow: UnitOfWork) -> None:
    if not uow.principal.has(Role.OPERATOR):
        raise Forbidden
    lock_definitions(uow.connection)


COMMANDS = (
    command(asks.AddDepartment, add),
    command(asks.RemoveDepartment, remove),
    command(asks.RestoreDepartment, restore),
    command(asks.SetDepartmentRemit, set_remit),
    command(asks.MoveCategories, move_categories),
)
QUERIES = (answer(ListDepartmentUses, list_uses),)
