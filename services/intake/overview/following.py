"""Maintains the table of current cases by copying each case that has new timeline entries."""

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.model.states import DUE_BY_DEPARTMENT, State
from services.intake.case.store.timeline_feed import TimelineReader, Window, list_changed_case_ids
from services.intake.overview.models import cursor

_BATCH_SIZE = 5_000
FOLLOWER = TimelineReader(cursor)
_WITH_A_DEPARTMENT = (*DUE_BY_DEPARTMENT, State.SUSPENDED)
_GONE = sa.text("""
DELETE FROM current_case AS gone USING cases AS c
WHERE gone.case_id = ANY(:ids) AND c.case_id = gone.case_id
    AND (c.archived_at IS NOT NULL OR c.aside_at IS NOT NULL)
""")
_COPIED = sa.text("""
INSERT INTO current_case (case_id, state, community, grid, department, due_at, reported_at)
SELECT c.case_id, c.state, c.community, c.grid, CASE WHEN c.state = ANY(:with_department) THEN c.lead END,
    CASE WHEN c.state = ANY(:running) THEN c.due_at ELSE w.due_at END, c.reported_at
FROM cases AS c LEFT JOIN case_wait AS w ON w.case_id = c.case_id AND w.state = c.state
WHERE c.case_id = ANY(:ids) AND c.archived_at IS NULL AND c.aside_at IS NULL
ON CONFLICT (case_id) DO UPDATE SET
    state = EXCLUDED.state, community = EXCLUDED.community, grid = EXCLUDED.grid,
    department = EXCLUDED.department, due_at = EXCLUDED.due_at, reported_at = EXCLUDED.reported_at
""")


def refresh_current_cases(database: Database) -> None:
    """Copy every case that has changed since the last run."""
    FOLLOWER.read_new_entries(database, _copy_changed_cases, batch_size=_BATCH_SIZE)


def _copy_changed_cases(uow: UnitOfWork, window: Window) -> bool:
    """Copy the cases that changed within a window; return whether there were any."""
    ids = list_changed_case_ids(uow.connection, window)
    if ids:
        params = {"ids": ids, "running": list(DUE_BY_DEPARTMENT), "with_department": list(_WITH_A_DEPARTMENT)}
        uow.connection.execute(_GONE, {"ids": ids})
        uow.connection.execute(_COPIED, params)
    return bool(ids)
