"""Reading the timeline on, for steps in the background that follow what happens to cases."""

from collections.abc import Callable
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from contracts.envelope import uuid7

# Ids are no cursor: they commit out of order. Transaction ids below the oldest running one are all
# settled, so nothing can appear behind a cursor that stops there.
_SETTLED = sa.text("SELECT CAST(CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS bigint)")
# From an index, however long the timeline is.
_LAST = "SELECT txid FROM case_timeline ORDER BY txid DESC LIMIT 1"
WITHIN = "txid >= CAST(CAST(:since AS text) AS xid8) AND txid < CAST(CAST(:below AS text) AS xid8)"
_ENOUGH = sa.text(
    f"SELECT CAST(CAST(txid AS text) AS bigint) FROM case_timeline WHERE {WITHIN} "  # noqa: S608
    "ORDER BY txid OFFSET :offset LIMIT 1"
)
_MOVED = sa.text(f"SELECT DISTINCT case_id FROM case_timeline WHERE {WITHIN}")  # noqa: S608


class Window(NamedTuple):
    """A range of transaction ids of the timeline; more may lie behind it if it was `cut`."""

    since: int
    below: int
    cut: bool = False


class Follower:
    """Keeps in a table of one row, `below`, up to where the timeline was read."""

    def __init__(self, table: sa.Table) -> None:
        self._is_behind = sa.text(f"SELECT CAST(CAST(below AS text) AS xid8) <= ({_LAST}) FROM {table.name}")  # noqa: S608
        self._cursor = sa.text(f"SELECT below FROM {table.name} FOR UPDATE SKIP LOCKED")  # noqa: S608
        self._move = sa.text(f"UPDATE {table.name} SET below = :below")  # noqa: S608

    def read_on(self, database: Database, take: Callable[[UnitOfWork, Window], bool], *, most: int) -> None:
        """Have `take` read what has been settled by now, with about `most` entries in each transaction.

        It returns whether it found anything. What is settled meanwhile waits for the next time: under load
        there would always be more, and each case would be read again at each of its steps.
        """
        with database.reading() as connection:
            is_waiting = connection.scalar(self._is_behind)
        while is_waiting and self._read_window(database, take, most):
            pass

    def _read_window(self, database: Database, take: Callable[[UnitOfWork, Window], bool], most: int) -> bool:
        context = Context(principal=the_system(), correlation_id=str(uuid7()))
        with database.writing(context) as uow:
            window = self._next_window(uow.connection, most)
            if window is None:
                return False
            # A large transaction has a window of its own, and the one before it may be empty.
            if take(uow, window) or window.cut:
                uow.connection.execute(self._move, {"below": window.below})
        return window.cut

    def _next_window(self, connection: Connection, most: int) -> Window | None:
        """Lock the cursor and return what is to be read next; None where another process does."""
        since = connection.scalar(self._cursor)
        if since is None:
            return None
        below = int(connection.scalar(_SETTLED) or 0)
        cut = connection.scalar(_ENOUGH, {"since": since, "below": below, "offset": most})
        if cut is None:
            return Window(since, below)
        # A transaction is read whole, however much it wrote.
        return Window(since, max(int(cut), since + 1), cut=True)


def moved(connection: Connection, window: Window) -> list[UUID]:
    """Return the cases that have entries in a window."""
    return sorted(connection.scalars(_MOVED, window._asdict()))
