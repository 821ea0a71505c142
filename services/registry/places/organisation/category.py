"""The tree of categories 类别, which has up to three levels. Pure."""

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import date

import msgspec

from contracts.categories import Traits
from contracts.registry.events import CategoryDefined
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation.errors import UnclassifiableError

MAX_LEVELS = 3
# What a group lacks. Dispatch keeps which of these held on which day.
TASK = ("kind", "department", "urgency", "limit")
CODE = re.compile(r"[A-Za-z0-9-]{1,32}")
_LIMIT = re.compile(r"[1-9]\d*(h|wh|wd|d)")


class Category(msgspec.Struct, frozen=True, kw_only=True):
    """A category, in force from `valid_from` up to, but not including, `valid_to`.

    A group has only a name. A category that cases can have stands below a group, and has a kind, a default
    department, an urgency and a time limit (`2h`, `3wd`, `30d`). If `small` is true, its cases may be settled
    on the spot. If `photos` is true, photos of the repair are required. If `street_leads` is true, the street
    office of a case's place leads it, and `department` only where there is none.
    """

    code: str
    parent: str | None
    name_zh: str
    name_en: str
    kind: Kind | None
    department: str | None
    urgency: Urgency | None
    limit: str | None
    small: bool
    photos: bool = False
    valid_from: date
    valid_to: date | None = None
    traits: Traits = Traits()
    street_leads: bool = False

    @property
    def is_group(self) -> bool:
        """Whether it only gathers other categories, so that no case can have it."""
        return all(getattr(self, field) is None for field in TASK)

    def is_closed_on(self, day: date) -> bool:
        """Return whether it has ended by a day."""
        return self.valid_to is not None and self.valid_to <= day

    def to_event(self, groups: tuple[str, ...] = ()) -> CategoryDefined | None:
        """Return the event for the other services, or None for a group.

        `groups` are the codes above it, if there are more than its parent's. Raises: UnclassifiableError.
        """
        if self.is_group:
            return None
        if self.parent is None:
            raise UnclassifiableError(self.code, "unfit_first_level")
        if self.kind is None or self.department is None or self.urgency is None or self.limit is None:
            raise UnclassifiableError(self.code, "task_missing")
        return CategoryDefined(
            code=self.code,
            parent=self.parent,
            name_zh=self.name_zh,
            name_en=self.name_en,
            kind=self.kind,
            department=self.department,
            urgency=self.urgency,
            limit=self.limit,
            small=self.small,
            photos=self.photos,
            valid_from=self.valid_from,
            valid_to=self.valid_to,
            traits=self.traits,
            groups=groups or (self.parent,),
            street_leads=self.street_leads,
        )


def list_groups(category: Category, by_code: Mapping[str, Category]) -> tuple[str, ...]:
    """Return the codes of the groups above a category, from the top down. It stops at a cycle."""
    found: list[str] = []
    parent = category.parent
    while parent is not None and parent not in found:
        found.append(parent)
        parent = by_code[parent].parent if parent in by_code else None
    return tuple(reversed(found))


def check_categories(
    categories: Iterable[Category], *, departments: Collection[str], on: date = date.min
) -> None:
    """Check that the categories make a tree on the day `on`. Raises: UnclassifiableError."""
    by_code: dict[str, Category] = {}
    for category in categories:
        if category.code in by_code:
            raise UnclassifiableError(category.code, "defined_twice")
        by_code[category.code] = category
    for category in by_code.values():
        if CODE.fullmatch(category.code) is None:
            raise UnclassifiableError(category.code, "unfit_category_code")
        if not category.is_group:
            _check_task(category, departments)
        if category.parent is not None:
            _check_position(category, by_code.get(category.parent), list_groups(category, by_code), on)


def _check_position(category: Category, parent: Category | None, groups: tuple[str, ...], on: date) -> None:
    if parent is None or category.code in groups:
        raise UnclassifiableError(category.code, "first_level_missing")
    # A closed category stays where its cases had it, whatever has become of the codes above it.
    if category.is_closed_on(on):
        return
    if not parent.is_group:
        raise UnclassifiableError(category.code, "parent_has_task", parent=parent.name_zh)
    if len(groups) >= MAX_LEVELS:
        raise UnclassifiableError(category.code, "fourth_level")
    if category.is_group and len(groups) == MAX_LEVELS - 1:
        raise UnclassifiableError(category.code, "task_missing")


def _check_task(category: Category, departments: Collection[str]) -> None:
    category.to_event()
    if category.department not in departments:
        raise UnclassifiableError(category.code, "unknown_department")
    if _LIMIT.fullmatch(category.limit or "") is None:
        raise UnclassifiableError(category.code, "no_limit")
