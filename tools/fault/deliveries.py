"""Measures the time from healing a fault to the first order that a department receives."""

import threading
import time


class Deliveries:
    """Measures the time from the end of a fault to the first new order that a department receives.

    An order counts only if its report was accepted after the fault: such an order has travelled the whole way
    from HTTP through the database and the broker to a department.
    """

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._since = float("inf")
        self._first: float | None = None

    def record_order(self, accepted_at: float) -> None:
        """Note that an order has arrived, whose report was accepted at `accepted_at` (monotonic seconds).

        Only the first order of a report that was accepted after `count_from_now` counts.
        """
        with self._changed:
            if self._first is None and accepted_at >= self._since:
                self._first = time.monotonic()
                self._changed.notify_all()

    def count_from_now(self) -> None:
        """Measure from this moment on."""
        with self._changed:
            self._since, self._first = time.monotonic(), None

    def wait_for_first_s(self, *, within_s: float) -> float | None:
        """Return the seconds until the first delivery; None if there was none in time."""
        with self._changed:
            if not self._changed.wait_for(lambda: self._first is not None, within_s):
                return None
            assert self._first is not None
            return self._first - self._since
