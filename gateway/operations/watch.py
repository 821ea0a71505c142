"""Monitors the cell from a thread in gunicorn's master, which outlives its workers."""

import threading
import time
from contextlib import closing
from datetime import UTC, datetime
from http.client import HTTPConnection, HTTPException

import msgspec
import structlog
from prometheus_client.registry import Collector

from chassis.rpc_client import ServiceUnavailable
from gateway.operations.answers import Operations
from gateway.operations.heartbeat import Heartbeat
from gateway.operations.mailing import Seen, create_mailer
from gateway.operations.observer import create_observer
from gateway.operations.peers import probe_other_hosts
from gateway.settings import GatewaySettings

log = structlog.get_logger()

# Where the master serves the state to its workers, and a new one to `status` and `doctor`.
STATE, FRESH_STATE = "/operations", "/operations/now"
# As often as Prometheus scrapes, and more often while somebody has the page open.
_EVERY_S, _WATCHED_EVERY_S, _WATCHED_FOR_S = 15.0, 2.0, 30.0


class CellMonitor:
    """Polls the state of the cell in the background and caches the latest result."""

    def __init__(self, settings: GatewaySettings) -> None:
        self._mailer = create_mailer(settings)
        # One heartbeat is enough, and the first gateway knows whether alerts can be mailed.
        heartbeat_url = "" if settings.process or settings.trial else settings.heartbeat_url
        self._heartbeat = Heartbeat(heartbeat_url, can_mail=self._mailer.can_mail)
        self._observer = create_observer(
            settings, lambda: self._mailer.samples() + self._heartbeat.samples() + probe_other_hosts(settings)
        )
        self.metrics: tuple[Collector, ...] = (self._observer.software, self._observer.failing)
        self._looking = threading.Lock()
        self._seen: Seen | None = None
        self._answer = b""
        self._asked_at = float("-inf")
        self._asked = threading.Event()

    def start(self) -> None:
        """Start the threads."""
        self._observer.upkeep.record_start(_now())
        threading.Thread(target=self._watch, name="operations", daemon=True).start()
        threading.Thread(target=self._observer.public.run, name="public address", daemon=True).start()
        threading.Thread(
            target=self._heartbeat.run, args=(self._get_state,), name="heartbeat", daemon=True
        ).start()
        self._mailer.start(lambda: self._seen)

    def answer(self) -> bytes:
        """Return the latest state as JSON; empty before the first poll."""
        if time.monotonic() - self._asked_at > _WATCHED_FOR_S:
            self._asked.set()
        self._asked_at = time.monotonic()
        return self._answer

    def answer_afresh(self) -> bytes:
        """Make every check now, so that a repair shows at once, and return the state as JSON."""
        self._observer.public.check()
        with self._looking:
            return msgspec.json.encode(self._observer.look(_now, at_once=True))

    def _get_state(self) -> Operations | None:
        return None if self._seen is None else self._seen[0]

    def _watch(self) -> None:
        """Poll the cell's state in a loop, more often while the operations page is open."""
        while True:
            try:
                with self._looking:
                    state = self._observer.look(_now)
                    self._seen = (state, frozenset(self._observer.holding))
                self._answer = msgspec.json.encode(state)
            except Exception as error:  # noqa: BLE001 - the next look tries again
                log.warning("operations.not_seen", error=type(error).__name__)
            is_watched = time.monotonic() - self._asked_at < _WATCHED_FOR_S
            self._asked.wait(_WATCHED_EVERY_S if is_watched else _EVERY_S)
            self._asked.clear()


def fetch_state(host: str, port: int, *, path: str = STATE, timeout_s: float) -> Operations:
    """Fetch the cell's state from a gateway's master. Raises: ServiceUnavailable."""
    try:
        with closing(HTTPConnection(host, port, timeout=timeout_s)) as connection:
            connection.request("GET", path)
            return msgspec.json.decode(connection.getresponse().read(), type=Operations)
    except (OSError, HTTPException, msgspec.MsgspecError) as error:
        raise ServiceUnavailable from error


def _now() -> datetime:
    return datetime.now(UTC)
