"""Moves the cell clock of a running cell, for tests that span several days."""

import time
from datetime import UTC, datetime, timedelta
from typing import cast

import psycopg

from gateway.clock import READ_AGAIN_S
from ops.admin import clock
from ops.runtime import draining
from tests.support.cells import RunningCell


def now(cell: RunningCell) -> datetime:
    """Return the current time of the cell's services, aware UTC."""
    # Tests ask very often, and one database costs a fifth of all five.
    with psycopg.connect(cell.database("intake")) as connection:
        ((found,),) = connection.execute("SELECT cell_now()").fetchall()
    return cast("datetime", found).astimezone(UTC)


def ahead(cell: RunningCell) -> timedelta:
    """Return how far the cell's time is ahead of real time."""
    return clock.open_clock(cell.cell).read().ahead


def advance(cell: RunningCell, by: timedelta) -> datetime:
    """Advance the time of all services together, once no message is in flight; return the new time.

    It waits until the gateway tells phones so. Timers run within seconds, so tests have to wait for their
    effects. Other tests of the cell continue at the new time unless it is reset.
    """
    assert not cell.keeps_real_time, "Tests that move the clock belong in tests/e2e/clock."
    moved = clock.open_clock(cell.cell).advance(by).now
    time.sleep(READ_AGAIN_S)
    return moved


def reset(cell: RunningCell) -> None:
    """Return the cell to real time, and wait until the gateway tells phones so."""
    clock.open_clock(cell.cell).reset(backwards=True)
    time.sleep(READ_AGAIN_S)


def drain(cell: RunningCell, *, within_s: float = draining.TIMEOUT_S) -> None:
    """Wait until every message is applied, except those behind a parked one."""
    draining.drain(databases=cell.servers.databases, broker=cell.servers.broker, within_s=within_s)
