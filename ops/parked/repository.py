"""The parked messages of all services, from their `inbox_parked` tables."""

from collections.abc import Iterator
from contextlib import contextmanager

import msgspec
import psycopg
from psycopg import sql
from psycopg.rows import class_row

from chassis.bus.publisher import Message
from chassis.processing import settling
from contracts.naming import name_inbox_exchange
from contracts.streams import STREAMS
from ops.errors import OperatorError
from ops.parked import settlements
from ops.parked.message import PARKED, REPLAYED, SKIPPED, Parked
from ops.parked.settlements import Settlement
from ops.runtime.draining import UrlSource
from ops.servers.broker_connection import open_publisher

_SELECT = sql.SQL("""
SELECT message_key, queue, routing_key, source, aggregate, sequence, ordering_key, type, reason, headers,
    body, state, parked_at, settled_at, settled_by, waiting, waiting_since, passed
FROM inbox_parked p
CROSS JOIN LATERAL (
    SELECT count(*) AS waiting, min(since) AS waiting_since
    FROM inbox_waiting w WHERE w.source = p.source AND w.aggregate = p.aggregate
) w
CROSS JOIN LATERAL (
    SELECT coalesce(max(c.sequence), 0) AS passed
    FROM inbox_cursor c WHERE c.source = p.source AND c.aggregate = p.aggregate
) c
WHERE {} ORDER BY position
""")
_OPEN = _SELECT.format(sql.SQL("state = 'parked'"))
_ALL = _SELECT.format(sql.SQL("true"))
_ONE = _SELECT.format(sql.SQL("message_key = %s"))
_LOCKED = "SELECT state FROM inbox_parked WHERE message_key = %s FOR UPDATE"
_SETTLE = (
    "UPDATE inbox_parked SET state = %s, settled_at = clock_timestamp(), settled_by = %s "
    "WHERE message_key = %s"
)
_CURSOR = "SELECT sequence FROM inbox_cursor WHERE source = %s AND aggregate = %s FOR UPDATE"
_ADVANCE = (
    "INSERT INTO inbox_cursor (source, aggregate, sequence) VALUES (%s, %s, %s) "
    "ON CONFLICT (source, aggregate) DO UPDATE SET sequence = EXCLUDED.sequence"
)
_NEXT = "SELECT event_id, body FROM inbox_waiting WHERE source = %s AND aggregate = %s AND sequence = %s"


class ParkedMessages:
    """Lists, replays and skips parked messages."""

    def __init__(self, *, databases: UrlSource, broker: UrlSource) -> None:
        self._databases = databases
        self._broker = broker

    def all(self, *, settled: bool = False) -> list[Parked]:
        """Return the parked messages, the oldest first."""
        found: list[Parked] = []
        for service in STREAMS:
            with self._connect(service) as connection:
                found.extend(
                    _with_service(service, row)
                    for row in _fetch_parked(connection, _ALL if settled else _OPEN)
                )
        return sorted(found, key=lambda each: each.parked_at)

    def get(self, key: str) -> Parked:
        """Return a message. Raises: OperatorError for an unknown key."""
        service, _, message_key = key.partition("/")
        if service in STREAMS:
            with self._connect(service) as connection:
                for row in _fetch_parked(connection, _ONE, message_key):
                    return _with_service(service, row)
        raise OperatorError(f"There is no parked message {key}; ./qiaotou parked list shows them all.")

    def replay(self, key: str, *, by: str, because: str) -> None:
        """Publish a message again; the service parks it again if it still fails. Raises: OperatorError."""
        each = self.get(key)
        if each.remedy:
            raise OperatorError(f"{each.key} cannot be replayed: {each.remedy}.")
        with self._settle(each, REPLAYED, by=by, because=because):
            self._publish(each.service, each.message_key, each.ordering_key, each.type or "", each.body)

    def skip(self, key: str, *, by: str, because: str) -> bool:
        """Skip a message; return whether that unblocked waiting events. Raises: OperatorError."""
        each = self.get(key)
        if each.state == SKIPPED:
            # The release may have failed the first time because the broker was down.
            return self._release_successor(each)
        with self._settle(each, SKIPPED, by=by, because=because) as connection:
            if each.source is not None:
                _advance_cursor(connection, each)
        # After the commit, since a service that gets the event earlier would see the old cursor.
        return self._release_successor(each)

    def history(self) -> list[Settlement]:
        """Return the record of settled messages, the oldest first."""
        found: list[Settlement] = []
        for service in STREAMS:
            with self._connect(service) as connection:
                found.extend(settlements.read(connection, service))
        return sorted(found, key=lambda each: each.settled_at)

    def _release_successor(self, each: Parked) -> bool:
        """Republish the aggregate's next event if it is waiting; return whether there was one."""
        with self._connect(each.service) as connection:
            place = (each.source, each.aggregate, (each.sequence or 0) + 1)
            row = connection.execute(_NEXT, place).fetchone()
        if row is None:
            return False
        event_id, body = row
        self._publish(each.service, str(event_id), each.ordering_key, "", bytes(body))
        return True

    @contextmanager
    def _settle(self, each: Parked, state: str, *, by: str, because: str) -> Iterator[psycopg.Connection]:
        """Lock a parked message and log the operator's action; set its new state after the block."""
        with self._connect(each.service) as connection:
            row = connection.execute(_LOCKED, (each.message_key,)).fetchone()
            if row is None or row[0] != PARKED:
                raise OperatorError(f"{each.key} has already been settled: {row and row[0]}.")
            settling.record(connection, each, action=state, by=by, because=because)
            yield connection
            connection.execute(_SETTLE, (state, by, each.message_key))

    @contextmanager
    def _connect(self, service: str) -> Iterator[psycopg.Connection]:
        with psycopg.connect(self._databases.url(service), connect_timeout=10) as connection:
            yield connection

    def _publish(self, service: str, key: str, ordering_key: str | None, type_: str, body: bytes) -> None:
        message = Message(key, name_inbox_exchange(service), "parked", ordering_key or "", type_, body)
        with open_publisher(self._broker.url("operator")) as put:
            put(message)


def _advance_cursor(connection: psycopg.Connection, each: Parked) -> None:
    """Move the aggregate's cursor past this message, unless it is already past it (after a fork).

    Raises: OperatorError if an earlier event of the aggregate is still missing.
    """
    row = connection.execute(_CURSOR, (each.source, each.aggregate)).fetchone()
    at = int(row[0]) if row else 0
    sequence = each.sequence or 0
    if sequence > at + 1:
        raise OperatorError(
            f"{each.key} has number {sequence}, but number {at + 1} is still missing. Settle that one first."
        )
    if sequence == at + 1:
        connection.execute(_ADVANCE, (each.source, each.aggregate, sequence))


def _fetch_parked(connection: psycopg.Connection, query: sql.Composed, *values: str) -> list[Parked]:
    with connection.cursor(row_factory=class_row(Parked)) as cursor:
        return cursor.execute(query, values).fetchall()


def _with_service(service: str, row: Parked) -> Parked:
    return msgspec.structs.replace(row, service=service, body=bytes(row.body))
