"""The SQL behind an incident's page. Its reports are counted, never all loaded."""

from collections import Counter, defaultdict
from datetime import timedelta
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Query, bigint, equals_any, inline, json_at, text_at
from contracts.intake.views.incident_page import IncidentBuilding, IncidentCounts, RecalledOrders
from contracts.intake.views.incidents import IncidentLogEntry
from services.intake.case.access.conditions import is_visible
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import DANGER_RANK, IS_OPEN
from services.intake.case.model.states import UNRESOLVED, State
from services.intake.case.model.tables import cases, merged_answer
from services.intake.case.store.merged import HOUSEHOLD, IS_UNCHECKED_GUEST, MAIN_ID, MEMBERS
from services.intake.case.store.repository import CaseStore
from services.intake.incident.coverage import is_in_area
from services.intake.incident.incident import Incident
from services.visibility import Visibility

# The first sign of a failure may have been a danger, or a report in other words.
_LEAD_TIME = timedelta(hours=1)
_MAX_LISTED = 500
c, _ANSWER = cases.c, merged_answer.c
_NOT_FIXED = sa.select(_ANSWER.case_id).where(_ANSWER.main_id == MAIN_ID, ~_ANSWER.fixed)
_IS_UNRESOLVED = equals_any(c.state, UNRESOLVED)
_RECALLED = sa.text("""
SELECT lead, count(*), count(*) FILTER (WHERE due_at < aside_at) FROM cases
WHERE master_id = :main_id AND order_id IS NOT NULL AND lead IS NOT NULL GROUP BY lead ORDER BY lead
""")
_LOG = sa.text("""
SELECT at, kind, role, actor, text, estimate, department, restored, resumed FROM incident_log
WHERE incident_id = :main_id ORDER BY position DESC
""")


def _select_counts() -> Query:
    """Select the households and reports of an incident, by grid, building and the household's answer."""
    found = sa.union(sa.select(MEMBERS.c.case_id), _NOT_FIXED).subquery("found")
    new_main = cases.alias("new_main")
    is_still_affected = sa.and_(
        ~_ANSWER.fixed,
        c.closed_at.is_(None),
        c.state != inline(State.CANCELLED),
        new_main.c.closed_at.is_(None),
    )
    answer = sa.case(
        (sa.func.bool_or(is_still_affected), inline("still_affected")),
        (sa.func.bool_or(~_ANSWER.fixed), inline("closed_since")),
        (sa.func.bool_or(_ANSWER.fixed), inline("fixed")),
        else_=inline("unanswered"),
    )
    building = text_at(c.building, "code")
    homes = (
        sa.select(
            c.grid, building.label("building"), sa.func.count().label("reports"), answer.label("answer")
        )
        .join_from(found, cases, c.case_id == found.c.case_id)
        .outerjoin(merged_answer, sa.and_(_ANSWER.case_id == c.case_id, _ANSWER.main_id == MAIN_ID))
        .outerjoin(new_main, sa.and_(new_main.c.case_id == c.master_id, ~_ANSWER.fixed))
        .where(c.rescue_of.is_(None))
        .where(sa.or_(sa.bindparam("confidential", type_=sa.Boolean), c.confidential_by.is_(None)))
        .group_by(c.grid, building, HOUSEHOLD)
        .subquery("homes")
    )
    keys = (homes.c.grid, homes.c.building, homes.c.answer)
    totals = (sa.func.count(), sa.cast(sa.func.sum(homes.c.reports), sa.Integer))
    return sa.select(*keys, *totals).group_by(*keys).order_by(homes.c.grid, homes.c.building)


_COUNTS = _select_counts()
_LAST_WORD_AT = sa.func.coalesce(
    sa.cast(text_at(json_at(c.additions, -1), "at"), c.reported_at.type), c.reported_at
)
_ANSWERS = (
    sa.select(_ANSWER.case_id, _ANSWER.fixed, _ANSWER.score)
    .where(_ANSWER.main_id == MAIN_ID, equals_any(_ANSWER.case_id, "ids"), _ANSWER.fixed.is_not(None))
    .order_by(_ANSWER.answered_at)
)
_FOLLOW_UPS = (
    CaseStore.select()
    .where(c.case_id.in_(_NOT_FIXED))
    .order_by(~IS_OPEN, c.reported_at, c.case_id)
    .limit(_MAX_LISTED)
)
# A danger and its rescue stay together.
_PAIR = sa.func.coalesce(c.rescue_of, c.case_id)
_DANGERS = (
    CaseStore.select()
    .where(c.danger, sa.or_(c.rescue_id.is_(None), _IS_UNRESOLVED))
    .order_by(
        sa.func.bool_or(_IS_UNRESOLVED).over(partition_by=_PAIR).desc(),
        sa.func.min(DANGER_RANK).over(partition_by=_PAIR),
        sa.func.min(c.reported_at).over(partition_by=_PAIR),
        _PAIR,
        c.rescue_of,
    )
    .limit(_MAX_LISTED)
)


def count_households(
    connection: Connection, main_id: UUID, *, confidential: bool
) -> tuple[IncidentCounts, tuple[IncidentBuilding, ...]]:
    """Return the counts of households and reports, for the whole incident and for each building."""
    places: dict[tuple[str, str | None], Counter[str]] = defaultdict(Counter)
    rows = connection.execute(_COUNTS, {"main_id": main_id, "confidential": confidential})
    for grid, building, answer, households, reports in rows:
        places[grid, building].update({answer: households, "households": households, "reports": reports})
    return _to_counts(sum(places.values(), Counter())), tuple(
        IncidentBuilding(code=code, grid=grid, counts=_to_counts(found))
        for (grid, code), found in places.items()
    )


def count_recalled_orders(connection: Connection, main_id: UUID) -> tuple[RecalledOrders, ...]:
    """Return how many orders the joined reports had, by department."""
    rows = connection.execute(_RECALLED, {"main_id": main_id})
    return tuple(RecalledOrders(lead=lead, orders=orders, overdue=overdue) for lead, orders, overdue in rows)


def load_log(connection: Connection, main_id: UUID) -> list[IncidentLogEntry]:
    """Return the log, the latest entry first."""
    rows = connection.execute(_LOG, {"main_id": main_id}).mappings()
    return [msgspec.convert(dict(each), IncidentLogEntry) for each in rows]


def list_dangers(connection: Connection, incident: Incident) -> list[Case]:
    """Return the dangers in the incident's area and period, each with its repair if that is unfinished."""
    return CaseStore.fetch(connection, _DANGERS.where(_is_in_area_and_period(incident)))


def list_follow_ups(connection: Connection, main_id: UUID, *, for_lead: bool) -> list[Case]:
    """Return the cases whose reporters said that their problem is not fixed, also if they joined again."""
    query = _FOLLOW_UPS.where(c.master_id.is_(None) | ~IS_UNCHECKED_GUEST) if for_lead else _FOLLOW_UPS
    return CaseStore.fetch(connection, query, {"main_id": main_id})


def list_reports(
    connection: Connection,
    incident: Incident,
    visibility: Visibility,
    *,
    unjoined: bool,
    for_lead: bool,
    offset: int,
    limit: int,
) -> list[Case]:
    """Return a page of the joined reports, or a page of the other unresolved reports in the area."""
    query = CaseStore.select().where(~IS_UNCHECKED_GUEST if for_lead else is_visible(visibility))
    if unjoined:
        is_no_incident = c.incident_id.is_distinct_from(c.case_id)
        query = query.where(_is_in_area_and_period(incident), _IS_UNRESOLVED, ~c.danger, is_no_incident)
    else:
        query = query.where(c.case_id.in_(sa.select(MEMBERS.c.case_id)))
    page = query.order_by(_LAST_WORD_AT.desc(), c.case_id).limit(limit).offset(bigint(offset))
    return CaseStore.fetch(connection, page, {"main_id": incident.incident_id})


def load_answers(
    connection: Connection, main_id: UUID, case_ids: list[UUID]
) -> dict[UUID, tuple[bool, int | None]]:
    """Return whether the reporters last called their problem fixed, and their scores."""
    rows = connection.execute(_ANSWERS, {"main_id": main_id, "ids": case_ids})
    return {case_id: (fixed, score) for case_id, fixed, score in rows}


def _is_in_area_and_period(incident: Incident) -> Condition:
    until = inline("infinity") if incident.ended_at is None else incident.ended_at
    return sa.and_(
        equals_any(c.grid, incident.grids),
        is_in_area(incident),
        c.reported_at.between(incident.starts_at - _LEAD_TIME, until),
    )


def _to_counts(found: Counter[str]) -> IncidentCounts:
    return IncidentCounts(**{name: found[name] for name in IncidentCounts.__struct_fields__})
