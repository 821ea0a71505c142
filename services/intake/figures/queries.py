"""Query handlers for figures and rankings."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date, datetime, timedelta
from typing import NamedTuple

from msgspec.structs import replace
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
    Ratio,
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
# No scope of its own: nothing is counted or published by it.
BY_STREET = "street"
_MAY_SEE_GRIDS = (Role.DISPATCHER, Role.INSPECTOR, Role.ARCHIVIST, Role.OPERATOR, Role.CLERK, Role.COMMITTEE)


def get_figures(database: Database, context: Context, query: GetFigures) -> views.Figures:
    """Return all figures for each group of a scope.

    A grid's figures describe a single worker, so only supervising roles may see them. Raises: Invalid,
    Forbidden.
    """
    if query.scope == BY_STREET:
        return _sum_by_street(database, query)
    scope, principal = _parse_scope(query.scope), context.principal
    if scope is Scope.GRID and (principal is None or not principal.has(*_MAY_SEE_GRIDS)):
        raise Forbidden
    return _load_figures(database, scope, query)


def _sum_by_street(database: Database, query: GetFigures) -> views.Figures:
    """Add up the figures of the communities that belong to each street office."""
    of_communities = _load_figures(database, Scope.COMMUNITY, query)
    with database.reading() as connection:
        streets = reads.load_streets(connection)
    members = defaultdict[str, list[views.GroupFigures]](list)
    for each in of_communities.groups:
        if each.group in streets:
            members[streets[each.group]].append(each)
    groups = tuple(
        views.GroupFigures(
            group=street,
            figures=tuple(build_figure_view(each, _sum_ratios(found, each)) for each in ALL_FIGURES),
        )
        for street, found in sorted(members.items())
    )
    return replace(of_communities, scope=BY_STREET, groups=groups)


def _sum_ratios(groups: Iterable[views.GroupFigures], figure: str) -> Ratio:
    found = [_find_ratio(each.figures, figure) for each in groups]
    return Ratio(sum(each.numerator for each in found), sum(each.denominator for each in found))


def _load_figures(database: Database, scope: Scope, query: GetFigures | RankCommunities) -> views.Figures:
    with database.reading() as connection:
        now = cell_now(connection)
        cut_on = query.cut_on if isinstance(query, GetFigures) and scope is Scope.COMMUNITY else None
        return compute_figures(
            connection, scope, _parse_period(query, today=to_local_day(now)), now=now, cut_on=cut_on
        )


def compute_figures(
    connection: Connection,
    scope: Scope,
    period: Period,
    *,
    now: datetime,
    cut_on: date | None = None,
    with_merged: bool = True,
) -> views.Figures:
    """Compute the figures for each group of a scope, as `count_groups` counts them.

    Without the merged reports, these are the figures and groups that follow from the published events.
    """
    calendar = read_calendar(connection)
    working_days = count_working_days(period.since, period.last, calendar)
    counted = count_groups(
        connection,
        scope,
        period,
        now=now,
        working_days=working_days,
        cut_on=cut_on,
        with_merged=with_merged,
    )
    names = ALL_FIGURES if with_merged else tuple(Figure)
    groups = tuple(
        views.GroupFigures(
            group=group, figures=tuple(build_figure_view(each, compute_ratio(each, counts)) for each in names)
        )
        for group, counts in sorted(counted.items())
    )
    return views.Figures(
        scope=scope,
        since=period.since,
        until=period.until,
        at=now,
        working_days=working_days,
        provisional=calendar.is_provisional(period.since, period.last),
        groups=groups,
    )


def count_groups(
    connection: Connection,
    scope: Scope,
    period: Period,
    *,
    now: datetime,
    working_days: int = 0,
    cut_on: date | None = None,
    with_merged: bool = True,
) -> dict[str, dict[str, int]]:
    """Return the counters of each group of a scope, using the given connection and time.

    Cases count for today's places or, with `cut_on`, for the community that their grid had on that day.
    """
    places = load_regrouping(connection, on=cut_on)
    counted = reads.load_counters(connection, scope, period, places, now=now, with_merged=with_merged)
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
    found = _load_figures(database, Scope.COMMUNITY, query)
    return rank_communities(found, figure, minimum_volume=query.minimum_volume)


def rank_communities(found: views.Figures, figure: Figure, *, minimum_volume: int) -> views.Ranking:
    """Rank the communities by one rate, given their figures."""
    rates = {each.group: _find_ratio(each.figures, figure) for each in found.groups}
    return views.Ranking(
        figure=figure,
        since=found.since,
        until=found.until,
        at=found.at,
        minimum_volume=minimum_volume,
        communities=tuple(
            views.RankedCommunity(
                community=each.community,
                rank=each.rank,
                few=each.few,
                numerator=each.ratio.numerator,
                denominator=each.ratio.denominator,
                value=each.ratio.value,
            )
            for each in rank_groups(rates, minimum_volume=minimum_volume)
        ),
    )


class FigureCondition(NamedTuple):
    """SQL conditions that a row of `figure_case` is behind a figure, and that it is in the numerator."""

    condition: Condition
    counts: Condition
    is_rate: bool


def build_figure_condition(
    connection: Connection, query: TableFilters, figure: str, *, now: datetime
) -> FigureCondition:
    """Return the SQL that selects the cases behind a figure. Raises: Invalid."""
    formula, period = _parse_formula(figure), _parse_period(query, today=to_local_day(now))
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
    groups = {WHOLE_DISTRICT} if scope is Scope.DISTRICT else set(counted)
    return dict.fromkeys(groups, len(communities))


def build_figure_view(figure: str, found: Ratio) -> views.FigureView:
    """Return the view of one figure."""
    numerator, denominator = found
    return views.FigureView(figure=figure, numerator=numerator, denominator=denominator, value=found.value)


def _find_ratio(shown: tuple[views.FigureView, ...], figure: str) -> Ratio:
    found = next(each for each in shown if each.figure == figure)
    return Ratio(found.numerator, found.denominator)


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
