"""The SQL behind an incident's page. Its reports are counted, never all loaded."""

from collections import Counter, defaultdict
from datetime import timedelta
from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct
from contracts.intake.views.incident_page import IncidentBuilding, IncidentCounts, RecalledOrders
from contracts.intake.views.incidents import IncidentLogEntry, IncidentLogKind
from services.intake.case.authority import Visibility
from services.intake.case.case import Case
from services.intake.case.joining.members import HOUSEHOLD, MEMBERS
from services.intake.case.lists.conditions import DANGER_RANK
from services.intake.case.repository import CaseStore
from services.intake.case.states import UNRESOLVED
from services.intake.incident.incident import Incident

# The first sign of a failure may have been a danger, or a report in other words.
_LEAD_TIME = timedelta(hours=1)
_NOT_FIXED = "SELECT case_id FROM merged_answer WHERE main_id = %(main_id)s AND NOT fixed"
_COUNTS = f"""{MEMBERS}, homes AS (
    SELECT c.grid, c.building ->> 'code' AS building, count(*) AS reports, CASE
        WHEN bool_or(NOT a.fixed AND c.closed_at IS NULL AND c.state <> 'cancelled' AND m.closed_at IS NULL)
            THEN 'still_affected'
        WHEN bool_or(NOT a.fixed) THEN 'closed_since'
        WHEN bool_or(a.fixed) THEN 'fixed'
        ELSE 'unanswered' END AS answer
    FROM (SELECT case_id FROM members UNION {_NOT_FIXED}) AS found JOIN cases AS c USING (case_id)
    LEFT JOIN merged_answer AS a ON a.case_id = c.case_id AND a.main_id = %(main_id)s
    LEFT JOIN cases AS m ON m.case_id = c.master_id AND NOT a.fixed
    WHERE c.rescue_of IS NULL AND (%(confidential)s OR c.confidential_by IS NULL)
    GROUP BY 1, 2, {HOUSEHOLD}
)
SELECT grid, building, answer, count(*), sum(reports)::int FROM homes GROUP BY 1, 2, 3 ORDER BY 1, 2
"""  # noqa: S608 - constants
_RECALLED = """
SELECT lead, count(*), count(*) FILTER (WHERE due_at < aside_at) FROM cases
WHERE master_id = %(main_id)s AND order_id IS NOT NULL AND lead IS NOT NULL GROUP BY lead ORDER BY lead
"""
_LOG = """
SELECT at, kind, role, actor, text, estimate, department FROM incident_log
WHERE incident_id = %(main_id)s ORDER BY position DESC
"""
_IN_AREA = (
    "grid = ANY(%(grids)s) AND reported_at BETWEEN %(since)s AND coalesce(%(until)s::timestamptz, 'infinity')"
)
_OPEN_FIRST = "ORDER BY coalesce(closed_at, aside_at) IS NOT NULL, reported_at, case_id LIMIT 500"
_PAIR = "(PARTITION BY coalesce(rescue_of, case_id))"
_DANGERS = f"""
WHERE {_IN_AREA} AND danger AND (rescue_id IS NULL OR state = ANY(%(unresolved)s))
ORDER BY bool_or(state = ANY(%(unresolved)s)) OVER {_PAIR} DESC, min({DANGER_RANK}) OVER {_PAIR},
    min(reported_at) OVER {_PAIR}, coalesce(rescue_of, case_id), rescue_of LIMIT 500
"""
_PAGE = "ORDER BY reported_at DESC, case_id LIMIT %(limit)s OFFSET %(offset)s"
# Only keeps a page from filling with reports that `disclosure_for` would drop.
_IN_SCOPE = """(%(district)s OR community = %(community)s OR grid = ANY(%(own_grids)s)
    OR (%(calls)s AND reported_by = 'hotline'))"""
_JOINED = f"case_id IN ({MEMBERS} SELECT case_id FROM members)"  # noqa: S608 - a constant
_UNJOINED = (
    f"{_IN_AREA} AND state = ANY(%(unresolved)s) AND NOT danger AND incident_id IS DISTINCT FROM case_id"
)


def counts(
    connection: Connection, main_id: UUID, *, confidential: bool
) -> tuple[IncidentCounts, tuple[IncidentBuilding, ...]]:
    """Return the counts of the whole incident, and of each building."""
    places: dict[tuple[str, str | None], Counter[str]] = defaultdict(Counter)
    rows = direct.rows(connection, _COUNTS, {"main_id": main_id, "confidential": confidential})
    for grid, building, answer, households, reports in rows:
        places[grid, building].update({answer: households, "households": households, "reports": reports})
    return _as_counts(sum(places.values(), Counter())), tuple(
        IncidentBuilding(code=code, grid=grid, counts=_as_counts(found))
        for (grid, code), found in places.items()
    )


def recalled_orders(connection: Connection, main_id: UUID) -> tuple[RecalledOrders, ...]:
    """Return the orders that the joined reports had, by department."""
    rows = direct.rows(connection, _RECALLED, {"main_id": main_id})
    return tuple(RecalledOrders(lead=lead, orders=orders, overdue=overdue) for lead, orders, overdue in rows)


def log(connection: Connection, main_id: UUID) -> list[IncidentLogEntry]:
    """Return the log, the latest entry first."""
    return [
        IncidentLogEntry(
            at=at,
            kind=IncidentLogKind(kind),
            role=role,
            actor=actor,
            text=text,
            estimate=estimate,
            department=department,
        )
        for at, kind, role, actor, text, estimate, department in direct.rows(
            connection, _LOG, {"main_id": main_id}
        )
    ]


def dangers(connection: Connection, incident: Incident) -> list[Case]:
    """Return the dangers of the incident's grids and period, each with its repair until that is done."""
    return CaseStore.read(connection, _DANGERS, _area(incident))


def follow_ups(connection: Connection, main_id: UUID) -> list[Case]:
    """Return the cases of those who said that theirs is not fixed."""
    return CaseStore.read(connection, f"WHERE case_id IN ({_NOT_FIXED}) {_OPEN_FIRST}", {"main_id": main_id})


def reports(
    connection: Connection,
    incident: Incident,
    visibility: Visibility,
    *,
    unjoined: bool,
    offset: int,
    limit: int,
) -> list[Case]:
    """Return a page of the joined reports, or of the area's other unresolved ones."""
    params = _area(incident) | {
        "main_id": incident.incident_id,
        "district": visibility.district,
        "community": visibility.community,
        "own_grids": list(visibility.grids),
        "calls": visibility.calls,
        "offset": offset,
        "limit": limit,
    }
    return CaseStore.read(
        connection, f"WHERE {_UNJOINED if unjoined else _JOINED} AND {_IN_SCOPE} {_PAGE}", params
    )


def _area(incident: Incident) -> dict[str, object]:
    return {
        "grids": list(incident.grids),
        "since": incident.starts_at - _LEAD_TIME,
        "until": incident.ended_at,
        "unresolved": [each.value for each in UNRESOLVED],
    }


def _as_counts(found: Counter[str]) -> IncidentCounts:
    return IncidentCounts(**{name: found[name] for name in IncidentCounts.__struct_fields__})
