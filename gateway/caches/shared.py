"""Request coalescing: concurrent requests share one computed result."""

import threading
import time
from collections.abc import Callable, Hashable
from concurrent.futures import Future

from cachetools import TTLCache, cached

PAGE_AGE_S = 20.0
_MAX_RESULTS = 500


class SharedResults[T]:
    """Computes the result for a key once, and gives it to all callers for `age_s`.

    An exception is shared too, or each waiting caller would wait for a time-out of its own.
    """

    def __init__(self, *, age_s: float, monotonic: Callable[[], float] = time.monotonic) -> None:
        results = TTLCache[Hashable, Future[T]](_MAX_RESULTS, age_s, monotonic)
        self._run = cached(results, key=lambda key, _: key, condition=threading.Condition())(self._make)

    def get(self, key: Hashable, make: Callable[[], T]) -> T:
        """Return the current result for `key`, or compute it with `make`. Raises: any error of `make`."""
        return self._run(key, make).result()

    def _make(self, _key: Hashable, make: Callable[[], T]) -> Future[T]:
        """Run `make`, and wrap its result or its exception in a future, so that either can be cached."""
        made: Future[T] = Future()
        try:
            made.set_result(make())
        except Exception as error:  # noqa: BLE001 - it is raised for everybody who asked
            made.set_exception(error)
        return made
