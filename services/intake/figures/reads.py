"""Read-only SQL for the figures."""

from datetime import date, datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from services.intake.figures.formulas import OVERDUE, Formula
from services.intake.figures.tally import COUNTERS, MISSED, NO_PLACE, WHOLE_DISTRICT, Scope
from services.intake.reference.changes import community_on
from services.intake.reference.repository import grid_changes

# The group of the cases that have no category. It has no stored sums, and is not published.
UNCLASSIFIED = "-"
_NAMES = ", ".join(COUNTERS)
_LESS = ", ".join(f"-{name}" for name in COUNTERS)
# Whole months, the days beside them, and less the days that a month has too many.
_SUMS = sa.text(
    f"SELECT grp, {', '.join(f'sum({name})' for name in COUNTERS)} FROM ("  # noqa: S608
    f"SELECT grp, {_NAMES} FROM figure_month WHERE scope = :scope AND month >= :first AND month < :last "
    f"UNION ALL SELECT grp, {_NAMES} FROM figure_sum WHERE scope = :scope AND day >= :since AND day < :first "
    f"UNION ALL SELECT grp, {_NAMES} FROM figure_sum WHERE scope = :scope AND day >= :last AND day < :until "
    f"UNION ALL SELECT grp, {_LESS} FROM figure_sum WHERE scope = :scope AND day >= :first AND day < :since "
    f"UNION ALL SELECT grp, {_LESS} FROM figure_sum WHERE scope = :scope AND day >= :until AND day < :last"
    f") AS summed WHERE grp <> '{NO_PLACE}' GROUP BY grp"
)
# A grid that was founded later counts if it has taken over cases of the period. One that was removed on its
# first day does not.
_GRIDS = sa.text("""
SELECT code, parent FROM places WHERE tier = 'grid' AND (
    valid_from < :until AND (valid_to IS NULL OR valid_to > greatest(:since, valid_from))
    OR code IN (SELECT successor FROM grid_change)
    AND EXISTS (SELECT FROM figure_sum WHERE scope = 'grid' AND grp = code AND day >= :since AND day < :until)
) ORDER BY code
""")
_STREETS = sa.text("SELECT code, street FROM places WHERE street IS NOT NULL")
_SHORTEST_MONTH, _INTO_THE_NEXT = timedelta(days=28), timedelta(days=31)
_COLUMN = {
    Scope.DISTRICT: f"'{WHOLE_DISTRICT}'",
    Scope.COMMUNITY: "community",
    Scope.GRID: "grid",
    Scope.DEPARTMENT: "department",
    Scope.CATEGORY: "category",
}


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
        if self.until - self.since < _SHORTEST_MONTH:
            return (self.until, self.until)
        first, last = _nearest_month_start(self.since), _nearest_month_start(self.until)
        return (first, last) if first < last else (self.until, self.until)


def _nearest_month_start(day: date) -> date:
    """Return the first of a month that is nearest to a day; the earlier one in a tie."""
    before = day.replace(day=1)
    after = (before + _INTO_THE_NEXT).replace(day=1)
    return before if day - before <= after - day else after


class CountedCase(NamedTuple):
    """A case with its contribution to a figure's numerator and denominator."""

    case_id: UUID
    number: str
    day: date
    numerator: int
    denominator: int


def sums(connection: Connection, scope: Scope, period: Period) -> dict[str, dict[str, int]]:
    """Return the counters of each group that has any."""
    first, last = period.months
    params = {"scope": scope.value, "first": first, "last": last, **period._asdict()}
    found = connection.execute(_SUMS, params)
    # A group whose cases have all gone elsewhere is none any more.
    return {row[0]: dict(zip(COUNTERS, map(int, row[1:]), strict=True)) for row in found if any(row[1:])}


def overdue(connection: Connection, scope: Scope, period: Period, now: datetime) -> dict[str, int]:
    """Return how many open cases of each group are past their due time, and not yet counted as missed."""
    once = "" if scope is Scope.DEPARTMENT else "AND missed_by = '[]' "
    found = connection.execute(
        sa.text(
            f"SELECT {_COLUMN[scope]} AS grp, count(*) FROM figure_case "  # noqa: S608
            f"WHERE runs AND due_at < :now {once}AND day >= :since AND day < :until GROUP BY 1"
        ),
        {"now": now, **period._asdict()},
    )
    return {row[0]: int(row[1]) for row in found if row[0] not in (None, NO_PLACE)}


def grids(connection: Connection, period: Period, *, on: date) -> dict[str, str]:
    """Return every grid that existed in the period, with its community on the day `on`."""
    found = {row[0]: row[1] for row in connection.execute(_GRIDS, period._asdict())}
    if not (changes := grid_changes(connection)):
        return found
    today = {row[0]: row[1] for row in connection.execute(_GRIDS, Period(date.min, date.max)._asdict())}
    then = {grid: community_on(grid, on, changes) for grid in found}
    return {grid: community or today.get(code, found[grid]) for grid, (code, community) in then.items()}


def streets(connection: Connection) -> dict[str, str]:
    """Return the street office of each community that belongs to one."""
    return {row.code: row.street for row in connection.execute(_STREETS)}


def counted_cases(
    connection: Connection,
    place: tuple[Scope, str],
    formula: Formula,
    period: Period,
    *,
    now: datetime,
    after: tuple[date, UUID] | None,
    limit: int,
) -> list[CountedCase]:
    """Return the cases counted in one group's figure, ordered by day and id."""
    scope, group = place
    member, above, below = contribution_sql(scope, formula)
    further = "" if after is None else "AND (f.day, f.case_id) > (:after_day, :after_id) "
    statement = sa.text(
        f"SELECT f.case_id, c.number, f.day, {above}, {below} FROM figure_case f "  # noqa: S608
        "JOIN cases c ON c.case_id = f.case_id WHERE f.day >= :since AND f.day < :until "
        f"AND {member} {further}AND ({above} > 0 OR {below} > 0) ORDER BY f.day, f.case_id LIMIT :limit"
    )
    params = {"group": group, "now": now, "limit": limit, **period._asdict()}
    if after is not None:
        params |= {"after_day": after[0], "after_id": after[1]}
    used = {name: value for name, value in params.items() if f":{name}" in statement.text}
    return [CountedCase(*row) for row in connection.execute(statement, used)]


def contribution_sql(scope: Scope, formula: Formula) -> tuple[str, str, str]:
    """Return SQL for whether a row `f` belongs to `:group`, and for its numerator and denominator `:now`."""
    above, below = sum_expression(formula.numerator), sum_expression(formula.denominator)
    member = "true" if scope is Scope.DISTRICT else f"f.{_COLUMN[scope]} = :group"
    if scope is Scope.CATEGORY:
        member = f"({member} OR (f.category IS NULL AND :group = '{UNCLASSIFIED}'))"
    if OVERDUE in formula.denominator:
        missed = "f.missed_by ? :group" if scope is Scope.DEPARTMENT else "f.missed_by <> '[]'"
        above = f"CASE WHEN {missed} THEN {MISSED['on_time']} ELSE {above} END"
        below = f"CASE WHEN {missed} THEN {MISSED['fell_due']} ELSE {below} END"
        member = f"({member} OR {missed})" if scope is Scope.DEPARTMENT else member
    return member, above, below


def sum_expression(names: tuple[str, ...]) -> str:
    """Return the SQL that adds up counters of the row `f` of a case."""
    terms = ["(f.runs AND f.due_at < :now)::int" if name == OVERDUE else f"f.{name}" for name in names]
    return f"({' + '.join(term for term in terms if term != 'f.capacity') or '0'})"
