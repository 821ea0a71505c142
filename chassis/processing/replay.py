"""Replays the parked messages that are marked for it."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

import sqlalchemy as sa

from chassis.bus.inbound import Inbound
from chassis.data.engine import Database

# Replaces the parking reason from the replay request until the message is handled.
REPLAY_REQUESTED = "asked for again"
# Shutting down waits for a replay to finish: this is about five seconds of work.
BATCH_SIZE = 500

_OPEN = sa.text(
    "SELECT message_key, queue, routing_key, headers, body FROM inbox_parked "
    "WHERE state = 'parked' AND reason = :asked ORDER BY position LIMIT :limit"
)
_TRY_LOCK = sa.text("SELECT pg_try_advisory_xact_lock(hashtext('taking up'))")
_SETTLE = sa.text(
    "UPDATE inbox_parked SET state = 'replayed', settled_at = clock_timestamp() "
    "WHERE message_key = :key AND state = 'parked' AND reason = :reason"
)
_SETTLE_APPLIED = sa.text("""
UPDATE inbox_parked AS parked
SET state = 'replayed', settled_at = clock_timestamp(), settled_by = 'a readable copy'
FROM inbox WHERE parked.state = 'parked' AND parked.reason = 'unreadable: MalformedEvent'
AND (inbox.source, inbox.aggregate, inbox.sequence) = (parked.source, parked.aggregate, parked.sequence)
AND inbox.event_id::text = parked.message_key
""")


class ReplayCandidate(NamedTuple):
    """A parked message that can be replayed."""

    key: str
    message: Inbound


def find_replayable(database: Database) -> list[ReplayCandidate]:
    """Return the oldest parked messages that are marked for replay.

    They count as redelivered, so each is handled separately and under the crash guard.
    """
    with database.reading() as connection:
        rows = connection.execute(_OPEN, {"asked": REPLAY_REQUESTED, "limit": BATCH_SIZE}).all()
    return [
        ReplayCandidate(key, Inbound(bytes(body), queue, routing_key or "", headers, redelivered=True))
        for key, queue, routing_key, headers, body in rows
    ]


def settle_applied(database: Database) -> None:
    """Mark parked, unreadable events as replayed if a readable copy of them has been applied.

    A migration cannot reach the broker, so it converts an event in its outbox and has it sent again.
    """
    with database.autocommitting() as connection:
        connection.execute(_SETTLE_APPLIED)


@contextmanager
def try_lock(database: Database) -> Iterator[bool]:
    """Try to take the service's replay lock for the block, and yield whether that succeeded."""
    with database.engine.begin() as connection:
        yield bool(connection.scalar(_TRY_LOCK))


def mark_replayed(database: Database, parked: ReplayCandidate) -> None:
    """Mark a message as replayed, unless it was parked again for another reason."""
    with database.engine.begin() as connection:
        connection.execute(_SETTLE, {"key": parked.key, "reason": REPLAY_REQUESTED})
