"""Prepares restored databases, which are older than what was sent, for an empty broker.

Events that some follower had not processed at that time are sent again; the others would be repeats. That is
possible because sent rows stay in the outbox.

Every source starts a new epoch, and all events that are still to be sent or applied get that epoch, so that
they can be told from events of the time that was rolled back.
"""

from collections.abc import Mapping
from contextlib import ExitStack
from datetime import UTC, datetime
from typing import Any, NamedTuple

import msgspec
import psycopg
from psycopg import sql

from chassis.data.epochs import ADVANCE_EPOCHS
from chassis.local_time import get_day_start, to_local_day
from contracts import envelope
from contracts.naming import EVENTS_EXCHANGE
from contracts.streams import STREAMS, is_subscribed
from ops.cell import SERVICES

_TYPES = "SELECT DISTINCT type FROM outbox WHERE exchange = %s AND sent_at IS NOT NULL"
_CURSORS = "SELECT aggregate, sequence FROM inbox_cursor WHERE source = %s"
# An operator has to settle it, and its aggregate waits for that.
_PARKED = "SELECT message_key FROM inbox_parked WHERE source = %s AND state = 'parked'"
_TABLES = """
CREATE TEMPORARY TABLE follower (service text, type text);
CREATE TEMPORARY TABLE taken (service text, aggregate text, sequence bigint);
CREATE TEMPORARY TABLE held (service text, event_id text);
"""
_SEND_AGAIN = """
UPDATE outbox SET sent_at = NULL FROM (
    SELECT DISTINCT sent.position FROM (
        SELECT position, id, type, convert_from(body, 'UTF8')::jsonb AS event
        FROM outbox WHERE exchange = %s AND sent_at IS NOT NULL
    ) AS sent
    JOIN follower ON follower.type = sent.type
    LEFT JOIN taken ON taken.service = follower.service AND taken.aggregate = sent.event->>'subject'
    WHERE coalesce(taken.sequence, 0) < (sent.event->>'sequence')::bigint
    AND NOT EXISTS (
        SELECT FROM held WHERE held.service = follower.service AND held.event_id = sent.id::text)
) AS missing WHERE outbox.position = missing.position
"""
# Attempts count towards parking a message, and these were attempts with the old broker.
_DELETE_ATTEMPTS = "DELETE FROM inbox_attempt"
_EPOCH = "SELECT coalesce(max(epoch), 1) FROM source_epoch"
# The tables with events that are still to be processed, and the keys of their rows. Messages to departments
# keep the old epoch, since they are delivered before the announcement of the new one.
_KEPT = (
    ("outbox", "position", sql.SQL("sent_at IS NULL AND exchange = {}").format(EVENTS_EXCHANGE)),
    ("inbox_waiting", "ctid", sql.SQL("true")),
    ("inbox_parked", "position", sql.SQL("state = 'parked' AND source IS NOT NULL")),
)
# Seconds since then, so that two restores of one backup start different epochs.
_EPOCHS_SINCE = datetime(2000, 1, 1, tzinfo=UTC)
_END_SESSIONS = (
    "UPDATE sessions SET revoked_at = clock_timestamp() WHERE kind = 'staff' AND revoked_at IS NULL"
)
_DELETE_TRANSFERS = "DELETE FROM transfers"
_RECORD_RESTORE = "INSERT INTO restores (restored_at, known_until) VALUES (clock_timestamp(), %s)"
_SKIP_NUMBERS = """
INSERT INTO case_number (day, last) VALUES (%s, %s)
ON CONFLICT (day) DO UPDATE SET last = greatest(case_number.last, excluded.last)
"""
# More than a district takes, and few enough for the six digits of a day.
_NUMBERS_A_SECOND = 10


class RollbackResult(NamedTuple):
    """The new epoch, the number of resent events by service, and the number of ended sessions."""

    epoch: int
    sent_again: dict[str, int]
    sessions: int


def roll_forward(urls: Mapping[str, str], *, known_until: datetime | None) -> RollbackResult:
    """Prepare restored databases for an empty broker. It is safe to run again.

    Unprocessed events are marked to be sent again, a new epoch begins, case numbers that may have been given
    out are skipped, and staff sessions are ended. Staff are told that work after `known_until` may be lost.
    """
    with ExitStack() as stack:
        open_ = {name: stack.enter_context(psycopg.connect(url)) for name, url in urls.items()}
        services = {name: open_[name] for name in SERVICES}
        epoch, sent_again = begin_epoch(services)
        _skip_case_numbers(services["intake"])
        sessions = open_["gateway"].execute(_END_SESSIONS).rowcount
        open_["gateway"].execute(_DELETE_TRANSFERS)
        open_["gateway"].execute(_RECORD_RESTORE, (known_until,))
    return RollbackResult(epoch, sent_again, sessions)


def begin_epoch(services: Mapping[str, psycopg.Connection]) -> tuple[int, dict[str, int]]:
    """Mark unprocessed events to be sent again in a new epoch; return it, and their number by service."""
    sent_again = {name: _mark_for_resending(name, services) for name in SERVICES}
    epoch = compute_next_epoch(
        max(_query_int(each, _EPOCH) for each in services.values()), now=datetime.now(UTC)
    )
    raised = {"sources": list(SERVICES), "epochs": [epoch] * len(SERVICES)}
    for connection in services.values():
        connection.execute(ADVANCE_EPOCHS, raised)
        for table in _KEPT:
            _set_epoch(epoch, connection, *table)
        connection.execute(_DELETE_ATTEMPTS)
    return epoch, sent_again


def compute_next_epoch(last: int, *, now: datetime) -> int:
    """Return an epoch higher than that of the backup and of earlier restores of it."""
    return max(last + 1, int((now - _EPOCHS_SINCE).total_seconds()))


def compute_last_skipped_number(now: datetime) -> int:
    """Return a case number above all that can have been issued today, even after earlier restores."""
    return int((now - get_day_start(to_local_day(now))).total_seconds() * _NUMBERS_A_SECOND)


def _skip_case_numbers(intake: psycopg.Connection) -> None:
    """Skip the numbers that lost cases may have had, because callers and departments still use them."""
    ((now,),) = intake.execute("SELECT cell_now()").fetchall()
    intake.execute(_SKIP_NUMBERS, (to_local_day(now), compute_last_skipped_number(now)))


def _mark_for_resending(source: str, services: Mapping[str, psycopg.Connection]) -> int:
    """Mark the events of `source` that a subscriber has not processed as unsent; return their number."""
    own = services[source]
    types = [str(row[0]) for row in own.execute(_TYPES, (EVENTS_EXCHANGE,))]
    followers = [(each, kind) for kind in types for each in STREAMS if is_subscribed(each, kind)]
    own.execute(_TABLES)
    _copy_rows(own, "follower", followers)
    for follower in sorted({each for each, _ in followers}):
        other = services[follower]
        taken = other.execute(_CURSORS, (source,)).fetchall()
        _copy_rows(own, "taken", [(follower, *row) for row in taken])
        held = other.execute(_PARKED, (source,)).fetchall()
        _copy_rows(own, "held", [(follower, *row) for row in held])
    own.execute("ANALYZE taken")
    number = own.execute(_SEND_AGAIN, (EVENTS_EXCHANGE,)).rowcount
    own.execute("DROP TABLE follower, taken, held")
    return number


def _set_epoch(
    epoch: int, connection: psycopg.Connection, table: str, key: str, which: sql.Composable
) -> None:
    """Set the epoch of the messages of a table."""
    parts = {
        "table": sql.Identifier(table),
        "key": sql.Identifier(key),
        "key_type": sql.SQL("tid" if key == "ctid" else "bigint"),
        "which": which,
    }
    found = connection.execute(sql.SQL("SELECT {key}::text, body FROM {table} WHERE {which}").format(**parts))
    update = sql.SQL("UPDATE {table} SET body = %s WHERE {key} = %s::{key_type}").format(**parts)
    with connection.cursor() as cursor:
        cursor.executemany(update, [(_with_epoch(epoch, bytes(body)), row) for row, body in found])


def _with_epoch(epoch: int, body: bytes) -> bytes:
    try:
        event = envelope.decode(body)
    except envelope.MalformedEvent:
        # It was parked because it is malformed.
        return body
    return envelope.encode(msgspec.structs.replace(event, epoch=envelope.to_epoch_attribute(epoch)))


def _query_int(connection: psycopg.Connection, query: str) -> int:
    row = connection.execute(query.encode()).fetchone()
    return 0 if row is None else int(row[0])


def _copy_rows(connection: psycopg.Connection, table: str, rows: list[tuple[Any, ...]]) -> None:
    with connection.cursor().copy(sql.SQL("COPY {} FROM STDIN").format(sql.Identifier(table))) as copy:
        for row in rows:
            copy.write_row(row)
