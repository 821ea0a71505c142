"""A cache for data of a service that seldom changes."""

import threading
import time
from collections.abc import Callable

from cachetools import TLRUCache, cached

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
        def compute_expiry(_key: object, answer: T | None, now: float) -> float:
            return now + (RETRY_S if answer is None else refresh_s)

        answers = TLRUCache[object, T | None](1, compute_expiry, monotonic)
        self._read = cached(answers, condition=threading.Condition())(read)
        self._value: T | None = None

    def get(self) -> T | None:
        """Return the last value, None if there is none yet."""
        if (answer := self._read()) is not None:
            self._value = answer
        return self._value

    def expire(self) -> None:
        """Invalidate the value, so that the next `get` reloads it."""
        self._read.cache_clear()
