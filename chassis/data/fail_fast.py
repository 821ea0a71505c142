"""A connection pool that fails fast while its database is not responding."""

import threading
import time
from collections.abc import Callable

import sqlalchemy as sa
from sqlalchemy.pool import PoolProxiedConnection

# A time-out opens the circuit only if no other caller has had a response for this long.
SILENT_AFTER_S = 2.0


class DatabaseBreaker:
    """A circuit breaker for a database: while it is not responding, one caller at a time may try it.

    Without it, every caller would hold one of this process's threads until its time-out.
    """

    def __init__(self, trial_s: float, *, clock: Callable[[], float] = time.monotonic) -> None:
        self._trial_s = trial_s
        self._clock = clock
        self._answered_at = 0.0
        self._is_open = False
        self._next_trial = 0.0
        self._trial_thread = 0

    def admit(self) -> None:
        """Check that this thread may use the database. Raises: sqlalchemy.exc.TimeoutError."""
        if not self._is_open:
            return
        now = self._clock()
        thread = threading.get_ident()
        if now >= self._next_trial:
            self._next_trial, self._trial_thread = now + self._trial_s, thread
        elif thread != self._trial_thread:
            raise sa.exc.TimeoutError("the database is not responding")

    def record_answer(self) -> None:
        """Record a response, which closes the circuit."""
        self._answered_at = self._clock()
        self._is_open = False

    def record_timeout(self) -> None:
        """Record a time-out, which may open the circuit."""
        if self._clock() - self._answered_at > SILENT_AFTER_S:
            self._is_open = True


class FailFastPool(sa.QueuePool):
    """A pool that refuses connections while its circuit breaker is open, except for a trial."""

    breaker: DatabaseBreaker

    def connect(self) -> PoolProxiedConnection:
        """Return a connection. Raises: sqlalchemy.exc.TimeoutError."""
        self.breaker.admit()
        return super().connect()

    def recreate(self) -> FailFastPool:
        """Return a new pool for the same database."""
        pool = super().recreate()
        assert isinstance(pool, FailFastPool)
        pool.breaker = self.breaker
        return pool
