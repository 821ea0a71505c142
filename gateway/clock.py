"""The cell's time, which every response carries in a header.

Business rules use the databases' time, which is a different day in a demo cell. Clients therefore cannot rely
on their own clock.
"""

import threading
import time
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import NamedTuple

# The longest time until a change of a demo's clock is noticed.
READ_AGAIN_S = 1.0
# Retry rarely after a failure, because each attempt makes a request wait for registry's time-out.
RETRY_S = 10.0
# A reading that is overdue by this much may be hours old. Requests then wait for the next, up to `_WAIT_S`.
_OVERDUE_S, _WAIT_S = 0.5, 1.0


class _Reading(NamedTuple):
    """The time of the cell, and the monotonic time of this process when it was read."""

    shown: datetime
    at: float


class SystemClock:
    """The cell's time, extrapolated from the last reading.

    The first request after `READ_AGAIN_S` (or `RETRY_S` after a failure) refreshes the reading, and with it
    the areas that staff may see. In a busy gateway, other requests do not wait for it.
    """

    def __init__(
        self, read: Callable[[], datetime | None], *, monotonic: Callable[[], float] = time.monotonic
    ) -> None:
        self._read = read
        self._monotonic = monotonic
        self._reading: _Reading | None = None
        self._next = 0.0
        self._has_failed = False
        self._lock = threading.Lock()

    def now(self) -> datetime | None:
        """Return the time of the cell, None if it was never read."""
        overdue_s = self._monotonic() - self._next
        wait_s = _WAIT_S if overdue_s > _OVERDUE_S and not self._has_failed else 0
        if overdue_s > 0 and self._lock.acquire(timeout=wait_s):
            try:
                if self._next < self._monotonic():
                    self._refresh()
            finally:
                self._lock.release()
        reading = self._reading
        return None if reading is None else reading.shown + timedelta(seconds=self._monotonic() - reading.at)

    def _refresh(self) -> None:
        shown = self._read()
        self._has_failed = shown is None
        if shown is not None:
            self._reading = _Reading(shown, self._monotonic())
        self._next = self._monotonic() + (RETRY_S if shown is None else READ_AGAIN_S)
