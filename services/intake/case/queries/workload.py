"""Workload: the cases reported, closed, open and overdue in a period, and its weekly summary."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date, datetime, timedelta
from typing import NamedTuple

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Condition, equals_any, execute_unprepared, inline
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.events import WeekSummed
from contracts.intake.queries import GetWorkload
from contracts.intake.views.figures import GroupWork, LateCase, Workload
from services.intake.case.model import tables
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.queries.past_cases import PastCase, load_cases_of_period
from services.intake.case.store.repository import CaseStore
from services.intake.reference.regrouping import COUNTED_COMMUNITY, WITH_HOMES, load_regrouping
from services.visibility import get_visibility

A_WEEK = timedelta(days=7)
MAX_LATE = 100
MAX_PERIOD = timedelta(days=366)
WITH_A_DEPARTMENT = (State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED)

# Each of the three kinds of cases has an index of its own.
_COUNTED = sa.text(f"""
WITH concerned AS (
    SELECT case_id FROM cases WHERE reported_at >= :since AND reported_at < :until
    UNION SELECT case_id FROM cases WHERE closed_at >= :since AND closed_at < :until
    UNION SELECT case_id FROM cases WHERE closed_at IS NULL AND aside_at IS NULL
), counted AS (
    SELECT {COUNTED_COMMUNITY} AS community, c.lead, c.state = ANY(:handled) AS handled,
        c.reported_at >= :since AND c.reported_at < :until AS reported,
        coalesce(c.closed_at >= :since AND c.closed_at < :until, false) AS closed,
        c.closed_at IS NULL AND c.aside_at IS NULL AS open,
        CASE WHEN c.state = ANY(:handled) AND c.state <> 'suspended' THEN c.due_at ELSE w.due_at END
            < :now AS late
    FROM concerned JOIN cases AS c USING (case_id) {WITH_HOMES} LEFT JOIN case_wait AS w USING (case_id)
)
SELECT community, lead, handled, count(*) FILTER (WHERE reported), count(*) FILTER (WHERE closed),
    count(*) FILTER (WHERE open), count(*) FILTER (WHERE open AND late)
FROM counted GROUP BY community, lead, handled
""")  # noqa: S608
_COUNTS = ("reported", "closed", "open", "late")
_MORNING = timedelta(hours=8)
_FIRST = sa.text("INSERT INTO summed_week (monday) VALUES (:monday) ON CONFLICT DO NOTHING RETURNING monday")


class _CaseCounts(NamedTuple):
    """Case counts for one community and lead department.

    `handled` is true if the counted cases are currently with the department.
    """

    community: str
    lead: str | None
    handled: bool
    reported: int
    closed: int
    open: int
    late: int


def get_workload(database: Database, principal: Principal, query: GetWorkload) -> Workload:
    """Return the workload of every community and department. Raises: Forbidden, Invalid."""
    if not get_visibility(principal).district:
        raise Forbidden
    with database.reading() as connection:
        now = cell_now(connection)
        since, until = _parse_period(query, today=to_local_day(now))
        if until <= to_local_day(now):
            return _compute_past_workload(connection, since=since, until=until)
        return compute_workload(connection, since=since, until=until, now=now)


def _compute_past_workload(connection: Connection, *, since: date, until: date) -> Workload:
    """Return the workload of a period that is over, as it was at its end."""
    begin, end = get_day_start(since), get_day_start(until)
    cases = load_cases_of_period(connection, since=begin, until=end)
    late = sorted(
        (
            LateCase(
                case_id=each.case_id,
                number=each.number,
                community=each.community,
                category=each.category,
                department=each.standing.lead,
                due_at=due_at,
            )
            for each in cases
            if (due_at := each.standing.due_at) is not None
            and each.standing.is_late(end)
            and each.standing.state in WITH_A_DEPARTMENT
        ),
        key=lambda each: (each.due_at, each.number),
    )
    counts = [_count_past_case(each, begin=begin, end=end) for each in cases]
    found = [each for each in counts if each.reported or each.closed or each.open]
    shown = _hide_private_categories(connection, late[:MAX_LATE])
    return replace(_to_workload(found, since=since, until=until, at=end), late_cases=shown)


def _hide_private_categories(connection: Connection, late: list[LateCase]) -> tuple[LateCase, ...]:
    found = CaseStore.find(connection, [each.case_id for each in late])
    return tuple(
        replace(each, category=None) if found[each.case_id].restriction.is_private else each for each in late
    )


def _count_past_case(case: PastCase, *, begin: datetime, end: datetime) -> _CaseCounts:
    stood = case.standing
    return _CaseCounts(
        community=case.community,
        lead=stood.lead,
        handled=stood.state in WITH_A_DEPARTMENT,
        reported=int(case.reported_at >= begin),
        closed=int(stood.closed_at is not None and stood.closed_at >= begin),
        open=int(stood.state in STILL_OPEN),
        late=int(stood.is_late(end)),
    )


def compute_workload(connection: Connection, *, since: date, until: date, now: datetime) -> Workload:
    """Return the workload of the days from `since` up to, not including, `until`, and what is open now."""
    params = {
        "since": get_day_start(since),
        "until": get_day_start(until),
        "now": now,
        "handled": [state.value for state in WITH_A_DEPARTMENT],
        **load_regrouping(connection).params,
    }
    found = [_CaseCounts(*row) for row in execute_unprepared(connection, _COUNTED, params)]
    return _to_workload(found, since=since, until=until, at=now)


def build_count_condition(
    connection: Connection, count: str, query: GetWorkload, *, lead: str | None, now: datetime
) -> Condition:
    """Return the SQL condition for the cases behind one count, for one department or for all.

    Raises: Invalid.
    """
    if count not in _COUNTS:
        raise Invalid("not one of the choices", field="work")
    since, until = _parse_period(query, today=to_local_day(now))
    begin, end = get_day_start(since), get_day_start(until)
    if until <= to_local_day(now):
        cases = load_cases_of_period(connection, since=begin, until=end)
        counted = {each.case_id: _count_past_case(each, begin=begin, end=end) for each in cases}
        if lead is not None:
            counted = {key: _count_for_department(each) for key, each in counted.items() if each.lead == lead}
        ids = [key for key, each in counted.items() if getattr(each, count)]
        return equals_any(tables.cases.c.case_id, ids)
    return _build_current_condition(count, lead=lead, begin=begin, end=end, now=now)


def _build_current_condition(
    count: str, *, lead: str | None, begin: datetime, end: datetime, now: datetime
) -> Condition:
    """Return the condition for one count of `_COUNTED`. The count `late` needs the case's time limit."""
    c = tables.cases.c
    is_handled = equals_any(c.state, WITH_A_DEPARTMENT)
    is_running = sa.and_(is_handled, c.state != inline(State.SUSPENDED))
    terms = {
        "reported": [c.reported_at >= begin, c.reported_at < end],
        "closed": [c.closed_at >= begin, c.closed_at < end],
        "open": [IS_OPEN],
        "late": [IS_OPEN, sa.case((is_running, c.due_at), else_=tables.waits.c.due_at) < now],
    }[count]
    if lead is not None:
        terms += [c.lead == lead, is_handled] if count in ("open", "late") else [c.lead == lead]
    return sa.and_(*terms)


def _to_workload(found: list[_CaseCounts], *, since: date, until: date, at: datetime) -> Workload:
    return Workload(
        since=since,
        until=until,
        at=at,
        communities=_sum_by_group((each.community, each) for each in found),
        departments=_sum_by_group(
            (each.lead, _count_for_department(each)) for each in found if each.lead is not None
        ),
    )


def _parse_period(query: GetWorkload, *, today: date) -> tuple[date, date]:
    """Return the query's start and end day; the default is the past week. Raises: Invalid."""
    until = query.until or today + timedelta(days=1)
    since = query.since or until - A_WEEK
    if not timedelta() < until - since <= MAX_PERIOD:
        raise Invalid(f"the period must end after it begins, within {MAX_PERIOD.days} days", field="until")
    return since, until


def _count_for_department(counts: _CaseCounts) -> _CaseCounts:
    """Return the counts as they apply to the lead department: an answered case no longer counts as open."""
    return counts if counts.handled else counts._replace(open=0, late=0)


def _sum_by_group(counts: Iterable[tuple[str, _CaseCounts]]) -> tuple[GroupWork, ...]:
    groups: dict[str, list[_CaseCounts]] = defaultdict(list)
    for group, each in counts:
        groups[group].append(each)
    return tuple(
        GroupWork(
            group=group,
            reported=sum(each.reported for each in members),
            closed=sum(each.closed for each in members),
            open=sum(each.open for each in members),
            late=sum(each.late for each in members),
        )
        for group, members in sorted(groups.items())
    )


QUERIES = (answer(GetWorkload, get_workload),)


def publish_weekly_summary(database: Database) -> None:
    """Publish last week's summary once, from Monday morning on, unless the week had no activity."""
    with database.writing(Context.for_system()) as uow:
        day = to_local_day(uow.now - _MORNING)
        monday = day - timedelta(days=day.weekday()) - A_WEEK
        if uow.connection.scalar(_FIRST, {"monday": monday}) is None:
            return
        communities = compute_workload(
            uow.connection, since=monday, until=monday + A_WEEK, now=uow.now
        ).communities
        week = WeekSummed(
            monday=monday,
            reported=sum(each.reported for each in communities),
            closed=sum(each.closed for each in communities),
            open=sum(each.open for each in communities),
            late=sum(each.late for each in communities),
            at=uow.now,
        )
        if week.reported or week.closed:
            uow.outbox.event(week, subject=f"week:{monday}", sequence=1, ordering_key=f"week:{monday}")
