"""Monitors the cell from a thread in gunicorn's master, which outlives its workers."""

import threading
import time
from datetime import UTC, datetime

import msgspec
import structlog
from prometheus_client.registry import Collector

from gateway.operations.mailing import Seen, create_mailer
from gateway.operations.observer import create_observer
from gateway.operations.peers import probe_other_hosts
from gateway.settings import GatewaySettings

log = structlog.get_logger()

# Where the master serves the state to its workers.
STATE = "/operations"
# As often as Prometheus, and more often while somebody has the page open.
_EVERY_S, _WATCHED_EVERY_S, _WATCHED_FOR_S = 15.0, 2.0, 30.0


class CellMonitor:
    """Polls the state of the cell in the background and caches the latest result."""

    def __init__(self, settings: GatewaySettings) -> None:
        self._mailer = create_mailer(settings)
        self._observer = create_observer(
            settings, lambda: self._mailer.samples() + probe_other_hosts(settings)
        )
        self.metrics: Collector = self._observer.software
        self._seen: Seen | None = None
        self._answer = b""
        self._asked_at = float("-inf")
        self._asked = threading.Event()

    def start(self) -> None:
        """Start the polling thread."""
        threading.Thread(target=self._watch, name="operations", daemon=True).start()
        self._mailer.start(lambda: self._seen)

    def answer(self) -> bytes:
        """Return the latest state as JSON; empty before the first poll."""
        if time.monotonic() - self._asked_at > _WATCHED_FOR_S:
            self._asked.set()
        self._asked_at = time.monotonic()
        return self._answer

    def _watch(self) -> None:
        """Poll the cell's state in a loop, more often while the operations page is open."""
        while True:
            try:
                state = self._observer.look(_now)
                self._answer = msgspec.json.encode(state)
                self._seen = (state, frozenset(self._observer.holding))
            except Exception as error:  # noqa: BLE001 - the next look tries again
                log.warning("operations.not_seen", error=type(error).__name__)
            is_watched = time.monotonic() - self._asked_at < _WATCHED_FOR_S
            self._asked.wait(_WATCHED_EVERY_S if is_watched else _EVERY_S)
            self._asked.clear()


def _now() -> datetime:
    return datetime.now(UTC)
