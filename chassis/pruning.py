"""Deletes sent messages from the outboxes, and their records from the inboxes.

An event is deleted once every subscribed service has applied it, so a restore, which resets all databases to
the same moment, misses none. The events of some sources are never deleted, because services that are added
later read them from the start.
"""

import threading
from collections.abc import Iterable, Iterator, Mapping
from datetime import timedelta
from typing import NamedTuple

import psycopg
import sqlalchemy as sa
import structlog
from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from chassis.data.engine import Database
from contracts.naming import DEPARTMENTS_EXCHANGE, EVENTS_EXCHANGE
from contracts.streams import KEPT_SOURCES, PASSING_TYPES, STREAMS, is_subscribed

log = structlog.get_logger()

EVERY_S = 3600.0
EVENTS_KEPT, DEPARTMENT_MESSAGES_KEPT = timedelta(days=1), timedelta(days=30)
_BATCH_SIZE = 1000

# Rows of one aggregate are in the order of their positions.
_SENT = sa.text("""
SELECT position, type, event->>'subject', (event->>'sequence')::bigint FROM (
    SELECT position, type, convert_from(body, 'UTF8')::json AS event FROM outbox
    WHERE position > :after AND exchange = :exchange AND sent_at < clock_timestamp() - :kept
        AND type ^@ ANY(CAST(:types AS text[]))
    ORDER BY position LIMIT :limit
) AS sent ORDER BY position
""")
_APPLIED = sa.text("""
SELECT sent.position
FROM unnest(CAST(:positions AS bigint[]), CAST(:subjects AS text[]), CAST(:sequences AS bigint[]))
    AS sent (position, subject, sequence)
JOIN inbox_cursor AS taken ON taken.source = :source AND taken.aggregate = sent.subject
WHERE taken.sequence >= sent.sequence
""")
_DELETE_INBOX_RECORDS = sa.text("""
DELETE FROM inbox
USING unnest(CAST(:subjects AS text[]), CAST(:sequences AS bigint[])) AS sent (subject, sequence)
WHERE inbox.source = :source AND inbox.aggregate = sent.subject AND inbox.sequence = sent.sequence
""")
_DELETE = sa.text("DELETE FROM outbox WHERE position = ANY(CAST(:positions AS bigint[]))")
_DELETE_OLD = sa.text("""
DELETE FROM outbox WHERE position IN (
    SELECT position FROM outbox WHERE exchange = :exchange AND sent_at < clock_timestamp() - :kept
    LIMIT :limit
)
""")


class SentEvent(NamedTuple):
    """The position, type and sequence of an outbox event that has been published."""

    position: int
    type: str
    subject: str
    sequence: int


class Pruner(threading.Thread):
    """A thread that prunes the outboxes until `stopping` is set. `urls` maps services to databases."""

    def __init__(self, urls: Mapping[str, str], stopping: threading.Event) -> None:
        super().__init__(name="pruner", daemon=True)
        self._databases = {name: Database(url, pool_size=1) for name, url in urls.items()}
        self._stopping = stopping

    def run(self) -> None:
        """Prune periodically. Several relays may do so at the same time."""
        while not self._stopping.wait(EVERY_S):
            for source in self._databases:
                try:
                    deleted = prune(source, self._databases)
                except (SQLAlchemyError, psycopg.Error) as error:
                    log.warning("outbox.not_pruned", database=source, error=type(error).__name__)
                else:
                    log.info("outbox.pruned", database=source, messages=deleted)
            for database in self._databases.values():
                database.close()


def prune(
    source: str,
    databases: Mapping[str, Database],
    *,
    events_kept: timedelta = EVENTS_KEPT,
    department_messages_kept: timedelta = DEPARTMENT_MESSAGES_KEPT,
) -> int:
    """Delete a service's sent messages that are past retention and no longer needed; return their number."""
    deleted = 0
    with databases[source].autocommitting() as own:
        for sent in _iter_sent_batches(own, events_kept, PASSING_TYPES if source in KEPT_SOURCES else ("",)):
            done = _select_applied_by_all(source, sent, databases)
            # Inboxes go first: after an interruption, the events are found again in the outbox.
            _delete_inbox_records(source, done, databases)
            own.execute(_DELETE, {"positions": [each.position for each in done]})
            deleted += len(done)
        old = {"exchange": DEPARTMENTS_EXCHANGE, "kept": department_messages_kept, "limit": _BATCH_SIZE}
        while count := own.execute(_DELETE_OLD, old).rowcount:
            deleted += count
    return deleted


def _iter_sent_batches(
    connection: Connection, retention: timedelta, type_prefixes: Iterable[str]
) -> Iterator[list[SentEvent]]:
    """Yield, in batches, the sent events of these types that are older than `retention`."""
    after = 0
    while True:
        parameters = {"after": after, "exchange": EVENTS_EXCHANGE, "kept": retention, "limit": _BATCH_SIZE}
        sent = [
            SentEvent(*row) for row in connection.execute(_SENT, parameters | {"types": list(type_prefixes)})
        ]
        if not sent:
            return
        after = sent[-1].position
        yield sent


def _select_applied_by_all(
    source: str, sent: list[SentEvent], databases: Mapping[str, Database]
) -> list[SentEvent]:
    """Return the events that all subscribers have applied.

    A subscriber whose database is not given counts as having applied none.
    """
    for service in STREAMS:
        followed = [each for each in sent if is_subscribed(service, each.type)]
        if followed:
            applied = (
                _find_applied_positions(source, followed, databases[service])
                if service in databases
                else set[int]()
            )
            missing = {each.position for each in followed} - applied
            sent = [each for each in sent if each.position not in missing]
    return sent


def _find_applied_positions(source: str, sent: list[SentEvent], follower: Database) -> set[int]:
    """Return the outbox positions of the events in `sent` that one subscriber has applied."""
    with follower.reading() as connection:
        return set(connection.scalars(_APPLIED, _build_params(source, sent)))


def _delete_inbox_records(source: str, sent: list[SentEvent], databases: Mapping[str, Database]) -> None:
    for service in STREAMS:
        if followed := [each for each in sent if is_subscribed(service, each.type)]:
            with databases[service].autocommitting() as connection:
                connection.execute(_DELETE_INBOX_RECORDS, _build_params(source, followed))


def _build_params(source: str, sent: Iterable[SentEvent]) -> dict[str, object]:
    positions, _, subjects, sequences = map(list, zip(*sent, strict=True))
    return {"source": source, "positions": positions, "subjects": subjects, "sequences": sequences}
