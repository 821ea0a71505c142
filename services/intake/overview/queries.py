"""Query handlers for the district overview."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from itertools import pairwise

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import equals_any
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.queries import GetOverview
from contracts.intake.views.figures import GroupCount, Overview, PeriodCount, StepCount
from services.intake.case.access.conditions import is_visible
from services.intake.case.model.states import SIX_STEPS, State
from services.intake.figures.projection import project_all
from services.intake.figures.reads import Period
from services.intake.overview import reads
from services.intake.overview.following import refresh_current_cases
from services.intake.overview.models import current
from services.intake.overview.reads import CaseCounts, ReportCounts
from services.intake.reference.regrouping import load_regrouping
from services.visibility import Visibility, get_visibility

DAYS, MONTHS, MOVES = 30, 12, 8
A_DAY = timedelta(days=1)
_ARCHIVED_STEP = 6
MAX_PAGE_SIZE = 100


def get_overview(database: Database, principal: Principal, query: GetOverview) -> Overview:
    """Return the overview, including every committed step. Raises: Forbidden."""
    visibility = get_visibility(principal)
    if not (visibility.covers(query.community) or query.street in visibility.area[:1]):
        raise Forbidden
    # A screen reloads because something has changed, so the change must not wait for the timers' next run.
    refresh_current_cases(database)
    project_all(database)
    with database.reading() as connection:
        now = cell_now(connection)
        if query.community is not None and visibility.covers(query.community):
            return _compute_local_overview(connection, [query.community], visibility, now=now)
        if query.street is None:
            return compute_overview(connection, now=now)
        within = (
            code for code, street in load_regrouping(connection).streets.items() if street == query.street
        )
        return _compute_local_overview(connection, [query.street, *within], visibility, now=now)


def compute_overview(connection: Connection, *, now: datetime) -> Overview:
    """Compute the overview using the given connection and time."""
    tomorrow = to_local_day(now) + A_DAY
    standing = reads.count_by_group(connection, now=now, tomorrow=get_day_start(tomorrow))
    return Overview(
        at=now,
        steps=tuple(_count_by_step(standing.states, reads.count_archived(connection))),
        communities=_list_group_counts(standing.communities),
        departments=_list_group_counts(standing.departments),
        grids=_list_group_counts(standing.grids),
        days=_count_by_period(connection, "day", list_last_days(tomorrow, DAYS)),
        months=_count_by_period(connection, "month", list_last_months(tomorrow, MONTHS)),
        moved=reads.list_latest_movements(connection, MOVES),
        dangers=reads.list_live_dangers(connection),
    )


def _compute_local_overview(
    connection: Connection, places: Sequence[str], visibility: Visibility, *, now: datetime
) -> Overview:
    """Compute the overview of a community or a street, from the cases that the caller may see."""
    tomorrow = to_local_day(now) + A_DAY
    conditions = (equals_any(current.c.community, places), reads.is_current_case_visible(visibility))
    standing = reads.count_by_group(connection, *conditions, now=now, tomorrow=get_day_start(tomorrow))
    dangers = reads.list_live_dangers(connection, is_visible(visibility))
    return Overview(
        at=now,
        steps=tuple(_count_by_step(standing.states, archived=0)),
        communities=_list_group_counts(standing.communities),
        departments=_list_group_counts(standing.departments),
        grids=_list_group_counts(standing.grids),
        days=_count_by_period(connection, "day", list_last_days(tomorrow, DAYS), places),
        months=_count_by_period(connection, "month", list_last_months(tomorrow, MONTHS), places),
        moved=(),
        dangers=tuple(each for each in dangers if each.community in places),
    )


def _count_by_step(states: Mapping[str, CaseCounts], archived: int) -> Iterator[StepCount]:
    """Yield the case counts for each of the six steps."""
    for step in range(1, _ARCHIVED_STEP):
        at_step = [counted for state, counted in states.items() if SIX_STEPS[State(state)] == step]
        yield StepCount(
            step=step,
            cases=sum(each.cases for each in at_step),
            late=sum(each.late for each in at_step),
            today=sum(each.today for each in at_step),
        )
    yield StepCount(step=_ARCHIVED_STEP, cases=archived, late=0, today=0)


def _list_group_counts(counted: Mapping[str, CaseCounts]) -> tuple[GroupCount, ...]:
    """Return the counts of the groups that have open cases."""
    return tuple(
        GroupCount(group=group, open=each.open, late=each.late, today=each.today)
        for group, each in sorted(counted.items())
        if each.open
    )


def _count_by_period(
    connection: Connection, time: str, periods: list[Period], places: Sequence[str] = ()
) -> tuple[PeriodCount, ...]:
    found = reads.count_reports_by_time(connection, time, since=periods[0].since, communities=places)
    return tuple(
        PeriodCount(since=each.since, until=each.until, **found.get(each.since, ReportCounts())._asdict())
        for each in periods
    )


def list_last_days(tomorrow: date, number: int) -> list[Period]:
    """Return the last `number` days, including today, as periods."""
    firsts = [tomorrow - number * A_DAY + days * A_DAY for days in range(number)]
    return [Period(first, first + A_DAY) for first in firsts]


def list_last_months(tomorrow: date, number: int) -> list[Period]:
    """Return the last `number` calendar months, including the current one, as periods."""
    today = tomorrow - A_DAY
    present = today.year * 12 + today.month - 1
    firsts = [date(month // 12, month % 12 + 1, 1) for month in range(present - number + 1, present + 2)]
    return [Period(first, after) for first, after in pairwise(firsts)]


QUERIES = (answer(GetOverview, get_overview),)
