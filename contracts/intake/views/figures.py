"""Views of the figures, the archive's log and the cockpit 驾驶舱."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning
from contracts.intake.views.danger import LiveDanger


class FigureView(msgspec.Struct, frozen=True, kw_only=True):
    """A figure: two whole numbers and their quotient to six places, which is null if the denominator is 0."""

    figure: str
    numerator: int
    denominator: int
    value: str | None


class GroupFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of one group: a place, a department, a category, or `*` for the district's total."""

    group: str
    figures: tuple[FigureView, ...]


class Figures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of the cases reported from `since` up to, not including, `until`, as of `at`.

    They are `provisional` if a year of the period has no published calendar of working days yet.
    """

    scope: str
    since: date
    until: date
    at: datetime
    working_days: int
    provisional: bool
    groups: tuple[GroupFigures, ...]


class RankedCommunity(msgspec.Struct, frozen=True, kw_only=True):
    """A community's rank by one rate. Below the minimum volume `few` is true and `rank` null."""

    community: str
    rank: int | None
    few: bool
    numerator: int
    denominator: int
    value: str | None


class Ranking(msgspec.Struct, frozen=True, kw_only=True):
    """Communities by one rate, best first. Equal rates share a rank, and the next rank is skipped."""

    figure: str
    since: date
    until: date
    at: datetime
    minimum_volume: int
    communities: tuple[RankedCommunity, ...]


class GroupWork(msgspec.Struct, frozen=True, kw_only=True):
    """The workload of a community or a department.

    `reported` and `closed` count the cases reported and closed in the period. `open` counts the cases that
    are open at `at`, and `late` counts the overdue cases among them. A department's counts cover the cases
    that it leads; its `open` count covers only the cases that are with the department at the time `at`.
    """

    group: str
    reported: int
    closed: int
    open: int
    late: int


class LateCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case that was overdue with `department` at the end of a period; a private one has no `category`."""

    case_id: UUID
    number: str
    community: str
    category: str | None
    department: str | None
    due_at: datetime


class Workload(msgspec.Struct, frozen=True, kw_only=True):
    """The cases reported and closed from `since` up to, not including, `until`, and those open at `at`.

    `at` is the end of the period if that is over, or else now. A period that is over has `late_cases`: the
    hundred that had been overdue with a department the longest.
    """

    since: date
    until: date
    at: datetime
    communities: tuple[GroupWork, ...]
    departments: tuple[GroupWork, ...]
    late_cases: tuple[LateCase, ...] | None = None


class LogHead(msgspec.Struct, frozen=True, kw_only=True):
    """The head of the archive's log: the Merkle root (hex) over `size` leaves, signed by `key`."""

    district: str
    size: int
    root: str
    time: datetime
    key: str
    signature: str


class LogLeaf(msgspec.Struct, frozen=True, kw_only=True):
    """A seal in the log; `index` counts from 0."""

    index: int
    case_id: UUID
    seal: str


class LogLeaves(msgspec.Struct, frozen=True, kw_only=True):
    """Consecutive leaves of the log; `next_index` is null at its end."""

    items: tuple[LogLeaf, ...]
    next_index: int | None


class StepCount(msgspec.Struct, frozen=True, kw_only=True):
    """The number of cases at one of the six steps.

    `late` counts the overdue cases, and `today` counts the cases due later today. Step 5 holds the cases that
    are closed but not yet archived; step 6 holds all archived cases.
    """

    step: int
    cases: int
    late: int
    today: int


class GroupCount(msgspec.Struct, frozen=True, kw_only=True):
    """The number of open cases in a community or a grid, or currently with a department."""

    group: str
    open: int
    late: int
    today: int


class PeriodCount(msgspec.Struct, frozen=True, kw_only=True):
    """The number of cases reported from the day `since` up to, not including, `until`.

    `headline` counts the cases that grid workers reported, excluding disputes, petitions and matters settled
    on the spot. `headline_closed` divided by `headline` is the completion rate 办结率 of the period.
    """

    since: date
    until: date
    reported: int
    headline: int
    headline_closed: int


class Movement(msgspec.Struct, frozen=True, kw_only=True):
    """A case's arrival at a step, without the person who moved it."""

    case_id: UUID
    at: datetime
    step: int
    category: str | None
    community: str
    meaning: Meaning | UnsetType = UNSET


class Overview(msgspec.Struct, frozen=True, kw_only=True):
    """The current cases by step and group, and the reports of the last days and months.

    `communities`, `departments` and `grids` list the groups that have open cases. `days` covers the last
    thirty days, today included, and `months` the last twelve, this one included. `moved` lists the
    latest movements of cases, newest first. `dangers` lists at most 100 dangers, beginning with those that
    are `certain` and that no rescuer has signed for.

    The overview of one community counts the cases there that the caller may see. It has no `moved`,
    and no archived cases. Its `days`, `months` and `dangers` leave out private cases.
    """

    at: datetime
    steps: tuple[StepCount, ...]
    communities: tuple[GroupCount, ...]
    departments: tuple[GroupCount, ...]
    grids: tuple[GroupCount, ...]
    days: tuple[PeriodCount, ...]
    months: tuple[PeriodCount, ...]
    moved: tuple[Movement, ...]
    dangers: tuple[LiveDanger, ...] = ()
