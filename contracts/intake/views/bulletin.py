"""The facts of a period's bulletin 通报, with its table of units 考核. See docs/reference/bulletin.md.

A frozen month is a stored `Bulletin`, so a new field needs a default, and any other change a migration.

Names are Chinese, as they were when the bulletin was read. The code `-` stands for the rest of a table, and
has an empty name. A number opens its cases in the table of cases, with `since`, `until` and the filters that
its docstring gives.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.intake.views.recurring import ProblemStep
from contracts.intake.views.review import Share, WayFigures
from contracts.limits import limited

REST = "-"
FULL_SCORE = 100
_Weight = Annotated[int, limited(minimum=0, maximum=FULL_SCORE)]


class Weights(msgspec.Struct, frozen=True, kw_only=True):
    """分值: the points that each rate can earn. They add up to 100."""

    response: _Weight
    on_time: _Weight
    resolution: _Weight
    overall_satisfaction: _Weight


OFFERED_WEIGHTS = Weights(response=10, on_time=20, resolution=35, overall_satisfaction=35)


class Results(msgspec.Struct, frozen=True, kw_only=True):
    """The number of valid cases (承办量) and the four rates: 响应率, 按期办结率, 解决率 and 满意率.

    To list the cases behind a field, pass its name as the filter `figure`. Add `counts=true` for the cases in
    a rate's numerator, or `counts=false` for the others.
    """

    reported: int
    response: Share
    on_time: Share
    resolution: Share
    overall_satisfaction: Share


class ComparedPeriod(msgspec.Struct, frozen=True, kw_only=True):
    """The district's results in an earlier period.

    If the bulletin's period has not ended, this one is cut to the same number of days.
    """

    since: date
    until: date
    results: Results


class Volume(msgspec.Struct, frozen=True, kw_only=True):
    """What became of the reports. In these sums, "reported" is the district's number of valid cases.

    - `received` = `merged` + `cancelled` + reported
    - reported = `assigned` + `spot` + `other`: led by a unit of the tables, settled on the spot, or neither
    - reported = `closed` + `open` + `refused`
    """

    received: int
    merged: int
    cancelled: int
    assigned: int
    spot: int
    other: int
    closed: int
    open: int
    refused: int


class Source(StrEnum):
    """Who brought a case in."""

    CITY = "city"  # 市级转办
    GRID_WORKER = "grid_worker"  # 网格员上报
    RESIDENT = "resident"  # 居民自己反映
    DESK = "desk"  # 窗口和来电
    OTHER = "other"  # 其他: resolutions, watches and the like


class SourceCount(msgspec.Struct, frozen=True, kw_only=True):
    """The valid cases from one source."""

    source: Source
    reported: int


class LabelCount(msgspec.Struct, frozen=True, kw_only=True):
    """The city's valid tickets with one source or kind; `label` is empty if the city gave none.

    Filters: `figure=reported`, and `source` or `ticket_kind`.
    """

    label: str
    reported: int


class GroupVolume(msgspec.Struct, frozen=True, kw_only=True):
    """The valid cases of a category or a community, in this period and in the one before.

    `households` counts distinct homes, including those of merged reports, so it cannot be summed over groups.
    One last group holds the unclassified cases, or the confidential ones, which count for no place.

    Filters: `figure=reported`, `scope=category` or `community`, and `group`.
    """

    code: str
    name: str
    reported: int
    reported_before: int
    households: int
    households_before: int


class CaseNumber(msgspec.Struct, frozen=True, kw_only=True):
    """The id and number of a case. A case that becomes private is removed even from a frozen bulletin."""

    case_id: UUID
    number: str


class BulletinPlace(msgspec.Struct, frozen=True, kw_only=True):
    """A hot place, counted as by `GET /hot-places`; `GET /hot-places/cases` opens it by its `code`.

    `area` 属地 is the name of an estate's community or of a village's street, and may be empty. `category` is
    the name of its commonest category, which has `category_cases`; the `example` is one of them.
    """

    code: str
    name: str
    area: str
    cases: int
    open: int
    category: str
    category_cases: int
    example: CaseNumber | None


class BulletinProblem(msgspec.Struct, frozen=True, kw_only=True):
    """A recurring problem with `new` reports in the period, and `cases` from `first_on` to the period's end.

    `place` is the name of its estate or community, `category` and `lead` those of its commonest ones; each
    may be empty. `open` and `reworked` are among `cases`. `GET /recurring-problems/{problem_id}` opens it.
    """

    problem_id: UUID
    place: str
    category: str
    lead: str
    first_on: date
    cases: int
    new: int
    open: int
    reworked: int
    status: ProblemStep | None
    example: CaseNumber | None


class UnitGroup(StrEnum):
    """The units that are compared with each other."""

    BUREAUS = "bureaus"  # 区直部门和企业
    STREETS = "streets"  # 镇街和区直管社区
    VILLAGES = "villages"  # 镇街所辖村（社区）: the cases that they lead themselves. They get no scores.


class AssessedUnit(msgspec.Struct, frozen=True, kw_only=True):
    """How a department, a street office or a community did with the cases that it leads.

    `score` has two decimals, such as `97.80`. `score` and `rank` are null if the district has no weights, if
    the unit is a village, or if it has too `few` cases.

    Filters: `scope=unit`, `group` = `code`, and those of `Results`.
    """

    code: str
    name: str
    group: UnitGroup
    results: Results
    score: str | None = None
    rank: int | None = None
    few: bool = False


class UnitTable(msgspec.Struct, frozen=True, kw_only=True):
    """A group's units, by rank and then by their cases, and the sum of their results."""

    rows: tuple[AssessedUnit, ...]
    total: Results


class Units(msgspec.Struct, frozen=True, kw_only=True):
    """The table of units. The three groups and the `rest` (`scope=unit`, `group=-`) add up to `total`.

    `rest` counts the cases that have no lead, or whose lead must not be named. `total` equals the district's
    results, except in `on_time`. If a case moves to another unit after its limit was missed, it counts for
    both units, so the denominator is higher than the district's by `timed_again`.
    """

    bureaus: UnitTable
    streets: UnitTable
    villages: UnitTable
    rest: Results
    total: Results
    timed_again: int


class OverdueUnit(msgspec.Struct, frozen=True, kw_only=True):
    """The limits that a unit missed: `late` = `finished` + `open`, by the state of their cases.

    `cases` are up to ten of the open ones that it still leads, the longest overdue first.
    Filters: `figure=on_time`, `counts=false`, `scope=unit`, `group` = `code`; and `open=true`.
    """

    code: str
    name: str
    late: int
    finished: int
    open: int
    cases: tuple[CaseNumber, ...]


class Overdue(msgspec.Struct, frozen=True, kw_only=True):
    """The units that missed limits, those with the most first, and their sums."""

    rows: tuple[OverdueUnit, ...]
    late: int
    finished: int
    open: int


class FreezeStep(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody froze a month, or undid that. The gateway adds `by_name`."""

    frozen: bool
    at: datetime
    by: UUID
    by_name: str | None = None


class ChangedResults(msgspec.Struct, frozen=True, kw_only=True):
    """How the district (`*`) or a unit stood when the month was frozen, and how it stands now."""

    code: str
    name: str
    was: Results
    now: Results


class Bulletin(msgspec.Struct, frozen=True, kw_only=True):
    """The facts about the cases reported from `since` up to, not including, `until`, as known at `at`.

    `district` and `centre` are names. `sources` add up to the valid cases, and so do `categories` and
    `communities`; `ticket_sources` and `ticket_kinds` add up to the city's. All have the most cases first,
    and the rest last. `estates`, `villages` and `problems` are the first five; `problem_count` counts all
    problems with a report in the period. `ways` is empty in a district that never had streets.

    Once a month is frozen, it has `frozen_at`, and only `freezes` (the record, oldest first) and `changes`
    still change.
    """

    since: date
    until: date
    at: datetime
    district: str
    centre: str
    results: Results
    before: ComparedPeriod
    last_year: ComparedPeriod
    volume: Volume
    sources: tuple[SourceCount, ...]
    ticket_sources: tuple[LabelCount, ...]
    ticket_kinds: tuple[LabelCount, ...]
    categories: tuple[GroupVolume, ...]
    communities: tuple[GroupVolume, ...]
    estates: tuple[BulletinPlace, ...]
    villages: tuple[BulletinPlace, ...]
    problems: tuple[BulletinProblem, ...]
    problem_count: int
    weights: Weights | None
    minimum_volume: int
    units: Units
    overdue: Overdue
    ways: tuple[WayFigures, ...]
    frozen_at: datetime | None = None
    freezes: tuple[FreezeStep, ...] = ()
    changes: tuple[ChangedResults, ...] = ()


class OwnResults(msgspec.Struct, frozen=True, kw_only=True):
    """A unit's own row of a bulletin.

    `row` is null if the unit led no case. `ranked` is the number of units in its group that have a rank.
    """

    since: date
    until: date
    at: datetime
    frozen_at: datetime | None
    weights: Weights | None
    minimum_volume: int
    row: AssessedUnit | None
    ranked: int


class Assessment(msgspec.Struct, frozen=True, kw_only=True):
    """The district's weights, the `offered` ones, and the first days of its frozen months, latest first."""

    weights: Weights | None
    offered: Weights
    frozen_months: tuple[date, ...]


class AssessmentReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """When weights were set, or a month was frozen or unfrozen."""

    at: datetime
