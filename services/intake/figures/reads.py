"""Read-only SQL for the figures."""

from collections import Counter, defaultdict
from datetime import date, datetime, timedelta
from functools import reduce
from operator import add
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Expression, Query, equals_any, has_key, inline
from chassis.principal import COMMUNITY_WORK
from chassis.refusal import Invalid
from services.intake.figures import merged_ratings, models
from services.intake.figures.formulas import ADDED, OVERDUE, Formula
from services.intake.figures.groups import build_group, get_unit
from services.intake.figures.tally import COUNTERS, MISSED, NO_PLACE, Scope
from services.intake.reference.regrouping import Regrouping

# The group of the cases that have no category. It has no stored sums, and is not published.
UNCLASSIFIED = "-"
f = models.cases.c
# A row of `figure_case` is from the days between the parameters `since` and `until`.
IS_IN_PERIOD = sa.and_(f.day >= sa.bindparam("since"), f.day < sa.bindparam("until"))
HAS_MISSED_LIMIT = f.missed_by != inline("[]")


def _select_sums(*, of_some: bool = False) -> Query:
    """Select each group's counters for a period, or only those `of_some`: the parameter `groups`.

    The query sums whole months, then adds the period's days outside these months and subtracts the months'
    days outside the period.
    """

    def select_range(time: sa.Column[date], start: str, end: str, *, subtract: bool = False) -> Query:
        row = time.table.c
        query = sa.select(row.grp, *(-row[name] if subtract else row[name] for name in COUNTERS)).where(
            row.scope == sa.bindparam("scope"), time >= sa.bindparam(start), time < sa.bindparam(end)
        )
        return query.where(equals_any(row.grp, "groups")) if of_some else query

    day = models.sums.c.day
    parts = sa.union_all(
        select_range(models.months.c.month, "first", "last"),
        select_range(day, "since", "first"),
        select_range(day, "last", "until"),
        select_range(day, "first", "since", subtract=True),
        select_range(day, "until", "last", subtract=True),
    ).subquery("parts")
    totals = (sa.func.sum(parts.c[name]) for name in COUNTERS)
    return sa.select(parts.c.grp, *totals).where(parts.c.grp != inline(NO_PLACE)).group_by(parts.c.grp)


_SUMS, _SUMS_OF_SOME = _select_sums(), _select_sums(of_some=True)
# A grid that was founded later counts if it has taken over cases of the period. One that was removed on its
# first day does not.
_GRIDS = sa.text("""
SELECT code, parent FROM places WHERE tier = 'grid' AND (
    valid_from < :until AND (valid_to IS NULL OR valid_to > greatest(:since, valid_from))
    OR (valid_from >= :until OR code IN (SELECT successor FROM grid_change))
    AND EXISTS (SELECT FROM figure_sum WHERE scope = 'grid' AND grp = code AND day >= :since AND day < :until)
) ORDER BY code
""")
_MAX_DAYS = 366
_YEARS = range(2000, 3000)
_MIN_MONTH, _INTO_THE_NEXT = timedelta(days=28), timedelta(days=31)


class Period(NamedTuple):
    """A range of report days, from `since` up to, not including, `until`."""

    since: date
    until: date

    @property
    def last(self) -> date:
        """The last day in the period."""
        return self.until - timedelta(days=1)

    @property
    def months(self) -> tuple[date, date]:
        """The range of whole months that best approximates the period, as two first days of a month.

        The query corrects the difference, at most half a month at each end, with daily sums. A short period
        uses daily sums only, and gets the empty range (`until`, `until`).
        """
        if self.until - self.since < _MIN_MONTH:
            return (self.until, self.until)
        first, last = _round_to_month(self.since), _round_to_month(self.until)
        return (first, last) if first < last else (self.until, self.until)


def parse_period(since: date, until: date) -> Period:
    """Return a period of one day to a year. Raises: Invalid."""
    if not 0 < (until - since).days <= _MAX_DAYS or since.year not in _YEARS:
        raise Invalid(f"the period must end after it begins, within {_MAX_DAYS} days", field="until")
    return Period(since, until)


def _round_to_month(day: date) -> date:
    """Return the first of a month that is nearest to a day; the earlier one in a tie."""
    before = day.replace(day=1)
    after = (before + _INTO_THE_NEXT).replace(day=1)
    return before if day - before <= after - day else after


class Contribution(NamedTuple):
    """SQL for what a row of `figure_case` adds to a group's figure, and whether it is counted at all."""

    numerator: Expression
    denominator: Expression
    is_counted: Condition


def sum_counters(
    connection: Connection, scope: Scope, period: Period, places: Regrouping
) -> dict[str, dict[str, int]]:
    """Return the counters of each group. A community whose borders have changed is summed from its grids."""
    first, last = period.months
    stored = Scope.COMMUNITY if scope is Scope.STREET else scope
    params = {"scope": stored.value, "first": first, "last": last, **period._asdict()}
    rows = [(group, sums) for group, *sums in connection.execute(_SUMS, params)]
    if scope is Scope.GRID:
        rows = [(places.successors.get(grid, grid), sums) for grid, sums in rows]
    elif stored is Scope.COMMUNITY and places.redrawn:
        of_grids = params | {"scope": Scope.GRID.value, "groups": list(places.communities)}
        rows = [row for row in rows if row[0] not in places.redrawn]
        rows += [
            (places.communities[grid], sums) for grid, *sums in connection.execute(_SUMS_OF_SOME, of_grids)
        ]
    if scope is Scope.STREET:
        rows = [(places.streets.get(community, community), sums) for community, sums in rows]
    found = defaultdict[str, Counter[str]](Counter)
    for group, sums in rows:
        # A group is left out once all its cases have moved to other groups.
        if any(sums):
            found[group].update(dict(zip(COUNTERS, map(int, sums), strict=True)))
    return {group: dict(counts) for group, counts in found.items()}


def load_counters(
    connection: Connection, scope: Scope, period: Period, places: Regrouping, *, now: datetime
) -> dict[str, dict[str, int]]:
    """Return the counters of each group, with its overdue cases and the ratings of its merged reports."""
    if scope is Scope.UNIT:
        counted = _count_units(connection, period, places, now)
    else:
        counted = sum_counters(connection, scope, period, places)
        for group, number in count_overdue(connection, scope, period, places, now).items():
            counted.setdefault(group, {})[OVERDUE] = number
    for group, changes in merged_ratings.count_changes(connection, scope, places, *period).items():
        counted.setdefault(group, {}).update(changes)
    return counted


def _count_units(
    connection: Connection, period: Period, places: Regrouping, now: datetime
) -> dict[str, dict[str, int]]:
    """Return the counters of each unit, added up from its cases, because units have no stored sums.

    A case counts for its lead. It also counts as due and not on time for every department that missed its
    deadline, whether or not that still leads. `list_contributions` has the same rules for the stored sums.
    """
    names = (*COUNTERS, OVERDUE)
    keys = (f.department, places.build_community(f.grid, f.community), f.missed_by)
    sums = (sa.func.coalesce(sa.func.sum(add_counters((name,), now)), inline(0)) for name in names)
    query = sa.select(*keys, sa.func.count(), *sums).where(IS_IN_PERIOD).group_by(*keys)
    found = defaultdict[str, Counter[str]](Counter)
    for lead, community, missed_by, cases, *amounts in connection.execute(query, period._asdict()):
        counters = dict(zip(names, amounts, strict=True))
        missed = {name: amount * cases for name, amount in MISSED.items()}
        if lead in missed_by:
            counters |= missed
        found[get_unit(lead, community)].update(counters)
        for each in set(missed_by) - {lead}:
            found[get_unit(each, community)].update(missed)
    return {unit: dict(counts) for unit, counts in found.items()}


def count_overdue(
    connection: Connection, scope: Scope, period: Period, places: Regrouping, now: datetime
) -> dict[str, int]:
    """Return how many open cases of each group are past their due time, and not yet counted as missed."""
    group = build_group(models.cases, scope, places)
    query = sa.select(group, sa.func.count()).where(f.runs, f.due_at < now, IS_IN_PERIOD)
    if scope is not Scope.DEPARTMENT:
        query = query.where(~HAS_MISSED_LIMIT)
    found = connection.execute(query.group_by(group), period._asdict())
    return {row[0]: int(row[1]) for row in found if row[0] not in (None, NO_PLACE)}


def load_grid_communities(connection: Connection, period: Period, places: Regrouping) -> dict[str, str]:
    """Return every grid that existed in the period, with the community for which it counts."""
    found = connection.execute(_GRIDS, period._asdict())
    return {grid: places.communities.get(grid, parent) for grid, parent in found}


def build_contribution(
    scope: Scope, group: str, formula: Formula, period: Period, places: Regrouping, *, now: datetime
) -> Contribution:
    """Return the SQL for what a case adds to one group's figure in a period."""
    is_member = sa.true() if scope is Scope.DISTRICT else build_group(models.cases, scope, places) == group
    if scope is Scope.CATEGORY and group == UNCLASSIFIED:
        is_member = sa.or_(is_member, f.category.is_(None))
    if ADDED in formula.denominator:
        numerator, denominator = merged_ratings.build_ratio(
            scope, group, is_member, places, **period._asdict()
        )
        is_member = sa.true()
    else:
        numerator, denominator = add_counters(formula.numerator, now), add_counters(formula.denominator, now)
    if OVERDUE in formula.denominator:
        missed = HAS_MISSED_LIMIT
        if scope in {Scope.DEPARTMENT, Scope.UNIT}:
            missed = has_key(f.missed_by, sa.literal(group, sa.Text))
            if scope is Scope.UNIT:
                is_here = places.build_community(f.grid, f.community) == group
                missed = sa.or_(missed, sa.and_(is_here, has_key(f.missed_by, inline(COMMUNITY_WORK))))
            is_member = sa.or_(is_member, missed)
        numerator = sa.case((missed, inline(MISSED["on_time"])), else_=numerator)
        denominator = sa.case((missed, inline(MISSED["fell_due"])), else_=denominator)
    adds_something = sa.or_(numerator > inline(0), denominator > inline(0))
    is_counted = sa.and_(f.day >= period.since, f.day < period.until, is_member, adds_something)
    return Contribution(numerator, denominator, is_counted)


def add_counters(names: tuple[str, ...], now: datetime | Expression) -> Expression:
    """Return the SQL sum of these counters in a row of `figure_case`. No case contributes to `capacity`."""
    is_overdue = sa.cast(sa.and_(f.runs, f.due_at < now), sa.Integer)
    terms: list[Expression] = [
        is_overdue if name == OVERDUE else f[name] for name in names if name != "capacity"
    ]
    return reduce(add, terms) if terms else inline(0)
