"""The review of a period for the Monday meeting. It omits grids, whose figures describe one worker."""

from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.queries import ReviewPeriod
from contracts.intake.views.review import PeriodReview, ReviewedGroup, Share
from services.intake.case.model.states import Step
from services.intake.figures import reads
from services.intake.figures.formulas import OVERALL, REPORTED, Figure, compute_ratio, get_formula
from services.intake.figures.households import count_households
from services.intake.figures.reads import Period
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.figures.ways import compare_ways
from services.intake.reference.regrouping import Regrouping, load_regrouping
from services.visibility import get_visibility

MAX_DAYS = 366
_SCOPES = (Scope.DISTRICT, Scope.CATEGORY, Scope.COMMUNITY, Scope.DEPARTMENT)
_NONE = Share(numerator=0, denominator=0)
# A case that goes back and forth counts once for each department.
_RETURNS = sa.text("""
SELECT t.detail ->> 'department', count(DISTINCT case_id) FILTER (WHERE t.step = :returned),
    count(DISTINCT case_id)
FROM figure_case f JOIN case_timeline t USING (case_id)
WHERE f.day >= :since AND f.day < :until AND t.step IN (:offered, :returned) AND NOT t.late
    AND t.detail ? 'department' AND f.headline + f.others + f.disputes + f.petitions > 0
GROUP BY 1
""")


def review_period(database: Database, principal: Principal, query: ReviewPeriod) -> PeriodReview:
    """Return each group's figures for the cases reported in a period. Raises: Forbidden, Invalid."""
    if not get_visibility(principal).district:
        raise Forbidden
    check_period(query.since, query.until)
    period = Period(query.since, query.until)
    with database.reading() as connection:
        now, places = cell_now(connection), load_regrouping(connection)
        households = count_households(connection, period, places)
        groups = tuple(
            each
            for scope in _SCOPES
            for each in _review_groups(connection, scope, period, places, households[scope], now=now)
        )
        ways = compare_ways(connection, period, places, now=now)
    return PeriodReview(since=period.since, until=period.until, at=now, groups=groups, ways=ways)


def check_period(since: date, until: date) -> None:
    """Check that a period has from one day to a year. Raises: Invalid."""
    if not 0 < (until - since).days <= MAX_DAYS:
        raise Invalid(f"the period must end after it begins, within {MAX_DAYS} days", field="until")


def _review_groups(
    connection: Connection,
    scope: Scope,
    period: Period,
    places: Regrouping,
    households: dict[str, int],
    *,
    now: datetime,
) -> Iterator[ReviewedGroup]:
    """Yield the figures of each group of a scope; unclassified cases form a category of their own."""
    counted = reads.load_counters(connection, scope, period, places, now=now)
    if scope is Scope.CATEGORY:
        rest = Counter(
            reads.load_counters(connection, Scope.DISTRICT, period, places, now=now).get(WHOLE_DISTRICT, {})
        )
        for classified in counted.values():
            rest.subtract(classified)
        if any(rest[name] > 0 for name in get_formula(REPORTED).numerator):
            counted[reads.UNCLASSIFIED] = +rest
    returns = _count_returns(connection, period) if scope is Scope.DEPARTMENT else {}
    for group in sorted(counted.keys() | returns.keys() | households.keys()):
        counts = counted.get(group, {})
        yield ReviewedGroup(
            scope=scope,
            group=group,
            reported=sum(counts.get(name, 0) for name in get_formula(REPORTED).numerator),
            completion=Share(**compute_ratio(Figure.COMPLETION, counts)._asdict()),
            on_time=Share(**compute_ratio(Figure.ON_TIME, counts)._asdict()),
            rework=Share(**compute_ratio(Figure.REWORK, counts)._asdict()),
            satisfaction=Share(**compute_ratio(Figure.SATISFACTION, counts)._asdict()),
            overall_satisfaction=Share(**compute_ratio(OVERALL, counts)._asdict()),
            returns=returns.get(group, _NONE) if scope is Scope.DEPARTMENT else None,
            households=households.get(group, 0),
        )


def _count_returns(connection: Connection, period: Period) -> dict[str, Share]:
    """Return, for each department, the share of the cases offered to it that it has returned."""
    steps = {"offered": Step.ORDER_OFFERED.value, "returned": Step.ORDER_RETURNED.value}
    return {
        department: Share(numerator=returned, denominator=offered)
        for department, returned, offered in connection.execute(_RETURNS, steps | period._asdict())
    }


QUERIES = (answer(ReviewPeriod, review_period),)
