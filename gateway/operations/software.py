"""Tells the departments whose software has stopped from those that have never had any."""

from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import datetime, timedelta

import psycopg
import structlog
from msgspec.structs import replace
from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from contracts.naming import name_department_queue
from gateway.operations.answers import DepartmentQueue
from gateway.operations.samples import Sample

log = structlog.get_logger()

WITHOUT_SOFTWARE, REPLIES = "qiaotou_department_without_software", "qiaotou_department_replies_total"
_TIMEOUT_S = 2
# After a start or a restore, orders wait before any software can have connected.
_TO_RECONNECT = timedelta(minutes=10)
_ADD = "INSERT INTO connected_departments (code) SELECT unnest(%s::text[]) ON CONFLICT DO NOTHING"
_ALL = "SELECT code FROM connected_departments"


class DepartmentSoftware(Collector):
    """Tracks which departments' software has ever connected.

    `store` is a function that saves department codes and returns all codes that were ever saved.
    """

    def __init__(self, store: Callable[[Collection[str]], set[str]]) -> None:
        self._store = store
        self._seen: set[str] = set()
        self._stored: set[str] | None = None
        self._without: tuple[str, ...] = ()
        self._connected_at: dict[str, datetime] = {}

    def note(
        self, departments: Sequence[DepartmentQueue], samples: Sequence[Sample]
    ) -> list[DepartmentQueue]:
        """Record which departments' software is connected now, and return the departments.

        Each department whose software has never connected is marked `without_software`.
        """
        # A program that connects only for a moment is known by its messages.
        replied = {each.labels.get("department") for each in samples if each.name == REPLIES and each.value}
        self._seen |= {each.code for each in departments if each.consumers or each.code in replied}
        # Without the broker's figures there is nobody to look up.
        if not departments:
            return []
        if self._stored is None or not self._seen <= self._stored:
            try:
                self._stored = self._store(self._seen)
            except psycopg.Error as error:
                log.warning("operations.software_not_stored", error=type(error).__name__)
        if self._stored is not None:
            known = self._stored | self._seen
            self._without = tuple(each.code for each in departments if each.code not in known)
        return [replace(each, without_software=each.code in self._without) for each in departments]

    def list_awaited(
        self, departments: Sequence[DepartmentQueue], *, broker_since: datetime | None, now: datetime
    ) -> set[str]:
        """Return the departments whose software has not had time to connect yet.

        The broker has only just started, or the database has not yet said which departments have software.
        """
        self._connected_at |= {each.code: now for each in departments if each.consumers}
        if self._stored is None:
            return {each.code for each in departments}
        if broker_since is None or now - broker_since >= _TO_RECONNECT:
            return set()
        back = {code for code, at in self._connected_at.items() if at > broker_since}
        return {each.code for each in departments} - back

    def collect(self) -> Iterator[Metric]:
        """Yield the gauge by which Prometheus leaves out the departments without software."""
        gauge = GaugeMetricFamily(
            WITHOUT_SOFTWARE,
            "1 for the queue of a department whose software has never connected",
            labels=["queue"],
        )
        for code in self._without:
            gauge.add_metric([name_department_queue(code)], 1)
        yield gauge


def store_connected(url: str, codes: Collection[str]) -> set[str]:
    """Record that these departments' software has connected; return all departments recorded so far.

    Raises: psycopg.Error.
    """
    # No connection is kept: gunicorn's workers would inherit it.
    with psycopg.connect(url, connect_timeout=_TIMEOUT_S, tcp_user_timeout=_TIMEOUT_S * 1000) as connection:
        connection.execute(_ADD, (sorted(codes),))
        return {row[0] for row in connection.execute(_ALL)}
