"""Views of reference data: places, categories, departments, working days and hours."""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Traits
from contracts.procedures import Procedure
from contracts.registry.views.category_sheets import CategoryPreview
from contracts.registry.views.imports import ImportState
from contracts.registry.views.units import UnitRow, UnlistedDepartment
from contracts.tables import TableMatch
from contracts.vocabulary import ChosenPlace


class EarlierName(msgspec.Struct, frozen=True, kw_only=True):
    """A former name, used up to, but not including, the day `until`.

    A category's name says which `meaning` of the code it stood for.
    """

    until: date
    name_zh: str
    name_en: str
    meaning: int | UnsetType = UNSET


class PlaceView(msgspec.Struct, frozen=True, kw_only=True):
    """A place in the tree. Buildings and the centres of grids have a position (WGS-84).

    For a place that has ended, `successors` lists the places that took over its parts, the main heir first.
    A community's `parent` is a street or the district; `street` is then that street's name. `qualifier` is
    the same name, on a community that has a namesake and on its grids: show it before their names. `number`
    is the district's own code for the place.
    """

    code: str
    tier: str
    parent: str | None
    name_zh: str
    name_en: str
    fictional: bool
    valid_from: date
    valid_to: date | None
    longitude_deg: float | None = None
    latitude_deg: float | None = None
    earlier_names: tuple[EarlierName, ...] = ()
    successors: tuple[str, ...] = ()
    street: str | UnsetType = UNSET
    qualifier: str | UnsetType = UNSET
    number: str | UnsetType = UNSET


class GridFound(msgspec.Struct, frozen=True, kw_only=True):
    """The grid that was found, or None; with `place` if it was found by a building or a part of one.

    `by_home` is true if nothing but the caller's home leads to it.
    """

    grid: str | None
    place: ChosenPlace | UnsetType = UNSET
    by_home: bool | UnsetType = UNSET


class CategoryView(msgspec.Struct, frozen=True, kw_only=True):
    """A category. First-level categories have no parent, kind, department, urgency or limit.

    If `small` is true, its cases may be settled on the spot. If `photos` is true, photos from before and
    after are required. No new cases can use the category from `valid_to` on. `procedure` is how its cases are
    handled.
    """

    code: str
    parent: str | None
    name_zh: str
    name_en: str
    kind: str | None
    department: str | None
    urgency: str | None
    limit: str | None
    small: bool
    photos: bool = False
    valid_to: date | None = None
    earlier_names: tuple[EarlierName, ...] = ()
    procedure: Procedure | msgspec.UnsetType = msgspec.UNSET
    traits: Traits | UnsetType = UNSET
    street_leads: bool | UnsetType = UNSET


class DepartmentView(msgspec.Struct, frozen=True, kw_only=True):
    """A department.

    A `removed` department gets no new orders. A `browser_only` department has no queue. A department with
    `is_local`, such as a property company, works in some places only. `number` is the district's own for it.
    """

    code: str
    name_zh: str
    name_en: str
    former: str
    earlier_names: tuple[EarlierName, ...] = ()
    removed: bool | UnsetType = UNSET
    browser_only: bool | UnsetType = UNSET
    is_local: bool | UnsetType = UNSET
    number: str | UnsetType = UNSET


class ChangedDay(msgspec.Struct, frozen=True, kw_only=True):
    """A day that becomes a working day, or a day off."""

    day: date
    works: bool


class CalendarView(msgspec.Struct, frozen=True, kw_only=True):
    """The working days of a year: Monday to Friday without the `holidays`, plus the `working_weekends`.

    The calendar of a `provisional` year is not published yet. `working_days` is the number for the whole
    year. When a holiday notice is sent in, the answer lists the notice's `changes`; `is_partial` is true if
    the notice leaves the other days as they are.
    """

    year: int
    version: str
    provisional: bool
    holidays: tuple[date, ...]
    working_weekends: tuple[date, ...]
    working_days: int
    working_hours: str = ""
    changes: tuple[ChangedDay, ...] = ()
    is_partial: bool = False


class ReferenceKind(StrEnum):
    """The kinds of reference data that change item by item."""

    PLACE = "place"  # 地点
    DEPARTMENT = "department"  # 部门
    CATEGORY = "category"  # 类别
    WORKING_HOURS = "working_hours"  # 工作时间


class ChangedField(msgspec.Struct, frozen=True, kw_only=True):
    """A field of a definition before and after a change; null where it was or is empty."""

    field: str
    before: str | None
    after: str | None


class ReferenceChange(msgspec.Struct, frozen=True, kw_only=True):
    """A change to reference data. `by` is its author's account, or `system` for the command line.

    `version` is the resulting version number of the reference data, null before the day `on`. Working hours
    have the code `district`, and are named by their times.
    """

    kind: ReferenceKind
    code: str
    on: date
    name_zh: str
    name_en: str
    fields: tuple[ChangedField, ...]
    version: int | None
    by: str


class ReferenceChanges(msgspec.Struct, frozen=True, kw_only=True):
    """Changes, and the present version of the reference data: 0 before the first change."""

    version: int
    items: tuple[ReferenceChange, ...]


class ReferenceTable(msgspec.Struct, frozen=True, kw_only=True):
    """The current items of one kind as CSV, in the columns used for loading."""

    content: str


class CommunityAdditions(msgspec.Struct, frozen=True, kw_only=True):
    """A community that a file adds, or adds grids to, with the Chinese names of these grids."""

    name_zh: str
    street: str | None
    is_new: bool
    grids: tuple[str, ...]
    # The district's own codes of the community and its new grids, by their names.
    numbers: dict[str, str] | UnsetType = UNSET


class ReferenceSheet(StrEnum):
    """The kinds of sheet that districts keep in forms of their own."""

    CATEGORIES = "categories"  # 类别表
    UNITS = "units"  # 单位表
    COMMUNITIES = "communities"  # 社区和网格名单


class ChangeTotal(msgspec.Struct, frozen=True, kw_only=True):
    """How many items of a kind a file adds, changes and closes."""

    kind: ReferenceKind
    added: int
    changed: int
    closed: int


class ReferenceOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """What a file changes: the number of changes, the new communities and grids, and the first 1,000 others.

    `unlisted` counts the remaining ones. `unused_columns` are the headings of columns that are not imported.
    A district's own sheet says what it `holds`, and how its columns `match`; a sheet of categories is shown
    in `categories` instead of `others`. `streets` and `offices` name the new streets and their offices.
    """

    changed: int
    communities: tuple[CommunityAdditions, ...]
    others: tuple[ReferenceChange, ...]
    unused_columns: tuple[str, ...] = ()
    streets: tuple[str, ...] = ()
    offices: tuple[str, ...] = ()
    # Every row of a list of units, as it was understood.
    units: tuple[UnitRow, ...] | UnsetType = UNSET
    unlisted_departments: tuple[UnlistedDepartment, ...] | UnsetType = UNSET
    unlisted: int | UnsetType = UNSET
    totals: tuple[ChangeTotal, ...] | UnsetType = UNSET
    holds: ReferenceSheet | UnsetType = UNSET
    match: TableMatch | UnsetType = UNSET
    categories: CategoryPreview | UnsetType = UNSET


class ReferenceRefusal(msgspec.Struct, frozen=True, kw_only=True):
    """Why a file is refused, as in a problem document."""

    code: str
    detail: str
    fields: dict[str, str | int | float | bool | None]


class ReferenceJobView(msgspec.Struct, frozen=True, kw_only=True):
    """The progress of a file of reference data: `handled` of `rows` in the present state.

    Once it is `done` it has an `outcome`, and once it is `refused` a `refusal`. If further rows are faulty,
    `more_refusals` lists them, and `unlisted_refusals` counts those beyond the list. `unchecked` is true if
    the check gave up before the end of the file.
    """

    job_id: UUID
    state: ImportState
    dry_run: bool
    rows: int = 0
    handled: int = 0
    outcome: ReferenceOutcome | None = None
    refusal: ReferenceRefusal | None = None
    more_refusals: tuple[ReferenceRefusal, ...] | UnsetType = UNSET
    unlisted_refusals: int | UnsetType = UNSET
    unchecked: bool | UnsetType = UNSET


class RemitView(msgspec.Struct, frozen=True, kw_only=True):
    """The places and categories of a `property` company or a `street` office, and its supervising bureau."""

    kind: str
    supervisor: str
    places: tuple[str, ...]
    categories: tuple[str, ...]


class DepartmentUse(msgspec.Struct, frozen=True, kw_only=True):
    """A department with its open orders and the categories that refer to it, now or after a scheduled change.

    The department can be removed once it has neither open orders nor categories, unless the system needs it
    (`needed`).
    """

    department: DepartmentView
    categories: tuple[str, ...]
    needed: bool
    open_orders: int = 0
    remit: RemitView | UnsetType = UNSET


class DepartmentUses(msgspec.Struct, frozen=True, kw_only=True):
    """Every department, including removed ones, by code."""

    items: tuple[DepartmentUse, ...]
    # The categories that a remit may name, by its kind.
    local_categories: dict[str, tuple[str, ...]] | UnsetType = UNSET


class PlacePath(msgspec.Struct, frozen=True, kw_only=True):
    """A place with its full name and its grid.

    `within` has its own code and those of the places above it, but no street's: its office has no say there.
    """

    code: str
    tier: str
    name_zh: str
    name_en: str
    grid: str | None
    within: tuple[str, ...]
