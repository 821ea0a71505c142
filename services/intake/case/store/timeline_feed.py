"""Incremental reading of the timeline, for background jobs that follow changes to cases."""

from collections.abc import Callable
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import inline
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.model.tables import XID8, timeline

# Ids are no cursor: they commit out of order. Transaction ids below the oldest running one are all
# settled, so nothing can appear behind a cursor that stops there.
_SETTLED = sa.text("SELECT CAST(CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS bigint)")
# This reads one row of an index, however long the timeline is.
_LAST = sa.select(timeline.c.txid).order_by(timeline.c.txid.desc()).limit(inline(1)).scalar_subquery()
_ENOUGH = sa.text("""
SELECT CAST(CAST(txid AS text) AS bigint) FROM case_timeline
WHERE txid >= CAST(CAST(:since AS text) AS xid8) AND txid < CAST(CAST(:below AS text) AS xid8)
ORDER BY txid OFFSET :offset LIMIT 1
""")
_MOVED = sa.text("""
SELECT DISTINCT case_id FROM case_timeline
WHERE txid >= CAST(CAST(:since AS text) AS xid8) AND txid < CAST(CAST(:below AS text) AS xid8)
""")


class Window(NamedTuple):
    """A range of transaction ids in the timeline.

    `cut` is true if the range was shortened to limit its size, so that more entries may follow.
    """

    since: int
    below: int
    cut: bool = False


class TimelineReader:
    """Reads the timeline incrementally; its position is the column `below` of a one-row table."""

    def __init__(self, table: sa.Table) -> None:
        self._is_behind = sa.select(sa.cast(sa.cast(table.c.below, sa.Text), XID8) <= _LAST)
        self._cursor = sa.select(table.c.below).with_for_update(skip_locked=True)
        self._move = sa.update(table)

    def read_new_entries(
        self, database: Database, take: Callable[[UnitOfWork, Window], bool], *, batch_size: int
    ) -> None:
        """Pass all committed entries to `take`, in windows of about `batch_size`, one transaction each.

        `take` returns whether it found anything. Entries committed during the run wait for the next run.
        Otherwise the loop would never end under load, and each case would be read again after every step.
        """
        with database.reading() as connection:
            is_waiting = connection.scalar(self._is_behind)
        while is_waiting and self._read_window(database, take, batch_size):
            pass

    def _read_window(
        self, database: Database, take: Callable[[UnitOfWork, Window], bool], batch_size: int
    ) -> bool:
        """Pass the next window to `take` in one transaction; return whether more entries may follow."""
        context = Context.for_system()
        with database.writing(context) as uow:
            window = self._lock_next_window(uow.connection, batch_size)
            if window is None:
                return False
            # A large transaction has a window of its own, and the one before it may be empty.
            if take(uow, window) or window.cut:
                uow.connection.execute(self._move, {"below": window.below})
        return window.cut

    def _lock_next_window(self, connection: Connection, batch_size: int) -> Window | None:
        """Lock the cursor and return the next window; None if another process holds the lock."""
        since = connection.scalar(self._cursor)
        if since is None:
            return None
        below = int(connection.scalar(_SETTLED) or 0)
        cut = connection.scalar(_ENOUGH, {"since": since, "below": below, "offset": batch_size})
        if cut is None:
            return Window(since, below)
        # A transaction is read whole, however much it wrote.
        return Window(since, max(int(cut), since + 1), cut=True)


def list_changed_case_ids(connection: Connection, window: Window) -> list[UUID]:
    """Return the ids of the cases that have entries in a window."""
    return sorted(connection.scalars(_MOVED, window._asdict()))
