"""Read-only SQL for the overview."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import NamedTuple

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Condition, Query, equals_any, fetch_values, inline, text_at
from contracts.intake.views.danger import LiveDanger
from contracts.intake.views.figures import Movement
from services.intake.case.access.conditions import is_visible
from services.intake.case.model import tables
from services.intake.case.model.expressions import (
    DANGER_RANK,
    IS_DENIED_DANGER,
    IS_HIDDEN,
    IS_OPEN,
    IS_POSSIBLE_DANGER,
    IS_WITHHELD,
    MEANING,
)
from services.intake.case.model.states import SIX_STEPS, UNRESOLVED, State, Step
from services.intake.figures import models as figures
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.overview.models import current
from services.intake.reference.meanings import FIRST_MEANING
from services.intake.reference.regrouping import load_regrouping
from services.visibility import Visibility

# A seal is written with the step, and put into the log a few seconds later.
_ARCHIVED = sa.text("""
SELECT coalesce((SELECT max(size) FROM archive_head), 0)
    + (SELECT count(*) FROM case_seal WHERE log_index IS NULL)
""")
c = tables.cases.c
_ENTRIES = (
    sa.select(tables.timeline).order_by(tables.timeline.c.txid.desc()).limit(sa.bindparam("read")).subquery()
)
_LATEST = (
    sa.select(c.case_id, _ENTRIES.c.at, _ENTRIES.c.state, c.category, c.community, MEANING.label("meaning"))
    .join_from(_ENTRIES, tables.cases, c.case_id == _ENTRIES.c.case_id)
    .where(equals_any(_ENTRIES.c.step, "steps"), ~_ENTRIES.c.late, ~IS_HIDDEN)
    .order_by(_ENTRIES.c.txid.desc(), _ENTRIES.c.position.desc())
)
_IS_RESCUER_SENT = sa.and_(
    c.danger_due_at.is_(None), c.danger_status.is_distinct_from(inline("suspected")), ~c.returned
)
_DANGERS = (
    sa.select(
        c.case_id,
        sa.func.coalesce(sa.cast(text_at(c.alarm, "since"), c.reported_at.type), c.reported_at).label(
            "since"
        ),
        sa.case((~IS_WITHHELD, text_at(c.alarm, "kind"))).label("kind"),
        sa.case((~IS_WITHHELD, c.community)).label("community"),
        IS_POSSIBLE_DANGER.is_not(sa.true()).label("certain"),
        sa.case((_IS_RESCUER_SENT, c.lead)).label("rescuer"),
        sa.and_(_IS_RESCUER_SENT, c.state == inline(State.IN_PROGRESS)).label("signed"),
    )
    .where(c.danger, IS_OPEN, c.rescue_id.is_(None), ~IS_HIDDEN, equals_any(c.state, UNRESOLVED))
    .where(sa.or_(_IS_RESCUER_SENT, IS_DENIED_DANGER.is_not(sa.true())))
    .order_by(c.beyond_limit, DANGER_RANK, "signed", "since")
    .limit(inline(100))
)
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


def count_by_group(
    connection: Connection, *conditions: Condition, now: datetime, tomorrow: datetime
) -> CountsByGroup:
    """Count current cases by state, community, grid and department; `tomorrow` is when today ends."""
    found = CountsByGroup({}, {}, {}, {})
    for *groups, cases, still_open, late, today in connection.execute(
        _select_counts(conditions, now=now, tomorrow=tomorrow)
    ):
        for group, counts in zip(groups, found, strict=True):
            if group is not None:
                counts[group] = CaseCounts(cases, still_open, late, today)
    return found


def _select_counts(conditions: Iterable[Condition], *, now: datetime, tomorrow: datetime) -> Query:
    """Select the counts of cases by state, community, grid and department, in one pass over the cases."""
    row = current.c
    keys = (row.state, row.community, row.grid, row.department)
    alike = (
        sa.select(
            *keys,
            sa.func.count().label("cases"),
            sa.func.count().filter(row.state != inline(State.CLOSED)).label("open"),
            sa.func.count().filter(row.due_at < now).label("late"),
            sa.func.count().filter(row.due_at >= now, row.due_at < tomorrow).label("today"),
        )
        .where(*conditions)
        .group_by(*keys)
        .subquery("alike")
    )
    groups = [alike.c[key.name] for key in keys]
    sums = (sa.cast(sa.func.sum(alike.c[name]), sa.Integer) for name in CaseCounts._fields)
    return sa.select(*groups, *sums).group_by(sa.func.grouping_sets(*groups))


def is_current_case_visible(visibility: Visibility) -> Condition:
    """Return the condition that the caller sees a row of the current cases."""
    query = sa.select(is_visible(visibility)).select_from(tables.cases).where(c.case_id == current.c.case_id)
    return query.correlate(current).scalar_subquery()


def count_archived(connection: Connection) -> int:
    """Return how many cases have ever been archived."""
    return int(connection.execute(_ARCHIVED).scalar_one())


class ReportCounts(NamedTuple):
    """The numbers of cases reported in a period: in total, in the headline cohort, and closed in it."""

    reported: int = 0
    headline: int = 0
    headline_closed: int = 0


def count_reports_by_time(
    connection: Connection, time: str, *, since: date, communities: Sequence[str]
) -> dict[date, ReportCounts]:
    """Return the report counts by `day` or `month`, of some communities or else of the district."""
    groups = {Scope.DISTRICT: [WHOLE_DISTRICT]}
    if communities:
        places = load_regrouping(connection)
        groups = {
            Scope.COMMUNITY: [each for each in communities if each not in places.redrawn],
            Scope.GRID: [grid for each in communities for grid in places.list_grids(each)],
        }
    row = {"day": figures.sums, "month": figures.months}[time].c
    reported = row.headline + row.others + row.disputes + row.petitions + row.spot
    is_counted = (
        sa.and_(row.scope == scope.value, equals_any(row.grp, codes)) for scope, codes in groups.items()
    )
    query = (
        sa.select(row[time], *map(sa.func.sum, (reported, row.headline, row.headline_closed)))
        .where(sa.or_(*is_counted), row[time] >= since)
        .group_by(row[time])
    )
    return {first: ReportCounts(*counts) for first, *counts in connection.execute(query)}


def list_latest_movements(connection: Connection, limit: int) -> tuple[Movement, ...]:
    """Return the latest step of the most recently changed cases, newest first."""
    params = {"read": limit * _READ_FOR_EACH, "steps": list(_MOVES)}
    moves: dict[object, Movement] = {}
    for case_id, at, state, category, community, meaning in connection.execute(_LATEST, params):
        if case_id not in moves:
            moves[case_id] = Movement(
                case_id=case_id,
                at=at,
                step=SIX_STEPS[State(state)],
                category=category,
                meaning=meaning or FIRST_MEANING,
                community=community,
            )
    return tuple(moves.values())[:limit]


def list_live_dangers(connection: Connection, *conditions: Condition) -> tuple[LiveDanger, ...]:
    """Return the dangers that no rescuer has answered, except possible dangers that their reporters deny."""
    return tuple(fetch_values(connection, LiveDanger, _DANGERS.where(*conditions)))
