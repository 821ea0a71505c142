"""A cache that is used only under heavy load, so that a quiet cell always gives a fresh answer."""

import threading
import time
from collections.abc import Callable, Hashable

from cachetools import TTLCache

from gateway.turns import Turns

# The burst size and the rate per second up to which every request gets a fresh answer.
FRESH_AT_ONCE, FRESH_PER_S = 50, 2
AGE_S = 10.0
_MAX_ANSWERS = 2000


class CrowdCache[T]:
    """Above the rate limit, returns the last answer for the same key if it is younger than `AGE_S`."""

    def __init__(self, *, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._monotonic = monotonic
        self._turns = Turns(at_once=FRESH_AT_ONCE, per_s=FRESH_PER_S, now=monotonic())
        self._answers = TTLCache[Hashable, T](_MAX_ANSWERS, AGE_S, monotonic)
        self._lock = threading.Lock()

    def get(self, key: Hashable, make: Callable[[], T]) -> T:
        """Return an answer for `key`. Raises: any error of `make`."""
        with self._lock:
            if not self._turns.take(now=self._monotonic()) and (kept := self._answers.get(key)) is not None:
                return kept
        made = make()
        with self._lock:
            self._answers[key] = made
        return made
