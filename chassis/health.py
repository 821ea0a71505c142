"""A service's health checks, and the gauges that are read from its database."""

import time
from collections.abc import Iterator

import sqlalchemy as sa
from prometheus_client import REGISTRY
from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector
from sqlalchemy.exc import SQLAlchemyError

from chassis.bus.consumer import Consumer
from chassis.data.engine import Database
from chassis.health_server import Check

_CACHE_S = 2.0
# The number of waiting events; the number of parked messages and the age of the oldest in seconds; the number
# of aggregates blocked by a parked message, and for how many seconds the first of them has been blocked.
INBOX_STATE = (
    "SELECT (SELECT count(*) FROM inbox_waiting), count(*), "
    "coalesce(extract(epoch FROM clock_timestamp() - min(parked_at)), 0)::float8, "
    "count(DISTINCT (source, aggregate)) FILTER (WHERE holds), "
    "coalesce(extract(epoch FROM clock_timestamp() - min(parked_at) FILTER (WHERE holds)), 0)::float8 "
    "FROM (SELECT source, aggregate, parked_at, sequence > coalesce((SELECT c.sequence FROM inbox_cursor c "
    "WHERE c.source = p.source AND c.aggregate = p.aggregate), 0) AS holds "
    "FROM inbox_parked p WHERE state = 'parked') AS parked"
)
GAUGES = (
    ("qiaotou_inbox_waiting_events", "Events that wait for an earlier one"),
    ("qiaotou_inbox_parked_messages", "Messages parked and not settled"),
    ("qiaotou_inbox_parked_oldest_seconds", "Since when the oldest of them is parked"),
    ("qiaotou_inbox_held_aggregates", "Aggregates that cannot go on without a message that is parked"),
    ("qiaotou_inbox_longest_hold_seconds", "For how long the first of these has stood still"),
)


class InboxCollector(Collector):
    """Metrics about waiting and parked events, read when Prometheus scrapes the process."""

    def __init__(self, service: str, database: Database) -> None:
        self._service = service
        self._database = database
        self._read_at = 0.0
        self._values: tuple[float, ...] = (0,) * len(GAUGES)

    def collect(self) -> Iterator[Metric]:
        """Yield the gauges, with their last values while the database is unavailable."""
        try:
            self._refresh()
        except SQLAlchemyError:
            # The health check reports the database; the scrape must still succeed.
            self._read_at = 0.0
        for (name, help_text), value in zip(GAUGES, self._values, strict=True):
            family = GaugeMetricFamily(name, help_text, labels=["service"])
            family.add_metric([self._service], value)
            yield family

    def _refresh(self) -> None:
        if time.monotonic() - self._read_at > _CACHE_S:
            with self._database.reading() as connection:
                self._values = tuple(connection.execute(sa.text(INBOX_STATE)).one())
            self._read_at = time.monotonic()


class HealthChecks:
    """Collects the health checks of one process."""

    def __init__(self) -> None:
        self._consumers: list[Consumer] = []
        self._databases: list[Database] = []

    def add_database(self, service: str, database: Database, *, is_first: bool = True) -> None:
        """Register a database to check; the first process also exports its inbox metrics."""
        self._databases.append(database)
        if is_first:
            REGISTRY.register(InboxCollector(service, database))

    def add_consumer(self, consumer: Consumer) -> None:
        """Register a consumer whose broker connection is checked."""
        self._consumers.append(consumer)

    def get_checks(self) -> dict[str, Check]:
        """Return the checks for `/health`."""
        return {"database": self._is_database_reachable, "broker": self._is_broker_connected}

    def _is_broker_connected(self) -> bool:
        return bool(self._consumers) and all(each.connected.is_set() for each in self._consumers)

    def _is_database_reachable(self) -> bool:
        for each in self._databases:
            with each.reading() as connection:
                connection.execute(sa.text("SELECT 1"))
        return bool(self._databases)
