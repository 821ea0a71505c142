"""Detects a long-running transaction that keeps newer changes out of the figures."""

import time
from collections.abc import Callable

import sqlalchemy as sa

from chassis.data.engine import Database

# The oldest running transaction of the whole server, whatever its database, and the next one.
_RUNNING = sa.text(
    "SELECT CAST(CAST(pg_snapshot_xmin(now) AS text) AS bigint), "
    "CAST(CAST(pg_snapshot_xmax(now) AS text) AS bigint) FROM pg_current_snapshot() AS now"
)


class OldestTransaction:
    """Measures how long the same transaction has been the oldest open writer."""

    def __init__(self, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._monotonic = monotonic
        self._oldest: int | None = None
        self._since = 0.0

    def measure_delay_s(self, database: Database) -> float:
        """Return for how many seconds the oldest transaction has held back newer commits, or 0."""
        with database.reading() as connection:
            oldest, following = connection.execute(_RUNNING).one()
        if oldest != self._oldest:
            self._since = self._monotonic()
        # While none runs, this is the number of the next one.
        self._oldest = oldest if oldest < following else None
        return self._monotonic() - self._since
