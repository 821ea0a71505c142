"""A district's own sheet of categories: what the operator chooses about it, and how it is understood."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.categories import Purpose, Traits
from contracts.procedures import Procedure
from contracts.vocabulary import Kind, Urgency

# As a `lead`: the street office of the place.
STREET_OFFICE = "street"
_Short = Annotated[str, msgspec.Meta(max_length=120)]


class CategoryChoice(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Corrections of what is proposed for one category, or for all categories of a group.

    `resembles` is the code of a standard category, or empty for none. `lead` is a department's code, or
    `street` for the street office of the place. `name_zh` settles a number that is listed with several names.
    """

    resembles: _Short | None = None
    procedure: Procedure | None = None
    kind: Kind | None = None
    urgency: Urgency | None = None
    limit: _Short | None = None
    lead: _Short | None = None
    publishable: bool | None = None
    personal: bool | None = None
    name_zh: _Short | None = None


class CategoryChoices(msgspec.Struct, frozen=True, kw_only=True):
    """Corrections by the code of a group or category, and the code of the category for a purpose.

    A built-in category is closed once a listed one takes its purposes, or is chosen to resemble it if it is
    an application. `close_rest` closes the others too, except those that the district needs. An empty code
    leaves a purpose where it is. `leads` has a lead for each of the preview's `unknown_leads`.
    """

    items: dict[str, CategoryChoice] = {}
    purposes: dict[Purpose, str] = {}
    leads: dict[str, _Short] = {}
    close_rest: bool = False


class ListedState(StrEnum):
    """What a sheet does to one of its categories."""

    NEW = "new"  # 新增
    REDEFINED = "redefined"  # 编号改作他用
    CHANGED = "changed"  # 修改
    UNCHANGED = "unchanged"  # 不变


class ListedCategory(msgspec.Struct, frozen=True, kw_only=True):
    """A group or category as it will be; a group has no `traits`. `row` is the first row that names it.

    `number` is what the sheet calls it, `replaces` the name that its code has had, and `names` all its names
    if the sheet has several. `proposed` lists the fields of `CategoryChoice` that the sheet leaves open.
    `unassigned` marks a category whose lead is left to the dispatcher.
    """

    code: str
    parent: str | None
    name_zh: str
    row: int
    state: ListedState
    number: str | None = None
    replaces: str | None = None
    names: tuple[str, ...] = ()
    kind: str | None = None
    urgency: str | None = None
    limit: str | None = None
    lead: str | None = None
    traits: Traits | None = None
    proposed: tuple[str, ...] = ()
    unassigned: bool = False


class NamedCategory(msgspec.Struct, frozen=True, kw_only=True):
    """A category that is not in the sheet. It has `moved_from` if the sheet takes its code."""

    code: str
    name_zh: str
    name_en: str
    moved_from: str | None = None


class PurposeHolder(msgspec.Struct, frozen=True, kw_only=True):
    """The category that will serve a purpose, and its lead. `fallback` is the one outside the sheet."""

    purpose: Purpose
    code: str
    name_zh: str
    lead: str | None
    fallback: NamedCategory | None = None


class CategoryPreview(msgspec.Struct, frozen=True, kw_only=True):
    """The sheet as a tree, each group before its members, and what becomes of the other categories.

    `closed` and `kept` are built-in categories. `standard` lists those that a category may resemble.
    `applications` are the standard ones whose built-in category nobody has replaced yet.
    `unknown_leads` are what the sheet names as leads, but is not on record.
    """

    items: tuple[ListedCategory, ...]
    purposes: tuple[PurposeHolder, ...]
    applications: tuple[NamedCategory, ...]
    closed: tuple[NamedCategory, ...]
    kept: tuple[NamedCategory, ...]
    standard: tuple[NamedCategory, ...]
    unknown_leads: tuple[str, ...]
