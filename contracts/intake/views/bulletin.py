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
    """The number of valid tickets to which the city gave one source, such as 市长信箱, or one kind.

    `label` is that source or kind, and is empty if the city gave none. To list the cases, filter the table of
    cases by `figure=reported`, and by `source` or `ticket_kind`.
    """

    label: str
    reported: int


class GroupVolume(msgspec.Struct, frozen=True, kw_only=True):
    """The valid cases of a category or a community, in this period and in the one before.

    `households` counts distinct homes, including those of merged reports, so it cannot be summed over groups.
    The group with the code `-` holds the rest: among categories the unclassified cases, and among communities
    the confidential ones, which count for no place.

    To list the cases, filter the table of cases by `figure=reported`, `scope=category` or `scope=community`,
    and `group` = `code`.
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
    """An estate or village with many `cases`, of which some are still `open`, as in `GET /hot-places`.

    `area` 属地 is the name of an estate's community or of a village's street, and may be empty. `category` is
    the name of its commonest category, `category_cases` the number of cases in that, and `example` one of
    them. To list the cases, pass `code` to `GET /hot-places/cases`.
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
    """A recurring problem that was reported in the period. `GET /recurring-problems/{problem_id}` has more.

    `cases` counts its cases from `first_on` to the end of the period. Of these, `new` were reported in the
    period, `open` are still open, and `reworked` had to be done again. `place` names its estate or community,
    `category` its commonest category, and `lead` its commonest lead; each may be empty.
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
    the unit is a village, or if `few` is true: it has too few cases for a score.

    To list the cases, filter the table of cases by `scope=unit`, `group` = `code`, and as `Results` says.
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
    """The results of all units, in three groups. The groups and `rest` add up to `total`.

    `rest` counts the cases that have no lead, or whose lead must not be named. To list them, filter the table
    of cases by `scope=unit` and `group=-`.

    `total` equals the district's results, except in `on_time`. If a case moves to another unit after its
    limit was missed, it counts for both units, so the denominator is higher than the district's by
    `timed_again`.
    """

    bureaus: UnitTable
    streets: UnitTable
    villages: UnitTable
    rest: Results
    total: Results
    timed_again: int


class OverdueUnit(msgspec.Struct, frozen=True, kw_only=True):
    """How many time limits a unit missed (`late`), split by whether the case is `finished` or still `open`.

    `cases` are up to ten of the open cases that it still leads, the longest overdue first. To list all,
    filter the table of cases by `figure=on_time`, `counts=false`, `scope=unit` and `group` = `code`. Add
    `open=true` for only the open ones.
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
    """A month was frozen, or unfrozen if `frozen` is false, by the account `by`, whose name is `by_name`."""

    frozen: bool
    at: datetime
    by: UUID
    by_name: str | None = None


class ChangedResults(msgspec.Struct, frozen=True, kw_only=True):
    """A unit's results as they were frozen (`was`) and as they are `now`. The code `*` is the district."""

    code: str
    name: str
    was: Results
    now: Results


class Bulletin(msgspec.Struct, frozen=True, kw_only=True):
    """The facts about the cases reported from `since` up to, not including, `until`, as known at `at`.

    - `district` and `centre` are the names of the district and its guidance centre.
    - `before` is the previous period, and `last_year` the same period a year earlier.
    - `sources`, `categories` and `communities` each add up to the valid cases, and `ticket_sources` and
      `ticket_kinds` to the city's tickets. Each list has the most cases first, and the remainder last.
    - `estates`, `villages` and `problems` are the top five. `problem_count` counts all recurring problems
      with a report in the period.
    - A unit gets a score only if each weighted rate is based on at least `minimum_volume` cases.
    - `ways` compares handling through streets with direct handling. It is empty if there never were streets.
    - `frozen_at` is set for a frozen month. Only two fields then still change: `freezes`, the history of
      freezing and unfreezing, oldest first, and `changes`, the results that would be different today.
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
    """The results of one unit in the bulletin of a period.

    `row` is null if the unit led no case. `ranked` is the number of units in its group that have a rank. The
    other fields are as in `Bulletin`.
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
    """How the district scores its units, and which months are frozen.

    `weights` is null if units get no scores. `offered` are the weights that are suggested as a start.
    `frozen_months` has the first day of each frozen month, latest first.
    """

    weights: Weights | None
    offered: Weights
    frozen_months: tuple[date, ...]


class AssessmentReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """When weights were set, or a month was frozen or unfrozen."""

    at: datetime
