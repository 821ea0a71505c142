"""Applies a command to a place, a category or a department. Pure."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any, TypeVar

import msgspec

from chassis.refusal import Invalid
from chassis.tables.cells import compact
from contracts.registry.commands.reference import DefineCategory, DefineDepartment, DefinePlace
from contracts.registry.events import Tier
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.names import normalise_street_name
from services.registry.places.organisation.numbers import normalise_own_number
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.version import Definition
from services.registry.places.reference.tables import normalise_limit

_FIRST_LEVEL_DIGITS = 2
# A department's task changes with these, and dispatch keeps which one held on which day.
_TASK = ("kind", "department", "urgency", "limit")
D = TypeVar("D", bound=Definition)


def apply_to_place(before: Place | None, command: DefinePlace, code: str) -> Place:
    """Return a new or changed place. Raises: Invalid."""
    provided = _get_provided_fields(command, "tier", "parent", "successor") | _get_new_names(before, command)
    if command.street is not msgspec.UNSET:
        provided["street"] = normalise_street_name(command.street) or None
    provided |= _get_new_number(command)
    if command.point is not None:
        provided |= msgspec.structs.asdict(command.point)
    if before is None:
        _require_fields(provided, "tier", "parent", "name_zh", "name_en")
        return Place(code=code, fictional=False, valid_from=command.on, **provided)
    if command.closed is False:
        provided["successor"] = None
    return msgspec.structs.replace(before, **provided, **_build_valid_to_change(command.closed, command.on))


def apply_to_category(before: Category | None, command: DefineCategory, code: str) -> Category:
    """Return a new or changed category. Raises: Invalid."""
    provided = _get_provided_fields(command, *_TASK, "small", "photos") | _get_new_names(before, command)
    if command.limit is not None:
        provided["limit"] = normalise_limit(compact(command.limit))
    if before is not None:
        return msgspec.structs.replace(
            before, **provided, **_build_valid_to_change(command.closed, command.on)
        )
    first = len(code) == _FIRST_LEVEL_DIGITS
    _require_fields(provided, "name_zh", "name_en", *(() if first else _TASK))
    empty = {"kind": None, "department": None, "urgency": None, "limit": None, "small": False}
    parent = None if first else code[:_FIRST_LEVEL_DIGITS]
    return Category(code=code, parent=parent, valid_from=command.on, **(empty | provided))


def apply_to_department(before: Department, command: DefineDepartment) -> Department:
    """Return a renamed department. Without an English name, its new Chinese name is used for both."""
    provided = _get_provided_fields(command, "name_zh", "name_en")
    if before.name_en == before.name_zh and "name_zh" in provided:
        provided.setdefault("name_en", provided["name_zh"])
    return msgspec.structs.replace(before, **provided, **_get_new_number(command))


def make_next_version(new: D, old: D | None, *, on: date) -> D:
    """Return `new` as the next version of `old`, effective from the day `on`.

    A place keeps its first day. A category's `valid_from` is reset if its kind, department, urgency or limit
    changes. A department keeps its former names, its queue, and whether it is removed.

    Raises: Invalid.
    """
    if isinstance(new, Place) and isinstance(old, Place):
        _check_place_change(new, old)
        # A file has no columns for what a reorganisation has set.
        return msgspec.structs.replace(
            new,
            valid_from=old.valid_from,
            parent_since=old.parent_since,
            successors=old.successors,
            street_office=old.street_office,
        )
    if isinstance(new, Category) and isinstance(old, Category):
        changed = any(getattr(new, field) != getattr(old, field) for field in _TASK)
        return msgspec.structs.replace(new, valid_from=on if changed else old.valid_from)
    if isinstance(new, Department) and isinstance(old, Department):
        is_same = old.name_zh == new.name_zh
        former = old.former if old.name_zh in old.former else f"{old.former}, {old.name_zh}".lstrip(", ")
        return msgspec.structs.replace(
            new,
            former=new.former if is_same else former,
            removed=old.removed,
            browser_only=old.browser_only,
            remit=old.remit,
        )
    return new


def rebase(later: D, old: D | None, new: D, *, on: date) -> D:
    """Return a change scheduled for later, rebased from `old` onto the new version.

    Fields that the scheduled change sets itself keep their scheduled values.
    """
    changed = {
        field: getattr(new, field)
        for field in new.__struct_fields__
        if old is not None and getattr(later, field) == getattr(old, field)
    }
    return make_next_version(msgspec.structs.replace(later, **changed), new, on=on)


def move_buildings(places: Iterable[Place], closed: Place) -> Iterator[Place]:
    """Yield the buildings of a closed grid, reassigned to its successor."""
    if closed.tier is not Tier.GRID or closed.successor is None:
        return
    for each in places:
        if each.parent == closed.code and each.valid_to is None:
            yield msgspec.structs.replace(each, parent=closed.successor)


def _check_place_change(new: Place, old: Place) -> None:
    """Refuse the changes to a place that are not allowed.

    The tier cannot change. Only a building can get another parent. An end date that a reorganisation has set
    cannot change.
    """
    if old.successors and (new.valid_to, new.successor) != (old.valid_to, old.successor):
        raise Invalid("a reorganisation has ended it; only another one can undo that", field="closed")
    for field in ("tier", "parent"):
        may_change = field == "parent" and old.tier is Tier.BUILDING
        if getattr(new, field) != getattr(old, field) and not may_change:
            raise Invalid("close this place and add another instead", field=field)


def _get_new_names(before: Place | Category | None, command: DefinePlace | DefineCategory) -> dict[str, Any]:
    """Return the names that a command sets. Without an English name, the Chinese one is used for both."""
    provided = _get_provided_fields(command, "name_zh", "name_en")
    if "name_zh" in provided and (before is None or before.name_en == before.name_zh):
        provided.setdefault("name_en", provided["name_zh"])
    return provided


def _get_new_number(command: DefinePlace | DefineDepartment) -> dict[str, Any]:
    if command.number is msgspec.UNSET:
        return {}
    return {"number": normalise_own_number(command.number) or None}


def _get_provided_fields(command: Any, *fields: str) -> dict[str, Any]:
    return {field: value for field in fields if (value := getattr(command, field)) is not None}


def _require_fields(provided: dict[str, Any], *fields: str) -> None:
    for field in fields:
        if field not in provided:
            raise Invalid("a new one needs this", field=field)


def _build_valid_to_change(closed: bool | None, on: date) -> dict[str, date | None]:  # noqa: FBT001 - a field of a command
    """Return the change to `valid_to` that closes or reopens an item; empty if `closed` is None."""
    return {} if closed is None else {"valid_to": on if closed else None}
