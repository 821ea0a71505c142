"""The two-level tree of categories 类别. Pure."""

import re
from collections.abc import Collection, Iterable
from datetime import date

import msgspec

from contracts.registry.events import CategoryDefined
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation.errors import UnclassifiableError

_LIMIT = re.compile(r"[1-9]\d*(h|wh|wd|d)")
_FIRST, _SECOND = re.compile(r"\d{2}"), re.compile(r"\d{4}")


class Category(msgspec.Struct, frozen=True, kw_only=True):
    """A category, in force from `valid_from` up to, but not including, `valid_to`.

    A first-level category has only a name. A second-level category has a kind, a default department, an
    urgency and a time limit (`2h`, `3wd`, `30d`). If `small` is true, its cases may be settled on the spot.
    If `photos` is true, photos of the repair are required.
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

    def to_event(self) -> CategoryDefined | None:
        """Return the event for the other services, or None for the first level."""
        if self.parent is None:
            return None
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
        )


def check_categories(categories: Iterable[Category], *, departments: Collection[str]) -> None:
    """Check that the categories make a tree of two levels. Raises: UnclassifiableError."""
    by_code: dict[str, Category] = {}
    for category in categories:
        if category.code in by_code:
            raise UnclassifiableError(category.code, "defined_twice")
        by_code[category.code] = category
    first = {code for code, category in by_code.items() if category.parent is None}
    for category in by_code.values():
        if category.parent is None:
            _check_first_level(category)
        else:
            _check_second_level(category, first=first, departments=departments)


def _check_first_level(category: Category) -> None:
    details = (category.kind, category.department, category.urgency, category.limit)
    if _FIRST.fullmatch(category.code) is None or any(detail is not None for detail in details):
        raise UnclassifiableError(category.code, "unfit_first_level")


def _check_second_level(category: Category, *, first: Collection[str], departments: Collection[str]) -> None:
    category.to_event()
    if category.parent not in first or category.code[:2] != category.parent:
        raise UnclassifiableError(category.code, "first_level_missing")
    if _SECOND.fullmatch(category.code) is None:
        raise UnclassifiableError(category.code, "four_digits")
    if category.department not in departments:
        raise UnclassifiableError(category.code, "unknown_department")
    if _LIMIT.fullmatch(category.limit or "") is None:
        raise UnclassifiableError(category.code, "no_limit")
