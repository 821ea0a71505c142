"""Versions of places, departments, categories and working hours, each in force from a day on. Pure."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from itertools import groupby, pairwise
from typing import Any, NamedTuple

import msgspec

from contracts.registry.remits import Remit
from contracts.registry.views.reference import ChangedField, EarlierName, ReferenceChange, ReferenceKind
from services.registry.places.organisation.category import Category, check_categories
from services.registry.places.organisation.department import Department, check_departments
from services.registry.places.organisation.hours import WorkingHours
from services.registry.places.organisation.place import Place, check_tree

# What was in force before the first change.
ALWAYS = date.min


Definition = Place | Department | Category | WorkingHours
TYPES: Mapping[ReferenceKind, type[Definition]] = {
    ReferenceKind.PLACE: Place,
    ReferenceKind.DEPARTMENT: Department,
    ReferenceKind.CATEGORY: Category,
    ReferenceKind.WORKING_HOURS: WorkingHours,
}
KINDS = {type_: kind for kind, type_ in TYPES.items()}
_SHOWN_ELSEWHERE = ("code", "valid_from")
_IMPLIED_AT_FIRST = ("parent", "meaning")
_OF_REORGANISATIONS = ("parent_since", "successors")


class Version(msgspec.Struct, frozen=True, kw_only=True):
    """A definition that applies from the day `since`.

    `number` is None until this version comes into force. Then it holds the version number of the reference
    data.
    """

    kind: ReferenceKind
    code: str
    since: date
    definition: Definition
    by: str
    number: int | None = None

    @property
    def key(self) -> tuple[str, str, date]:
        """The primary key. There is one version per code and day; a later change replaces it."""
        return (self.kind.value, self.code, self.since)

    def to_view(self, before: Definition | None) -> ReferenceChange:
        """Return the API view of this version, as a difference from `before`."""
        name_zh, name_en = _get_display_names(self.definition)
        return ReferenceChange(
            kind=self.kind,
            code=self.code,
            on=self.since,
            name_zh=name_zh,
            name_en=name_en,
            fields=tuple(_iter_changed_fields(before, self.definition)),
            version=self.number,
            by=self.by,
        )


class CurrentDefinitions(NamedTuple):
    """The places, departments and categories in force today, by code."""

    places: Mapping[str, Place]
    departments: Mapping[str, Department]
    categories: Mapping[str, Category]


def check_versions(present: CurrentDefinitions, versions: Iterable[Version], *, since: date) -> None:
    """Check that the reference data is consistent on every day with a change, from `since` on.

    Raises: ReferenceDataError.
    """
    ordered = sorted(versions, key=lambda each: each.since)
    for day in sorted({max(each.since, since) for each in ordered}):
        departments = find_in_force(day, present.departments, Department, ordered)
        check_tree(find_in_force(day, present.places, Place, ordered).values())
        check_departments(departments.values())
        check_categories(
            find_in_force(day, present.categories, Category, ordered).values(),
            departments=departments,
            on=day,
        )


def find_in_force[T](
    day: date, present: Mapping[str, T], type_: type[T], versions: Iterable[Version]
) -> dict[str, T]:
    """Return the definitions of one type that are in force on a day (today or later), by code."""
    changed = {
        each.code: each.definition
        for each in sorted(versions, key=lambda each: each.since)
        if each.since <= day and isinstance(each.definition, type_)
    }
    return {**present, **changed}


def list_version_changes(versions: Iterable[Version]) -> list[ReferenceChange]:
    """Return every change, the latest first."""
    found = [
        version.to_view(before)
        for history in group_by_code(versions)
        for before, version in zip((None, *(each.definition for each in history)), history, strict=False)
        if version.since != ALWAYS
    ]
    return sorted(found, key=lambda each: (each.on, each.version or 0, each.code), reverse=True)


def list_earlier_names(
    versions: Iterable[Version],
) -> dict[tuple[ReferenceKind, str], tuple[EarlierName, ...]]:
    """Return the former names of renamed items by kind and code, oldest first."""
    found = {}
    for history in group_by_code(each for each in versions if each.number is not None):
        names = [
            (each.since, *_get_display_names(each.definition), _get_meaning(each.definition))
            for each in history
        ]
        earlier = tuple(
            EarlierName(until=until, name_zh=name_zh, name_en=name_en, meaning=meaning)
            for (_, name_zh, name_en, meaning), (until, *later) in pairwise(names)
            if [name_zh, name_en, meaning] != later
        )
        if earlier:
            found[history[0].kind, history[0].code] = earlier
    return found


def group_by_code(versions: Iterable[Version]) -> Iterator[list[Version]]:
    """Yield the versions of each code in order."""
    for _, history in groupby(sorted(versions, key=lambda each: each.key), key=lambda each: each.key[:2]):
        yield list(history)


def _get_display_names(value: Definition) -> tuple[str, str]:
    return (value.hours, value.hours) if isinstance(value, WorkingHours) else (value.name_zh, value.name_en)


def _get_meaning(value: Definition) -> int | msgspec.UnsetType:
    return value.traits.meaning if isinstance(value, Category) else msgspec.UNSET


def _iter_changed_fields(before: Definition | None, after: Definition) -> Iterator[ChangedField]:
    earlier = {} if before is None else _list_fields(before)
    for field, value in _list_fields(after).items():
        old, new = _format_value(earlier.get(field)), _format_value(value)
        is_implied = field in _IMPLIED_AT_FIRST and before is None
        if old != new and not is_implied and field not in (*_SHOWN_ELSEWHERE, *_OF_REORGANISATIONS):
            yield ChangedField(field=field, before=old, after=new)


def _list_fields(definition: Definition) -> dict[str, Any]:
    """Return the fields of a definition; each of a category's traits counts as one."""
    fields = msgspec.structs.asdict(definition)
    if isinstance(definition, Category):
        fields |= msgspec.structs.asdict(fields.pop("traits"))
        if definition.is_group:
            fields["procedure"] = None
    return fields


def _format_value(value: Any) -> str | None:
    if isinstance(value, tuple):
        return ",".join(value) or None
    if isinstance(value, Remit):
        return ";".join((value.supervisor, ",".join(value.categories), ",".join(value.places), value.kind))
    if isinstance(value, bool):
        return "yes" if value else None
    return None if value in {None, ""} else str(value)
