"""The cell clock: the only source of time for business rules."""

from datetime import datetime, timedelta
from typing import cast

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct

NOW: direct.Query = ("SELECT cell_now()", {})
MOVABLE_MODES = ("demo", "test")


class ClockIsFixedError(RuntimeError):
    """The clock of a production cell was about to be moved, or has been moved."""


def cell_now(connection: Connection) -> datetime:
    """Return the database's time plus the cell's offset; aware, UTC."""
    return cast("datetime", direct.rows(connection, *NOW)[0][0])


def read_offset(connection: Connection) -> timedelta:
    """Return the difference between the cell clock and real time."""
    return cast("timedelta", connection.scalar(sa.text("SELECT ahead FROM cell_clock")))


def set_offset(connection: Connection, ahead: timedelta, *, mode: str) -> None:
    """Move this database's cell clock. Drain the cell first, and give all its databases the same offset.

    Raises: ClockIsFixedError outside of demo and test cells.
    """
    if mode not in MOVABLE_MODES:
        raise ClockIsFixedError("only demo and test cells have a movable clock")
    connection.execute(sa.text("UPDATE cell_clock SET ahead = :ahead"), {"ahead": ahead})


def refuse_moved_clock(connection: Connection, *, mode: str) -> None:
    """Check at startup that a production cell runs on real time. Raises: ClockIsFixedError."""
    if mode not in MOVABLE_MODES and read_offset(connection) != timedelta(0):
        raise ClockIsFixedError(
            "The clock of these databases was moved, as in a demo, and a production cell goes by real time: "
            "start it with new databases."
        )
