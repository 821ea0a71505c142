"""Request coalescing: concurrent requests share one computed result."""

import threading
import time
from collections.abc import Callable
from concurrent.futures import Future


class SharedResult[T]:
    """Caches a result or an exception for all callers, until `age_s` after its computation began.

    Callers that come later wait for the next result, which is computed once for all of them.
    """

    def __init__(self, *, age_s: float, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._age_s = age_s
        self._monotonic = monotonic
        self._begun_at = float("-inf")
        self._made: Future[T] = Future()
        self._lock = threading.Lock()

    def get(self, make: Callable[[], T]) -> T:
        """Return the current result, or compute it with `make`. Raises: any error of `make`."""
        asked_at = self._monotonic()
        with self._lock:
            if self._begun_at + self._age_s <= asked_at:
                self._begun_at = self._monotonic()
                self._made = _run_to_future(make)
            made = self._made
        return made.result()


def _run_to_future[T](make: Callable[[], T]) -> Future[T]:
    """Call `make` and return a completed future with its result or its exception."""
    made: Future[T] = Future()
    try:
        made.set_result(make())
    except Exception as error:  # noqa: BLE001 - it is raised for everybody who asked
        made.set_exception(error)
    return made
