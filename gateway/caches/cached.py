"""A cache for data of a service that seldom changes."""

import threading
import time
from collections.abc import Callable

REFRESH_S = 60.0
RETRY_S = 5.0


class Cached[T]:
    """A cached value that is reloaded after `refresh_s`, a minute by default.

    `read` returns None if the service does not answer; the old value is then retained.
    """

    def __init__(
        self,
        read: Callable[[], T | None],
        *,
        refresh_s: float = REFRESH_S,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._read = read
        self._refresh_s = refresh_s
        self._monotonic = monotonic
        self._value: T | None = None
        self._until = 0.0
        self._lock = threading.Lock()

    def get(self) -> T | None:
        """Return the last value, None if there is none yet."""
        with self._lock:
            if self._until < self._monotonic():
                read = self._read()
                self._value = self._value if read is None else read
                self._until = self._monotonic() + (RETRY_S if read is None else self._refresh_s)
            return self._value

    def expire(self) -> None:
        """Invalidate the value, so that the next `get` reloads it."""
        self._until = 0.0
