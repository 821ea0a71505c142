"""One answer for everybody who asks at about the same time."""

import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from typing import Generic, TypeVar

T = TypeVar("T")


class Shared(Generic[T]):
    """A value, or the failure to get one, that serves all who ask until `age_s` after it was begun.

    Whoever asks later waits for the next one, which is made once for all who wait.
    """

    def __init__(self, *, age_s: float, monotonic: Callable[[], float] = time.monotonic) -> None:
        self._age_s = age_s
        self._monotonic = monotonic
        self._begun_at = float("-inf")
        self._made: Future[T] = Future()
        self._lock = threading.Lock()

    def get(self, make: Callable[[], T]) -> T:
        """Return the present value, or what `make` returns. Raises: whatever `make` has raised."""
        asked_at = self._monotonic()
        with self._lock:
            if self._begun_at + self._age_s <= asked_at:
                self._begun_at = self._monotonic()
                self._made = _outcome(make)
            made = self._made
        return made.result()


def _outcome(make: Callable[[], T]) -> "Future[T]":
    made: Future[T] = Future()
    try:
        made.set_result(make())
    except Exception as error:  # noqa: BLE001 - it is raised for everybody who asked
        made.set_exception(error)
    return made
