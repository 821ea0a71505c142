"""The outbox: events are stored in the same transaction as the change they report."""

from datetime import datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa

from chassis.data import bulk, direct
from chassis.data.store import Journal
from chassis.data.tables import outbox
from contracts import envelope
from contracts.naming import DEPARTMENTS_EXCHANGE, EVENTS_EXCHANGE, name_department_queue


class OutboxMessage(NamedTuple):
    """A message for the relay to publish. Retries are delayed per `destination`."""

    id: UUID
    exchange: str
    routing_key: str
    destination: str
    ordering_key: str
    type: str
    body: bytes


class Outbox(Journal[OutboxMessage]):
    """The messages sent by one unit of work."""

    flush_order: ClassVar[int] = 50
    has_written = False

    def event(self, payload: envelope.Payload, *, subject: str, sequence: int, ordering_key: str) -> None:
        """Add an event to the outbox. `sequence` numbers this source's events about `subject`, from 1."""
        self._add(payload, (EVENTS_EXCHANGE, payload.type, "events"), (subject, sequence, ordering_key))

    def to_department(
        self, payload: envelope.Payload, *, department: str, subject: str, sequence: int, ordering_key: str
    ) -> None:
        """Send a message to one department's own queue."""
        route = (DEPARTMENTS_EXCHANGE, department, name_department_queue(department))
        self._add(payload, route, (subject, sequence, ordering_key))

    def _add(
        self, payload: envelope.Payload, route: tuple[str, str, str], place: tuple[str, int, str]
    ) -> None:
        """Wrap a payload in a CloudEvent and append it to the outbox."""
        exchange, routing_key, destination = route
        subject, sequence, ordering_key = place
        if not ordering_key:
            raise ValueError("an event needs an ordering key, which selects its partition")
        event = envelope.CloudEvent(
            id=envelope.uuid7(),
            source=self._uow.source,
            type=payload.type,
            subject=subject,
            time=self._uow.now,
            sequence=sequence,
            epoch=envelope.to_epoch_attribute(self._uow.epoch),
            orderingkey=ordering_key,
            correlationid=self._uow.context.correlation_id,
            causationid=None if self._uow.cause is None else str(self._uow.cause),
            data=envelope.raw(payload),
        )
        body = envelope.encode(event)
        self.append(
            OutboxMessage(event.id, exchange, routing_key, destination, ordering_key, event.type, body)
        )

    def write_many(self, rows: list[OutboxMessage]) -> None:
        """Insert the messages; the relay finds them by `sent_at IS NULL`."""
        bulk.insert(self.connection, outbox, [row._asdict() for row in rows])
        self.has_written = True


class UnsentRow(NamedTuple):
    """An outbox row as the relay reads it."""

    position: int
    id: UUID
    exchange: str
    routing_key: str
    destination: str
    ordering_key: str
    type: str
    body: bytes
    created_at: datetime


_SELECT_UNSENT = (
    "SELECT position, id, exchange, routing_key, destination, ordering_key, type, body, created_at "
    "FROM outbox WHERE sent_at IS NULL AND destination <> ALL(%(held)s) ORDER BY position LIMIT %(limit)s"
)
_MARK_SENT = "UPDATE outbox SET sent_at = clock_timestamp() WHERE position = ANY(%(positions)s)"


def list_unsent(connection: sa.Connection, *, held: list[str], limit: int) -> list[UnsentRow]:
    """Return the oldest unsent rows whose destination is not in `held`. Raises: psycopg.Error."""
    return [
        UnsentRow(*row) for row in direct.rows(connection, _SELECT_UNSENT, {"held": held, "limit": limit})
    ]


def mark_sent(connection: sa.Connection, positions: list[int]) -> None:
    """Mark rows that the broker has confirmed. Raises: psycopg.Error."""
    direct.execute(connection, _MARK_SENT, {"positions": positions})
