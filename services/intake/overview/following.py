"""Keeps the table of current cases: the timeline says which have moved, and these are copied again."""

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.lifecycle import State
from services.intake.case.time_limits import DUE_BY_DEPARTMENT
from services.intake.case.timeline_feed import Follower, Window, moved
from services.intake.overview.models import current, cursor

_BATCH = 5_000
FOLLOWER = Follower(cursor)
_WITH_A_DEPARTMENT = (*DUE_BY_DEPARTMENT, State.SUSPENDED)
_ALL = ", ".join(f"{each.name} = EXCLUDED.{each.name}" for each in current.c if each.name != "case_id")
_GONE = sa.text("""
DELETE FROM current_case AS gone USING cases AS c
WHERE gone.case_id = ANY(:ids) AND c.case_id = gone.case_id
    AND (c.archived_at IS NOT NULL OR c.aside_at IS NOT NULL)
""")
_COPIED = sa.text(f"""
INSERT INTO current_case (case_id, state, community, grid, department, due_at, reported_at)
SELECT c.case_id, c.state, c.community, c.grid, CASE WHEN c.state = ANY(:with_department) THEN c.lead END,
    CASE WHEN c.state = ANY(:running) THEN c.due_at ELSE w.due_at END, c.reported_at
FROM cases AS c LEFT JOIN case_wait AS w ON w.case_id = c.case_id AND w.state = c.state
WHERE c.case_id = ANY(:ids) AND c.archived_at IS NULL AND c.aside_at IS NULL
ON CONFLICT (case_id) DO UPDATE SET
{_ALL}
""")  # noqa: S608 - our own words


def follow_all(database: Database) -> None:
    """Copy everything that has moved since the last time."""
    FOLLOWER.read_on(database, _copy, most=_BATCH)


def _copy(uow: UnitOfWork, window: Window) -> bool:
    ids = moved(uow.connection, window)
    if ids:
        given = {"ids": ids, "running": list(DUE_BY_DEPARTMENT), "with_department": list(_WITH_A_DEPARTMENT)}
        uow.connection.execute(_GONE, {"ids": ids})
        uow.connection.execute(_COPIED, given)
    return bool(ids)
