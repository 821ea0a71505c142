"""Applies a command to a place, a category or a department. Pure."""

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any

import msgspec

from chassis.refusal import Invalid
from chassis.tables.cells import compact
from chassis.tables.own_numbers import normalise_own_number
from contracts.registry.commands.reference import DefineCategory, DefineDepartment, DefinePlace
from contracts.registry.events import Tier
from services.registry.places.organisation.category import TASK, Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.meaning import has_new_meaning
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.version import Definition
from services.registry.places.reference.category_change import TRAITS, revise_category
from services.registry.places.reference.tables import normalise_limit

# Without a parent, the first two of four digits name a new category's group.
_IMPLIED_GROUP = re.compile(r"\d{2}(?=\d{2}$)")


def apply_to_place(before: Place | None, command: DefinePlace, code: str) -> Place:
    """Return a new or changed place. Raises: Invalid."""
    provided = _get_provided_fields(command, "tier", "parent", "successor") | _get_new_names(before, command)
    provided |= _get_new_number(command)
    if command.point is not None:
        provided |= msgspec.structs.asdict(command.point)
    if before is None:
        _require_fields(provided, "tier", "parent", "name_zh", "name_en")
        return Place(code=code, fictional=False, valid_from=command.on, **provided)
    if command.closed is False:
        provided["successor"] = None
    return msgspec.structs.replace(before, **provided, **_build_valid_to_change(command.closed, command.on))


def apply_to_category(
    before: Category | None, command: DefineCategory, code: str, known: Mapping[str, Category]
) -> Category:
    """Return a new or changed category. Raises: Invalid, UnclassifiableError."""
    names = ("parent", "name_zh", "name_en", *TASK, "small", "photos", "street_leads", *TRAITS)
    stated = _get_provided_fields(command, *names) | _build_valid_to_change(command.closed, command.on)
    if command.limit is not None:
        stated["limit"] = normalise_limit(compact(command.limit))
    if "parent" in stated:
        stated["parent"] = stated["parent"] or None
    elif before is None and (implied := _IMPLIED_GROUP.match(code)):
        stated["parent"] = implied[0]
    if before is None:
        _require_fields(stated, "name_zh")
    if command.group is True:
        stated |= dict.fromkeys(TASK) | {"small": False, "photos": False}
    elif (before is None and stated.get("parent")) or (before and before.is_group and command.group is False):
        _require_fields(stated, *TASK)
    said = None if command.new_meaning is msgspec.UNSET else command.new_meaning
    return revise_category(before, stated, code=code, on=command.on, known=known, new_meaning=said)


def apply_to_department(before: Department, command: DefineDepartment) -> Department:
    """Return a renamed department. Without an English name, its new Chinese name is used for both."""
    provided = _get_provided_fields(command, "name_zh", "name_en")
    if before.name_en == before.name_zh and "name_zh" in provided:
        provided.setdefault("name_en", provided["name_zh"])
    return msgspec.structs.replace(before, **provided, **_get_new_number(command))


def make_next_version[D: Definition](new: D, old: D | None, *, on: date) -> D:
    """Return `new` as the next version of `old`, effective from the day `on`.

    A place keeps its first day. A category's `valid_from` is reset if its kind, department, urgency, limit
    or meaning changes. A department keeps its former names, its queue, and whether it is removed.

    Raises: Invalid.
    """
    if isinstance(new, Place) and isinstance(old, Place):
        _check_place_change(new, old)
        has_moved = new.tier is Tier.COMMUNITY and new.parent != old.parent
        # A file has no columns for what a move or a reorganisation has set.
        return msgspec.structs.replace(
            new,
            valid_from=old.valid_from,
            parent_since=on if has_moved else old.parent_since,
            successors=old.successors,
        )
    if isinstance(new, Category) and isinstance(old, Category):
        meaning = max(new.traits.meaning, old.traits.meaning + (new.is_group != old.is_group))
        changed = meaning > old.traits.meaning or any(
            getattr(new, each) != getattr(old, each) for each in TASK
        )
        return msgspec.structs.replace(
            new,
            valid_from=on if changed else old.valid_from,
            traits=msgspec.structs.replace(new.traits, meaning=meaning),
        )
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


def rebase[D: Definition](later: D, old: D | None, new: D, *, on: date) -> D:
    """Return a change scheduled for later, rebased from `old` onto the new version.

    Fields that the scheduled change sets itself keep their scheduled values.
    """
    merged: Any = _merge(later, old, new)
    if isinstance(later, Category) and isinstance(old, Category) and isinstance(new, Category):
        if has_new_meaning(old, later):
            traits = msgspec.structs.replace(later.traits, meaning=new.traits.meaning + 1)
            merged = msgspec.structs.replace(later, traits=traits)
        elif has_new_meaning(old, new):
            # The scheduled change was for the code's earlier meaning, so it is dropped.
            merged = new
        else:
            merged = msgspec.structs.replace(merged, traits=_merge(later.traits, old.traits, new.traits))
    version: D = make_next_version(merged, new, on=on)
    return version


def _merge[S: msgspec.Struct](later: S, old: S | None, new: S) -> S:
    changed = {
        field: getattr(new, field)
        for field in new.__struct_fields__
        if old is not None and getattr(later, field) == getattr(old, field)
    }
    return msgspec.structs.replace(later, **changed)


def move_buildings(places: Iterable[Place], closed: Place) -> Iterator[Place]:
    """Yield the buildings of a closed grid, reassigned to its successor."""
    if closed.tier is not Tier.GRID or closed.successor is None:
        return
    for each in places:
        if each.parent == closed.code and each.valid_to is None:
            yield msgspec.structs.replace(each, parent=closed.successor)


def _check_place_change(new: Place, old: Place) -> None:
    """Refuse the changes to a place that are not allowed.

    The tier cannot change. Only a community or a building can get another parent. An end date that a
    reorganisation has set cannot change.
    """
    if old.successors and (new.valid_to, new.successor) != (old.valid_to, old.successor):
        raise Invalid("a reorganisation has ended it; only another one can undo that", field="closed")
    for field in ("tier", "parent"):
        may_change = field == "parent" and old.tier in (Tier.COMMUNITY, Tier.BUILDING)
        if getattr(new, field) != getattr(old, field) and not may_change:
            raise Invalid("close this place and add another instead", field=field)


def _get_new_names(before: Place | None, command: DefinePlace) -> dict[str, Any]:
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
    return {
        field: value for field in fields if (value := getattr(command, field)) not in (None, msgspec.UNSET)
    }


def _require_fields(provided: dict[str, Any], *fields: str) -> None:
    for field in fields:
        if field not in provided:
            raise Invalid("a new one needs this", field=field)


def _build_valid_to_change(closed: bool | None, on: date) -> dict[str, date | None]:  # noqa: FBT001 - a field of a command
    """Return the change to `valid_to` that closes or reopens an item; empty if `closed` is None."""
    return {} if closed is None else {"valid_to": on if closed else None}
