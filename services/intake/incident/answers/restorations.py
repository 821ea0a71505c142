"""When an incident was over at the place of a report."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP, array

from chassis.data.sql import inline, json_at, text_at
from services.intake.case.model.case import Case

_TIME = TIMESTAMP(timezone=True)
_INCIDENT = sa.table(
    "incident",
    sa.column("incident_id", sa.Uuid),
    sa.column("state", sa.Text),
    sa.column("ended_at", _TIME),
    sa.column("resumed_at", _TIME),
    sa.column("latest", JSONB),
    sa.column("progress", JSONB),
).alias("its_incident")
_LOG = sa.table("incident_log", *map(sa.column, ("incident_id", "position", "kind", "text"))).c
_RESTORATIONS = (
    sa.func.jsonb_array_elements(json_at(_INCIDENT.c.progress, "restorations"))
    .table_valued(sa.column("value", JSONB))
    .alias("restoration")
)
_HAS_ENDED = _INCIDENT.c.state == inline("ended")
_Code = sa.ColumnElement[str]


class Ending(NamedTuple):
    """The end of an incident at one place. `at` is None while the place is affected.

    `resumed_at` is None unless the incident is open, and has been resumed somewhere.
    """

    at: datetime | None
    result: str | None
    resumed_at: datetime | None


def _select_first(
    field: str, kind: type[sa.Integer] | TIMESTAMP, building: _Code, grid: _Code
) -> sa.ScalarSelect[Any]:
    """Select a field of the earliest restoration that covers a building or its grid."""
    return (
        sa.select(sa.func.min(sa.cast(text_at(_RESTORATIONS.c.value, field), kind)))
        .where(json_at(_RESTORATIONS.c.value, "places").has_any(array([building, grid])))
        .correlate_except(_RESTORATIONS)
        .scalar_subquery()
    )


def _restored_at(building: _Code, grid: _Code) -> sa.ColumnElement[datetime]:
    return sa.func.coalesce(
        _select_first("at", _TIME, building, grid), sa.case((_HAS_ENDED, _INCIDENT.c.ended_at))
    )


def select_restored_at(main_id: sa.ColumnElement[UUID], report: sa.FromClause) -> sa.ScalarSelect[datetime]:
    """Select the time at which an incident ended at a report's place; NULL while that is affected."""
    return (
        sa.select(_restored_at(text_at(report.c.building, "code"), report.c.grid))
        .where(_INCIDENT.c.incident_id == main_id)
        .correlate_except(_INCIDENT)
        .scalar_subquery()
    )


_PLACE = tuple(sa.cast(sa.bindparam(name), sa.Text) for name in ("building", "grid"))
_TEXT_THEN = (
    sa.select(_LOG.text)
    .where(_LOG.incident_id == _INCIDENT.c.incident_id, _LOG.kind.in_(("update", "ended")), _LOG.text != "")
    .where(_LOG.position <= _select_first("position", sa.Integer, *_PLACE))
    .order_by(_LOG.position.desc())
    .limit(1)
    .scalar_subquery()
)
_ENDING = sa.select(
    _restored_at(*_PLACE),
    sa.case((_HAS_ENDED, text_at(_INCIDENT.c.latest, "text")), else_=_TEXT_THEN),
    sa.case((_INCIDENT.c.state == inline("open"), _INCIDENT.c.resumed_at)),
).where(_INCIDENT.c.incident_id == sa.bindparam("id"))


def find_ending(connection: Connection, incident_id: UUID, report: Case) -> Ending | None:
    """Return how an incident has ended for a report; None for an unknown incident."""
    params = {
        "id": incident_id,
        "building": report.place.building and report.place.building.code,
        "grid": report.place.grid,
    }
    row = connection.execute(_ENDING, params).first()
    return None if row is None else Ending(*row)
