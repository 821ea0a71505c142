"""A circuit breaker: calls to a service that is not responding fail fast."""

import threading
import time
from collections.abc import Callable
from typing import NamedTuple

# A time-out opens the circuit only if the service has answered no other caller for this long.
OPEN_AFTER_S = 2.0


class Permit(NamedTuple):
    """Permission for one call. A trial call tests whether the service responds again."""

    is_trial: bool


class CircuitBreaker:
    """Fails fast while a service is not responding.

    Every caller of such a service would hold one of this process's threads until its time-out, and soon no
    thread would be left. So one call at a time is let through as a trial, and the others fail at once.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._open: set[str] = set()
        self._on_trial: set[str] = set()
        self._answered_at: dict[str, float] = {}
        self._lock = threading.Lock()

    def begin(self, service: str) -> Permit | None:
        """Return a permit to call a service, or None while its circuit is open and a trial is under way."""
        with self._lock:
            if service in self._open and service in self._on_trial:
                return None
            if service in self._open:
                self._on_trial.add(service)
            return Permit(service in self._open)

    def end(self, service: str, permit: Permit, *, answered: bool) -> None:
        """Record whether a call was answered, and open or close the service's circuit.

        An unanswered call does not open the circuit if the service has recently answered other calls.
        """
        with self._lock:
            now = self._clock()
            if answered:
                self._answered_at[service] = now
                self._open.discard(service)
            elif now - self._answered_at.get(service, 0.0) > OPEN_AFTER_S:
                self._open.add(service)
            if permit.is_trial:
                self._on_trial.discard(service)

    def record_late_answer(self) -> None:
        """Close every circuit, because a reply has arrived after its time-out.

        Such a reply shows that the service is slow rather than dead.
        """
        with self._lock:
            self._open.clear()
