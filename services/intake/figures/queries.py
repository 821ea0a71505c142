"""Query handlers for figures and rankings."""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date, datetime, timedelta
from typing import NamedTuple

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Condition, inline
from chassis.data.working_years import read_calendar
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_anyone, answer_in_context
from chassis.refusal import Forbidden, Invalid
from chassis.working_time import count_working_days
from contracts.intake.queries import GetFigures, RankCommunities
from contracts.intake.table import TableFilters
from contracts.intake.views import figures as views
from contracts.vocabulary import Role
from services.intake.figures import reads
from services.intake.figures.formulas import (
    ALL_FIGURES,
    CAPACITY,
    RANKED,
    Figure,
    Formula,
    RankingEntry,
    compute_ratio,
    get_formula,
    rank_groups,
)
from services.intake.figures.reads import Period
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.reference.regrouping import Regrouping, load_regrouping

HALF_A_YEAR = timedelta(days=183)
MAX_PERIOD = timedelta(days=3660)
MINIMUM_VOLUME = 10
MAX_PAGE_SIZE = 500
_MAY_SEE_GRIDS = (Role.DISPATCHER, Role.INSPECTOR, Role.ARCHIVIST, Role.OPERATOR, Role.CLERK, Role.COMMITTEE)


def get_figures(database: Database, context: Context, query: GetFigures) -> views.Figures:
    """Return all figures for each group of a scope.

    A grid's figures describe a single worker, so only supervising roles may see them. Raises: Invalid,
    Forbidden.
    """
    scope = _parse_scope(query.scope)
    principal = context.principal
    if scope in {Scope.GRID, Scope.UNIT} and (principal is None or not principal.has(*_MAY_SEE_GRIDS)):
        raise Forbidden
    with database.reading() as connection:
        now = cell_now(connection)
        calendar = read_calendar(connection)
        period = _parse_period(query, today=to_local_day(now))
        working_days = count_working_days(period.since, period.last, calendar)
        cut_on = query.cut_on if scope is Scope.COMMUNITY else None
        counted = count_groups(connection, scope, period, now=now, working_days=working_days, cut_on=cut_on)
    return views.Figures(
        scope=scope,
        since=period.since,
        until=period.until,
        at=now,
        working_days=working_days,
        provisional=calendar.is_provisional(period.since, period.last),
        groups=tuple(
            views.GroupFigures(group=group, figures=tuple(_build_view(each, counts) for each in ALL_FIGURES))
            for group, counts in sorted(counted.items())
        ),
    )


def count_groups(
    connection: Connection,
    scope: Scope,
    period: Period,
    *,
    now: datetime,
    working_days: int = 0,
    cut_on: date | None = None,
) -> dict[str, dict[str, int]]:
    """Return the counters of each group of a scope, using the given connection and time.

    Cases count for today's places or, with `cut_on`, for the community that their grid had on that day.
    A place above the scope's level is a group of its own, which has no grids and so no `CAPACITY`.
    """
    places = load_regrouping(connection, on=cut_on)
    counted = reads.load_counters(connection, scope, period, places, now=now)
    communities = reads.load_grid_communities(connection, period, places)
    for group, grids in _count_grids(scope, counted, communities, places).items():
        counted.setdefault(group, {})[CAPACITY] = grids * working_days
    return counted


def get_ranking(database: Database, query: RankCommunities) -> views.Ranking:
    """Return the communities ranked by one rate. Raises: Invalid."""
    figure = _parse_figure(query.figure)
    if figure not in RANKED:
        raise Invalid("not one of the choices", field="figure")
    if query.minimum_volume < 0:
        raise Invalid("must not be negative", field="minimum_volume")
    with database.reading() as connection:
        now = cell_now(connection)
        period = _parse_period(query, today=to_local_day(now))
        counted = count_groups(connection, Scope.COMMUNITY, period, now=now)
    return views.Ranking(
        figure=figure,
        since=period.since,
        until=period.until,
        at=now,
        minimum_volume=query.minimum_volume,
        communities=tuple(
            views.RankedCommunity(
                community=each.community,
                rank=each.rank,
                few=each.few,
                numerator=each.ratio.numerator,
                denominator=each.ratio.denominator,
                value=each.ratio.value,
            )
            for each in rank_communities(counted, figure, minimum_volume=query.minimum_volume)
        ),
    )


def rank_communities(
    counted: Mapping[str, Mapping[str, int]], figure: Figure, *, minimum_volume: int
) -> Iterable[RankingEntry]:
    """Rank communities by one rate, given the result of `count_groups`. Groups without grids are skipped."""
    rates = {group: compute_ratio(figure, counts) for group, counts in counted.items() if CAPACITY in counts}
    return rank_groups(rates, minimum_volume=minimum_volume)


class FigureCondition(NamedTuple):
    """SQL conditions that a row of `figure_case` is behind a figure, and that it is in the numerator."""

    condition: Condition
    counts: Condition
    is_rate: bool


def build_figure_condition(
    connection: Connection, query: TableFilters, figure: str, *, now: datetime
) -> FigureCondition:
    """Return the SQL that selects the cases behind a figure. Raises: Invalid."""
    formula = _parse_formula(figure)
    period = _parse_period(query, today=to_local_day(now))
    scope = _parse_scope(query.scope or Scope.DISTRICT)
    added = reads.build_contribution(
        scope, query.group or WHOLE_DISTRICT, formula, period, load_regrouping(connection), now=now
    )
    return FigureCondition(
        condition=added.is_counted,
        counts=added.numerator > inline(0),
        is_rate=formula.numerator != formula.denominator,
    )


def _count_grids(
    scope: Scope, counted: Iterable[str], communities: dict[str, str], places: Regrouping
) -> dict[str, int]:
    """Return the number of grids in each group; a department counts all grids of the district."""
    if scope is Scope.GRID:
        return Counter(places.successors.get(grid, grid) for grid in communities)
    if scope is Scope.COMMUNITY:
        return Counter(communities.values())
    if scope is Scope.STREET:
        return Counter(places.streets.get(each, each) for each in communities.values())
    groups = {WHOLE_DISTRICT} if scope is Scope.DISTRICT else set(counted)
    return dict.fromkeys(groups, len(communities))


def _build_view(figure: str, counts: Mapping[str, int]) -> views.FigureView:
    found = compute_ratio(figure, counts)
    numerator, denominator = found
    return views.FigureView(figure=figure, numerator=numerator, denominator=denominator, value=found.value)


def _parse_scope(name: str) -> Scope:
    try:
        return Scope(name)
    except ValueError as error:
        raise Invalid("not one of the choices", field="scope") from error


def _parse_formula(name: str) -> Formula:
    try:
        return get_formula(name)
    except ValueError as error:
        raise Invalid("not one of the choices", field="figure") from error


def _parse_figure(name: str) -> Figure:
    try:
        return Figure(name)
    except ValueError as error:
        raise Invalid("not one of the choices", field="figure") from error


def _parse_period(query: GetFigures | RankCommunities | TableFilters, *, today: date) -> Period:
    """Return the query's period; the default is the past half year. Raises: Invalid."""
    end = query.until or today + timedelta(days=1)
    begin = query.since or end - HALF_A_YEAR
    if not timedelta() < end - begin <= MAX_PERIOD:
        raise Invalid(f"the period must end after it begins, within {MAX_PERIOD.days} days", field="until")
    return Period(begin, end)


QUERIES = (
    answer_in_context(GetFigures, get_figures),
    answer_anyone(RankCommunities, get_ranking),
)
