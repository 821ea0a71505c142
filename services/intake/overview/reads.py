"""Read-only SQL for the overview."""

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct
from contracts.intake.queries import ListCurrentCases
from contracts.intake.views.danger import LiveDanger
from contracts.intake.views.figures import CurrentCase, Movement
from contracts.limits import EXCERPT_CHARACTERS
from services.intake.case.lists.conditions import (
    DANGER_RANK,
    IS_CONFIDENTIAL,
    IS_HIDDEN,
    is_read_by,
    unless_kept_from,
)
from services.intake.case.lists.private_matters import IS_WITHHELD
from services.intake.case.states import SIX_STEPS, STILL_OPEN, UNRESOLVED, State, Step
from services.intake.figures.tally import WHOLE_DISTRICT, Scope

# Cases that are alike are counted first, and added up by each of the four: one pass, and few rows to fetch.
_STANDING = """
WITH alike AS (
    SELECT state, community, grid, department, count(*) AS cases,
        count(*) FILTER (WHERE due_at < %(now)s) AS late,
        count(*) FILTER (WHERE due_at >= %(now)s AND due_at < %(tomorrow)s) AS today
    FROM current_case GROUP BY state, community, grid, department
)
SELECT state, community, grid, department, sum(cases)::int,
    coalesce(sum(cases) FILTER (WHERE state <> 'closed'), 0)::int, sum(late)::int, sum(today)::int
FROM alike GROUP BY GROUPING SETS ((state), (community), (grid), (department))
"""
# A seal is written with the step, and put into the log a few seconds later.
_ARCHIVED = """
SELECT coalesce((SELECT max(size) FROM archive_head), 0)
    + (SELECT count(*) FROM case_seal WHERE log_index IS NULL)
"""
_BY_TIME = """
SELECT {time}, headline + others + disputes + petitions + spot, headline, headline_closed FROM {table}
WHERE scope = %(scope)s AND grp = %(group)s AND {time} >= %(since)s
"""
# The overview is shown on walls, so nobody gets a confidential report here.
_BEHIND = f"""
SELECT case_id, now.state, now.community, now.grid, now.department, now.due_at, now.reported_at,
c.number, c.category, left(
    CASE WHEN NOT {{readable}} THEN ''
    WHEN {IS_CONFIDENTIAL} THEN coalesce(c.redaction ->> 'text', '') ELSE c.text END, %(excerpt)s
) AS excerpt
FROM (SELECT * FROM current_case WHERE {{terms}} ORDER BY reported_at, case_id LIMIT %(limit)s) AS now
JOIN cases AS c USING (case_id) ORDER BY now.reported_at, case_id
"""  # noqa: S608 - our own words
_SEEN = "(SELECT {} FROM cases AS c WHERE c.case_id = current_case.case_id)"
_AT_STEP = {
    step: [state for state, its_step in SIX_STEPS.items() if its_step == step] for step in SIX_STEPS.values()
}
_LATEST = f"""
SELECT c.case_id, latest.at, latest.state, c.category, c.community
FROM (SELECT * FROM case_timeline ORDER BY txid DESC LIMIT %(read)s) AS latest JOIN cases AS c USING (case_id)
WHERE latest.step = ANY(%(steps)s) AND NOT latest.late AND NOT {IS_HIDDEN}
ORDER BY latest.txid DESC, latest.position DESC
"""  # noqa: S608 - our own words
_DANGERS = f"""
SELECT c.case_id, coalesce((c.alarm ->> 'since')::timestamptz, c.reported_at) AS since,
    CASE WHEN NOT {IS_WITHHELD} THEN c.alarm ->> 'kind' END AS kind,
    CASE WHEN NOT {IS_WITHHELD} THEN c.community END AS community,
    (c.alarm -> 'possible' = 'true') IS NOT TRUE AS certain,
    CASE WHEN sent THEN c.lead END AS rescuer, sent AND c.state = 'in_progress' AS signed
FROM cases AS c, LATERAL (
    SELECT c.danger_due_at IS NULL AND c.danger_status IS DISTINCT FROM 'suspected' AND NOT c.returned AS sent
) AS rescue
WHERE c.danger AND c.closed_at IS NULL AND c.aside_at IS NULL AND c.rescue_id IS NULL
AND NOT {IS_HIDDEN} AND c.state = ANY(%(states)s)
AND (sent OR (c.alarm -> 'denied' = 'true') IS NOT TRUE)
ORDER BY c.beyond_limit, {DANGER_RANK}, signed, since LIMIT 100
"""  # noqa: S608 - our own words
# Many entries of the timeline are no step forward.
_READ_FOR_EACH = 20
_MOVES = (
    Step.REPORT,
    Step.SETTLE_ON_SPOT,
    Step.RESOLUTION_CERTIFIED,
    Step.CLASSIFY,
    Step.ORDER_SIGNED,
    Step.ORDER_COMPLETED,
    Step.RECORD_SATISFIED,
    Step.RECORD_UNREACHABLE,
    Step.REOPEN,
    Step.ARCHIVE,
)


class DueRange(NamedTuple):
    """A range of due times from `since` (None: unbounded) up to, not including, `until`."""

    since: datetime | None
    until: datetime


class CaseCounts(NamedTuple):
    """The case counts of one group: all, open, overdue, and due today."""

    cases: int
    open: int
    late: int
    today: int


class CountsByGroup(NamedTuple):
    """Counts of the cases that are neither archived nor set aside, grouped in four ways."""

    states: dict[str, CaseCounts]
    communities: dict[str, CaseCounts]
    grids: dict[str, CaseCounts]
    departments: dict[str, CaseCounts]


def counts_by_group(connection: Connection, *, now: datetime, tomorrow: datetime) -> CountsByGroup:
    """Count current cases by state, community, grid and department; `tomorrow` is when today ends."""
    found = CountsByGroup({}, {}, {}, {})
    for *groups, cases, still_open, late, today in direct.rows(
        connection, _STANDING, {"now": now, "tomorrow": tomorrow}
    ):
        for group, counts in zip(groups, found, strict=True):
            if group is not None:
                counts[group] = CaseCounts(cases, still_open, late, today)
    return found


def current_cases(
    connection: Connection,
    query: ListCurrentCases,
    roles: frozenset[str],
    *,
    due: DueRange | None,
    after: tuple[datetime, UUID] | None,
    limit: int,
) -> list[CurrentCase]:
    """Return the cases behind one of the overview's numbers, ordered by report time."""
    states = _AT_STEP.get(query.step, ()) if query.step is not None else STILL_OPEN
    params: dict[str, object] = {"states": list(states), "limit": limit, "excerpt": EXCERPT_CHARACTERS}
    places = {name: getattr(query, name) for name in ("community", "grid", "department")}
    params |= {name: code for name, code in places.items() if code is not None}
    terms = ["state = ANY(%(states)s)", *(f"{name} = %({name})s" for name in places if name in params)]
    terms.append(_SEEN.format(unless_kept_from(roles)))
    if due is not None:
        params |= due._asdict()
        terms += ["due_at < %(until)s", *(["due_at >= %(since)s"] if due.since is not None else [])]
    if after is not None:
        params |= {"after_at": after[0], "after_id": after[1]}
        terms.append("(reported_at, case_id) > (%(after_at)s, %(after_id)s)")
    return direct.values(
        connection, CurrentCase, _BEHIND.format(terms=" AND ".join(terms), readable=is_read_by(roles)), params
    )


def count_archived(connection: Connection) -> int:
    """Return how many cases have ever been archived."""
    return int(direct.rows(connection, _ARCHIVED, {})[0][0])


class ReportCounts(NamedTuple):
    """The numbers of cases reported in a period: in total, in the headline cohort, and closed in it."""

    reported: int = 0
    headline: int = 0
    headline_closed: int = 0


def reports_by_time(connection: Connection, time: str, *, since: date) -> dict[date, ReportCounts]:
    """Return the report counts by `day` or `month`."""
    table = {"day": "figure_sum", "month": "figure_month"}[time]
    params = {"scope": Scope.DISTRICT.value, "group": WHOLE_DISTRICT, "since": since}
    sql = _BY_TIME.format(time=time, table=table)
    return {first: ReportCounts(*counts) for first, *counts in direct.rows(connection, sql, params)}


def latest_movements(connection: Connection, most: int) -> tuple[Movement, ...]:
    """Return the latest step of the most recently changed cases, newest first."""
    params = {"read": most * _READ_FOR_EACH, "steps": list(_MOVES)}
    moves: dict[object, Movement] = {}
    for case_id, at, state, category, community in direct.rows(connection, _LATEST, params):
        if case_id not in moves:
            moves[case_id] = Movement(
                case_id=case_id,
                at=at,
                step=SIX_STEPS[State(state)],
                category=category,
                community=community,
            )
    return tuple(moves.values())[:most]


def live_dangers(connection: Connection) -> tuple[LiveDanger, ...]:
    """Return the dangers that no rescuer has answered, except suspicions that their reporters deny."""
    return tuple(
        direct.values(connection, LiveDanger, _DANGERS, {"states": [each.value for each in UNRESOLVED]})
    )
