"""Reads message statistics from databases and metrics: outbox delays, unsent messages and redeliveries."""

import time
import urllib.request
from collections.abc import Iterable, Mapping
from typing import Any

import psycopg

from ops.cell import SERVICES, Cell
from ops.ports import LOOPBACK
from ops.servers.servers import Servers

_LAGS = (
    "SELECT extract(epoch FROM sent_at - created_at) FROM outbox "
    "WHERE created_at BETWEEN to_timestamp(%s) AND to_timestamp(%s)"
)
_UNSENT = "SELECT count(*) FROM outbox WHERE sent_at IS NULL"
_LAST = "SELECT coalesce(max(position), 0) FROM outbox"
_UNSENT_UP_TO = "SELECT count(*) FROM outbox WHERE sent_at IS NULL AND position <= %s"
_TIMEOUT_S = 30.0
_DUPLICATES = "qiaotou_inbox_duplicates_total"
_REDELIVERED = "rabbitmq_global_messages_redelivered_total"


class Traffic:
    """The messages in one cell's outboxes and queues."""

    def __init__(self, cell: Cell, servers: Servers) -> None:
        self._urls = {service: servers.databases.url(service) for service in SERVICES}
        self._ports = cell.ports

    def measure_lags(self, since: float, until: float) -> list[float]:
        """Return how long each message written between two times waited to be sent, in seconds, sorted.

        Times in epoch seconds; infinity for a message that is still unsent.
        """
        rows = [row for service in SERVICES for row in self._query_rows(service, _LAGS, since, until)]
        return sorted(float("inf") if lag is None else float(lag) for (lag,) in rows)

    def unsent(self) -> int:
        """Return how many messages are unsent in all outboxes."""
        return sum(self._query_number(service, _UNSENT) for service in SERVICES)

    def last(self) -> dict[str, int]:
        """Return the last position of every outbox."""
        return {service: self._query_number(service, _LAST) for service in SERVICES}

    def count_unsent_up_to(self, last: Mapping[str, int]) -> int:
        """Return how many messages up to these positions are unsent."""
        return sum(self._query_number(service, _UNSENT_UP_TO, position) for service, position in last.items())

    def redelivered(self) -> int:
        """Return how many messages the broker has redelivered since it started."""
        return self._read_counter("rabbitmq", _REDELIVERED)

    def duplicates(self, service: str) -> int:
        """Return how many repeated events a service has received since its process started."""
        return self._read_counter(service, _DUPLICATES)

    def _read_counter(self, process: str, name: str) -> int:
        """Return a counter of a process. Raises: OSError after 30 seconds without an answer."""
        until = time.monotonic() + _TIMEOUT_S
        while True:
            try:
                return int(read_metric(self._ports[f"{process}-metrics"], name))
            except OSError:
                if time.monotonic() > until:
                    raise
            time.sleep(0.2)

    def _query_rows(self, service: str, query: str, *values: object) -> list[tuple[Any, ...]]:
        with psycopg.connect(self._urls[service], connect_timeout=5) as connection:
            return connection.execute(query.encode(), values).fetchall()

    def _query_number(self, service: str, query: str, *values: object) -> int:
        return int(self._query_rows(service, query, *values)[0][0])


def read_metric(port: int, name: str) -> float:
    """Return the current value of a metric, summed over its labels. Raises: OSError, LookupError."""
    with urllib.request.urlopen(f"http://{LOOPBACK}:{port}/metrics", timeout=5) as answer:
        return sum_metric(answer.read().decode(), name)


def sum_metric(text: str, name: str) -> float:
    """Return the sum of a metric over its labels, from text in Prometheus's format.

    Raises: LookupError if there is no such metric, which is not the same as zero.
    """
    if f"# TYPE {name} " not in text:
        raise LookupError(name)
    return sum(float(line.rpartition(" ")[2]) for line in text.splitlines() if _is_sample_of(line, name))


def _is_sample_of(line: str, name: str) -> bool:
    return line.startswith((f"{name}{{", f"{name} "))


def compute_percentile(sorted_values: Iterable[float], share: float) -> float:
    """Return the value that `share` of the sorted values do not exceed; infinity without values."""
    values = list(sorted_values)
    return values[min(len(values) - 1, int(len(values) * share))] if values else float("inf")
