"""Waits until a cell is idle: every message has been sent, processed, and caused no further one."""

import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from typing import Any, NamedTuple, Protocol

import kombu
import psycopg

from chassis.bus.connection import BROKER_ERRORS, BusConnection, connect
from contracts import topology
from contracts.envelope import CloudEvent, decode
from contracts.naming import EVENTS_EXCHANGE, name_reply_queue
from contracts.streams import is_subscribed
from ops.cell import SERVICES
from ops.errors import OperatorError
from ops.servers.broker_connection import fetch_queue_state

TIMEOUT_S = 30.0
# A command that a consumer has fetched but not started is not visible, so two checks must agree. If the
# caller has already seen all answers, the pause can be shorter.
PAUSE_S = 0.1
_AWAY: tuple[type[Exception], ...] = (psycopg.OperationalError, *BROKER_ERRORS)
_UNSENT = "SELECT destination, count(*) FROM outbox WHERE sent_at IS NULL GROUP BY destination"
# More events than consumers can have fetched without processing; older ones are still on a queue.
_SENT = (
    "SELECT body FROM outbox WHERE exchange = %s AND sent_at IS NOT NULL AND position > %s "
    "ORDER BY position DESC LIMIT 1000"
)
# The last position, and the numbers of unsent messages, open transactions and waiting events. Events behind a
# parked message do not count, since they wait for the operator.
_STATE = (
    "SELECT (SELECT coalesce(max(position), 0) FROM outbox), "
    "(SELECT count(*) FROM outbox WHERE sent_at IS NULL), "
    "(SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename = current_user "
    "AND xact_start IS NOT NULL AND pid <> pg_backend_pid()), "
    "(SELECT count(*) FROM inbox_waiting w WHERE NOT EXISTS (SELECT FROM inbox_parked p "
    "WHERE p.state = 'parked' AND p.source = w.source AND p.aggregate = w.aggregate))"
)
_NOT_TAKEN = (
    "SELECT count(*) FROM unnest(%s::text[], %s::text[], %s::bigint[], %s::text[]) "
    "AS told (source, aggregate, sequence, key) LEFT JOIN inbox_cursor c USING (source, aggregate) "
    "WHERE coalesce(c.sequence, 0) < told.sequence AND NOT EXISTS (SELECT FROM inbox_parked p "
    "WHERE p.state = 'parked' AND (p.message_key = told.key "
    "OR (p.source = told.source AND p.aggregate = told.aggregate)))"
)


class UrlSource(Protocol):
    """Provides the URL of a service's database or of a broker user."""

    def url(self, name: str, /) -> str:
        """Return the URL."""


class TrafficState(NamedTuple):
    """A description of the messages in flight, and the last outbox position of every service."""

    under_way: list[str]
    positions: tuple[int, ...]


def drain(*, databases: UrlSource, broker: UrlSource, within_s: float = TIMEOUT_S) -> None:
    """Wait until the cell is idle.

    Messages on the queues of departments have been delivered and do not count. Raises: OperatorError with
    what is still in flight.
    """
    with monitor_traffic(databases, broker) as traffic:
        traffic.drain(within_s=within_s)


class TrafficMonitor:
    """Checks databases and queues over permanent connections.

    Events that had been processed when the cell was last idle are not checked again. With `events_only`, the
    queues are not checked, which is much cheaper. That is enough if the caller is the only sender of
    commands, has received all their answers, and uses no department's queue.
    """

    def __init__(
        self,
        databases: Mapping[str, psycopg.Connection],
        bus: BusConnection,
        *,
        pause_s: float,
        events_only: bool,
    ) -> None:
        self._databases = databases
        self._channel = bus.channel()
        self._queues: list[str] = []
        if not events_only:
            self._queues = [
                *(queue.name for queue in topology.list_queues(())),
                *_iter_reply_queues(databases, bus),
            ]
        self._pause_s = pause_s
        self._drained_to = (0,) * len(databases)

    def drain(self, *, within_s: float = TIMEOUT_S) -> None:
        """Wait until the cell is idle. Raises: OperatorError with what is still in flight."""
        until = time.monotonic() + within_s
        with _translate_connection_errors():
            before = self.inspect()
            while True:
                time.sleep(self._pause_s)
                found = self.inspect()
                if before == found and not found.under_way:
                    self._drained_to = found.positions
                    return
                if time.monotonic() > until:
                    left = "; ".join(found.under_way) or "the services keep sending"
                    raise OperatorError(f"The cell is still busy after {within_s:.0f} s: {left}.")
                before = found

    def inspect(self) -> TrafficState:
        """Check the cell for messages in flight, stopping at the first kind of traffic that is found.

        Senders are checked first: what they send in the meantime appears at the next check.
        """
        found: list[str] = []
        positions = []
        for service, connection in self._databases.items():
            last, unsent, busy, waiting = _fetch_rows(connection, _STATE)[0]
            positions.append(int(last))
            if unsent:
                found += [
                    f"{service} has {n} unsent for {where}" for where, n in _fetch_rows(connection, _UNSENT)
                ]
            if busy:
                found.append(f"{service} has {busy} open transactions")
            if waiting:
                found.append(f"{waiting} events wait in {service} for an earlier one")
        found = found or [*self._describe_unprocessed_events()] or [*self._describe_queued_messages()]
        return TrafficState(found, tuple(positions))

    def _describe_queued_messages(self) -> Iterator[str]:
        for queue in self._queues:
            held = kombu.Queue(queue, channel=self._channel).queue_declare(passive=True).message_count
            if held:
                yield f"{queue} holds {held}"

    def _describe_unprocessed_events(self) -> Iterator[str]:
        events = [
            decode(bytes(row[0]))
            for connection, behind in zip(self._databases.values(), self._drained_to, strict=True)
            for row in _fetch_rows(connection, _SENT, EVENTS_EXCHANGE, behind)
        ]
        for service, connection in self._databases.items():
            heard = [event for event in events if is_subscribed(service, event.type)]
            if heard and (missing := _query_int(connection, _NOT_TAKEN, *_to_array_parameters(heard))):
                yield f"{service} has not processed {missing} events"


@contextmanager
def monitor_traffic(
    databases: UrlSource,
    broker: UrlSource,
    *,
    pause_s: float = PAUSE_S,
    ignored: tuple[str, ...] = (),
    events_only: bool = False,
) -> Iterator[TrafficMonitor]:
    """Yield a monitor for the traffic of a cell, without `ignored` services. Raises: OperatorError."""
    with ExitStack() as stack:
        with _translate_connection_errors():
            opened = {
                service: stack.enter_context(psycopg.connect(databases.url(service), autocommit=True))
                for service in SERVICES
                if service not in ignored
            }
            bus = connect(broker.url("operator"), heartbeats=False)
            stack.callback(bus.collect)
            traffic = TrafficMonitor(opened, bus, pause_s=pause_s, events_only=events_only)
        yield traffic


@contextmanager
def _translate_connection_errors() -> Iterator[None]:
    try:
        yield
    except _AWAY as error:
        reason = str(error).strip() or type(error).__name__
        raise OperatorError(
            f"The state of the cell cannot be read: {reason}. ./qiaotou status shows more."
        ) from error


def _iter_reply_queues(databases: Mapping[str, psycopg.Connection], bus: BusConnection) -> Iterator[str]:
    """Yield the reply queue of each department that has one."""
    for (code,) in _fetch_rows(databases["dispatch"], "SELECT code FROM department"):
        if fetch_queue_state(bus, name_reply_queue(code)) is not None:
            yield name_reply_queue(code)


def _to_array_parameters(events: list[CloudEvent]) -> tuple[list[Any], ...]:
    return (
        [event.source for event in events],
        [event.subject for event in events],
        [event.sequence for event in events],
        [str(event.id) for event in events],
    )


def _fetch_rows(connection: psycopg.Connection, query: str, *values: object) -> list[tuple[Any, ...]]:
    return connection.execute(query.encode(), values).fetchall()


def _query_int(connection: psycopg.Connection, query: str, *values: object) -> int:
    return int(_fetch_rows(connection, query, *values)[0][0])
