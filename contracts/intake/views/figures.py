"""Views of the figures, the archive's log and the cockpit 驾驶舱."""

from datetime import date, datetime
from uuid import UUID

import msgspec


class FigureView(msgspec.Struct, frozen=True, kw_only=True):
    """A figure: two whole numbers and their quotient to six places, which is null if the denominator is 0."""

    figure: str
    numerator: int
    denominator: int
    value: str | None


class GroupFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of one group: a community, a grid, a department, a category, or `*` for the district."""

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


class FigureCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case behind a figure, and its contribution to the numerator and the denominator."""

    case_id: UUID
    number: str
    day: date
    numerator: int
    denominator: int


class FigureCases(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the cases behind one figure of one group, and the counters that the figure is made of."""

    scope: str
    group: str
    figure: str
    numerator_of: tuple[str, ...]
    denominator_of: tuple[str, ...]
    items: tuple[FigureCase, ...]
    next_cursor: str | None


class GroupWork(msgspec.Struct, frozen=True, kw_only=True):
    """The workload of a community or a department: two counts for a period, and two current ones.

    `reported` and `closed` count the cases reported or closed in the period, `open` those open now, and
    `late` how many of these are overdue. A department's counts cover the cases that it leads; `open` only
    those currently with it.
    """

    group: str
    reported: int
    closed: int
    open: int
    late: int


class Workload(msgspec.Struct, frozen=True, kw_only=True):
    """The cases reported and closed from `since` up to, not including, `until`, and those open at `at`."""

    since: date
    until: date
    at: datetime
    communities: tuple[GroupWork, ...]
    departments: tuple[GroupWork, ...]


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
    """The cases at one of the six steps: `late` are past their due time, `today` are due later today.

    Step 5 has those that are closed and not archived yet, step 6 all that are archived.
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


class RankedGroup(msgspec.Struct, frozen=True, kw_only=True):
    """A group's rank by one rate. Below the minimum volume `few` is true and `rank` null."""

    group: str
    rank: int | None
    few: bool
    numerator: int
    denominator: int


class PeriodCount(msgspec.Struct, frozen=True, kw_only=True):
    """The cases reported from the day `since` up to, not including, `until`.

    `headline` are those that grid workers reported, without disputes, petitions and matters settled on the
    spot; with `headline_closed` they are the completion rate 办结率 of that period.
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


class CurrentCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case behind a number of the overview; `excerpt` is the beginning of its text."""

    case_id: UUID
    number: str
    state: str
    community: str
    grid: str
    category: str | None
    department: str | None
    due_at: datetime | None
    reported_at: datetime
    excerpt: str


class CurrentCases(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the cases behind a number, oldest first."""

    items: tuple[CurrentCase, ...]
    next_cursor: str | None


class Overview(msgspec.Struct, frozen=True, kw_only=True):
    """The current cases by step and group, and the results of the last six months.

    `communities` and `departments` have the groups with open cases, `grids` too. The completion rates of
    communities and the on-time rates of departments count the cases reported from `since` up to, not
    including, `until`; they are those of `GET /figures`. `days` are the last thirty, `months` the last
    twelve, the present ones included. `moved` begins with the latest.
    """

    at: datetime
    steps: tuple[StepCount, ...]
    communities: tuple[GroupCount, ...]
    departments: tuple[GroupCount, ...]
    grids: tuple[GroupCount, ...]
    since: date
    until: date
    completion: tuple[RankedGroup, ...]
    on_time: tuple[RankedGroup, ...]
    days: tuple[PeriodCount, ...]
    months: tuple[PeriodCount, ...]
    moved: tuple[Movement, ...]
