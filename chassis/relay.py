"""The relay: a process that publishes the outbox of every service.

Each database has its own thread, broker connection and advisory lock, so that an unavailable database or
destination does not delay the others. If several relays run, the lock decides which one publishes.
"""

import chassis.without_rich  # noqa: F401

# isort: split
import os
import signal
import threading
import time
from collections import Counter, defaultdict
from datetime import UTC, datetime
from pathlib import Path

import psycopg
import sqlalchemy as sa
import structlog
from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from chassis import log as logs
from chassis import metrics
from chassis.bus.connection import HEARTBEAT_S, LINK_ERRORS
from chassis.bus.publisher import Publisher
from chassis.combining import combine
from chassis.config import Settings
from chassis.data.engine import Database
from chassis.data.outbox import UnsentRow, list_unsent, mark_sent
from chassis.data.outbox_signal import NOTIFY_INTERVAL_S, OutboxListener
from chassis.garbage import tune_garbage_collector
from chassis.health_server import HealthServer
from chassis.log_files import LogArchiver
from chassis.open_files import raise_open_file_limit
from chassis.pruning import Pruner
from chassis.shutdown import exit_process, wait_for
from contracts.naming import EVENTS_EXCHANGE, LANES, PARTITIONS

log = structlog.get_logger()

_DATABASE_LOST = (SQLAlchemyError, psycopg.Error)
_LOST: tuple[type[Exception], ...] = (*LINK_ERRORS, *_DATABASE_LOST)

_LOCK_KEY = 0x51_71_A0_01
_BATCH = 500
_MIN_POLL_S, _LOCK_POLL_S = 0.04, 0.25
_SLOWER = 1.05
# A resting relay is woken by the service. It still looks, in case the waking transaction has failed.
_RESTS_AFTER_S, _RESTING_POLL_S = 2 * NOTIFY_INTERVAL_S, 2.0
# The more rows at a time, the longer the wait for the next ones: larger messages save more CPU than anything
# else, in every process that handles them.
_POLL_PER_ROW_S, _MAX_POLL_S = 0.01, 0.2
_FIRST_HOLD_S, _MAX_HOLD_S = 1.0, 60.0
_COUNT_EVERY_S = 1.0
_SIGNAL_POLL_S, _STOP_S = 0.5, 10.0
_COUNTED = (metrics.OUTBOX_UNSENT, metrics.OUTBOX_OLDEST, metrics.RELAY_HELD)
_COUNT = sa.text("SELECT count(*), min(created_at) FROM outbox WHERE sent_at IS NULL")


def compute_pause_s(rows: int) -> float:
    """Return the seconds to wait before the next poll, given the number of `rows` just published."""
    return min(max(_MIN_POLL_S, rows * _POLL_PER_ROW_S), _MAX_POLL_S)


class DestinationBackoff:
    """Tracks destinations that could not be delivered to, and retries each with exponential back-off."""

    def __init__(self) -> None:
        self._until: dict[str, float] = {}
        self._pause: dict[str, float] = defaultdict(lambda: _FIRST_HOLD_S)

    def list_held(self, now: float) -> list[str]:
        """Return the destinations to skip at `now` (monotonic seconds)."""
        return [destination for destination, until in self._until.items() if until > now]

    def record_failure(self, destination: str, now: float, *, is_certain: bool = True) -> None:
        """Pause a destination after a failed delivery.

        `is_certain` says that the destination itself caused the failure; the destination's next pause is then
        doubled.
        """
        self._until[destination] = now + self._pause[destination]
        if is_certain:
            self._pause[destination] = min(self._pause[destination] * 2, _MAX_HOLD_S)

    def record_success(self, destination: str) -> None:
        """Record a successful delivery, which ends the destination's back-off."""
        self._until.pop(destination, None)
        self._pause.pop(destination, None)


class DatabaseRelay(threading.Thread):
    """Publishes the outbox of one database while it holds that database's lock.

    Events are spread over the partitions of each service if it may have several processes. With `has_peers`,
    other hosts run relays too, so waiting for the lock is no fault.
    """

    def __init__(
        self,
        name: str,
        url: str,
        amqp_uri: str,
        stopping: threading.Event,
        *,
        processes: int = PARTITIONS,
        has_peers: bool = False,
    ) -> None:
        super().__init__(name=f"relay-{name}", daemon=True)
        self._database_name = name
        self._database = Database(url, pool_size=2)
        self._amqp_uri = amqp_uri
        self._stopping = stopping
        self._has_peers = has_peers
        # With a single process, all of its events can share messages.
        self._lanes = LANES if processes > 1 else LANES[:1]
        self._backoff = DestinationBackoff()
        self._gauges_updated_at = 0.0
        self._heartbeat_at = 0.0
        self.working = False

    def run(self) -> None:
        """Wait for the lock and publish until `stopping` is set, reconnecting after errors."""
        # The gauge must exist, or an alert could not tell that no relay holds the lock.
        metrics.RELAY_LEADER.labels(self._database_name).set(0)
        pause = _LOCK_POLL_S
        while not self._stopping.is_set():
            try:
                with self._open_lock_connection() as connection:
                    # Count the unsent messages even if the broker is unavailable.
                    self._update_gauges(connection, [])
                    # Connect before taking the lock: a relay without a broker would only keep the others out.
                    self._lock_and_relay(connection, Publisher(self._amqp_uri))
                pause = _LOCK_POLL_S
            except Exception as error:  # noqa: BLE001 - no error may stop the publishing of this outbox
                pause = _LOCK_POLL_S if self.working else min(pause * 2, 5.0)
                self._record_failure(error)
            self._stopping.wait(pause)

    def _record_failure(self, error: BaseException) -> None:
        """Mark the relay as not working and log the error; remove the gauges if the database was lost."""
        self.working = False
        metrics.RELAY_LEADER.labels(self._database_name).set(0)
        if isinstance(error, _DATABASE_LOST):
            # Remove the outdated values, so that no alert is based on them.
            for gauge in _COUNTED:
                gauge.remove(self._database_name)
        expected = isinstance(error, _LOST)
        log.warning(
            "relay.lost",
            database=self._database_name,
            error=type(error).__name__,
            exc_info=None if expected else error,
        )

    def _lock_and_relay(self, connection: Connection, publisher: Publisher) -> None:
        standby = metrics.RELAY_STANDBY.labels(self._database_name)
        try:
            self.working = True
            while not self._stopping.is_set() and not self._try_lock(connection):
                standby.set(self._has_peers)
                # If a dead session still holds the lock, no other relay counts.
                self._update_gauges(connection, [])
                self._send_heartbeat(publisher)
                self._stopping.wait(_LOCK_POLL_S)
            standby.set(0)
            metrics.RELAY_LEADER.labels(self._database_name).set(1)
            self._relay(connection, publisher)
        finally:
            standby.set(0)
            publisher.close()

    def _open_lock_connection(self) -> Connection:
        connection = self._database.engine.connect().execution_options(isolation_level="AUTOCOMMIT")
        # The lock is held as long as the connection, which must therefore not return to the pool.
        connection.detach()
        return connection

    @staticmethod
    def _try_lock(connection: Connection) -> bool:
        return bool(connection.scalar(sa.text("SELECT pg_try_advisory_lock(:key)"), {"key": _LOCK_KEY}))

    def _relay(self, connection: Connection, publisher: Publisher) -> None:
        """Poll the outbox and publish unsent rows until `stopping` is set."""
        listener = OutboxListener(connection, self._stopping)
        poll = _MIN_POLL_S
        busy_at = time.monotonic()
        while not self._stopping.is_set():
            held = self._backoff.list_held(time.monotonic())
            rows = list_unsent(connection, held=held, limit=_BATCH)
            if rows:
                self._publish(connection, publisher, rows)
            self._update_gauges(connection, held, is_empty=not (rows or held))
            self._send_heartbeat(publisher)
            if rows:
                poll = compute_pause_s(len(rows))
                self._stopping.wait(poll)
                busy_at = time.monotonic()
            elif listener.wait(poll if time.monotonic() - busy_at < _RESTS_AFTER_S else _RESTING_POLL_S):
                poll = _MIN_POLL_S
                busy_at = time.monotonic()
            else:
                poll = min(poll * _SLOWER, _MAX_POLL_S)

    def _publish(self, connection: Connection, publisher: Publisher, rows: list[UnsentRow]) -> None:
        """Publish outbox rows, mark the confirmed ones as sent, and pause the destinations that failed."""
        batches = combine(rows, lanes=self._lanes)
        try:
            published = publisher.publish_all([each.message for each in batches])
        except TimeoutError:
            self._hold_unconfirmed(rows)
            raise
        sent = [row for each in batches if each.message.id in published.confirmed for row in each.rows]
        failed = [row for each in batches if each.message.id in published.failed for row in each.rows]
        mark_sent(connection, [row.position for row in sent])
        now = time.monotonic()
        for destination in {row.destination for row in sent}:
            self._backoff.record_success(destination)
        for destination in {row.destination for row in failed}:
            log.warning("relay.held", database=self._database_name, destination=destination)
            self._backoff.record_failure(destination, now)
        self._record_metrics(sent, failed)

    def _hold_unconfirmed(self, rows: list[UnsentRow]) -> None:
        """Pause the department queues of a batch that timed out, so that other rows get their turn.

        If the batch contains events, the broker itself may be the cause, and not a department's queue.
        """
        now = time.monotonic()
        is_certain = all(row.exchange != EVENTS_EXCHANGE for row in rows)
        for destination in {row.destination for row in rows if row.exchange != EVENTS_EXCHANGE}:
            log.warning("relay.held", database=self._database_name, destination=destination)
            self._backoff.record_failure(destination, now, is_certain=is_certain)

    def _record_metrics(self, sent: list[UnsentRow], failed: list[UnsentRow]) -> None:
        name = self._database_name
        now = datetime.now(UTC)
        for exchange, number in Counter(row.exchange for row in sent).items():
            metrics.RELAY_PUBLISHED.labels(name, exchange).inc(number)
        lag = metrics.OUTBOX_LAG.labels(name)
        for row in sent:
            lag.observe(max(0.0, (now - row.created_at).total_seconds()))
        for row in failed:
            metrics.RELAY_FAILED.labels(name, row.exchange).inc()

    def _update_gauges(self, connection: Connection, held: list[str], *, is_empty: bool = False) -> None:
        if time.monotonic() - self._gauges_updated_at < _COUNT_EVERY_S:
            return
        self._gauges_updated_at = time.monotonic()
        count, oldest = (0, None) if is_empty else connection.execute(_COUNT).one()
        age = 0.0 if oldest is None else (datetime.now(UTC) - oldest).total_seconds()
        metrics.OUTBOX_UNSENT.labels(self._database_name).set(count)
        metrics.OUTBOX_OLDEST.labels(self._database_name).set(max(0.0, age))
        metrics.RELAY_HELD.labels(self._database_name).set(len(held))

    def _send_heartbeat(self, publisher: Publisher) -> None:
        if time.monotonic() - self._heartbeat_at > HEARTBEAT_S / 2.5:
            self._heartbeat_at = time.monotonic()
            publisher.keep_alive()


def parse_databases(value: str) -> dict[str, str]:
    """Parse `intake=postgresql://...,dispatch=...` into URLs by service. Raises: ValueError."""
    pairs = [each.partition("=") for each in value.split(",") if each.strip()]
    if not pairs or not all(url for _, _, url in pairs):
        raise ValueError("QIAOTOU_DATABASES must be name=url[,name=url...]")
    return {name.strip(): url.strip() for name, _, url in pairs}


def main() -> int:
    """Relay every database named in the environment, until SIGTERM."""
    settings = Settings.from_env()
    logs.configure(settings.log_level, service="relay")
    raise_open_file_limit()
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    urls = parse_databases(os.environ["QIAOTOU_DATABASES"])
    # By default, a service may have as many processes as it has partitions.
    processes = settings.processes if "QIAOTOU_PROCESSES" in os.environ else PARTITIONS
    relays = [
        DatabaseRelay(
            name, url, settings.amqp_uri, stopping, processes=processes, has_peers=settings.host_number > 0
        )
        for name, url in urls.items()
    ]
    checks = {"relays": lambda: all(each.working for each in relays)}
    health_server = HealthServer(settings.metrics_port, checks, host=settings.metrics_host)
    health_server.start()
    folder = os.environ.get("QIAOTOU_LOGS", "")
    archivers = [LogArchiver(Path(folder), stopping)] if folder else []
    for each in (*relays, Pruner(urls, stopping), *archivers):
        each.start()
    tune_garbage_collector()
    log.info("relay.started", databases=len(relays))
    # Python runs a handler in this thread alone, and only once it wakes: another may have got the signal.
    while not stopping.is_set():
        time.sleep(_SIGNAL_POLL_S)
    for thread in wait_for(relays, within_s=_STOP_S):
        # Messages that were sent but not marked are sent again; none is lost.
        log.warning("relay.abandoned", thread=thread.name)
    health_server.stop()
    return 0


if __name__ == "__main__":
    exit_process(main())
