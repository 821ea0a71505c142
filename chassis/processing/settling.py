"""The rules for replaying parked messages, and the hash-chained log of operators' decisions on them."""

import json
from datetime import UTC, datetime
from enum import StrEnum
from hashlib import sha256
from typing import Any, Protocol

import psycopg

from chassis.processing.chain import hash_entry
from chassis.processing.parking import FORK

_LOCK = "LOCK TABLE message_settled IN SHARE ROW EXCLUSIVE MODE"
_LAST = (
    "SELECT clock_timestamp(), "
    "coalesce((SELECT hash FROM message_settled ORDER BY position DESC LIMIT 1), ''::bytea)"
)
_ADD = (
    "INSERT INTO message_settled (settled_at, settled_by, action, because, message_key, queue, source, "
    "aggregate, sequence, type, reason, body_sha256, hash) VALUES (%(settled_at)s, %(settled_by)s, "
    "%(action)s, %(because)s, %(message_key)s, %(queue)s, %(source)s, %(aggregate)s, %(sequence)s, "
    "%(type)s, %(reason)s, %(body_sha256)s, %(hash)s)"
)


class ReplayObstacle(StrEnum):
    """The reason why a parked message must not be replayed."""

    SENDER = "sender"  # The broker checks the sender of a department's message only when it is published.
    FORK = "fork"  # Another event with its number was handled.
    UNKNOWN = "unknown"  # It has no ordering key, so no process of the cell has sent it.


class _ParkedMessage(Protocol):
    """A row of `inbox_parked`."""

    @property
    def message_key(self) -> str: ...
    @property
    def queue(self) -> str: ...
    @property
    def source(self) -> str | None: ...
    @property
    def aggregate(self) -> str | None: ...
    @property
    def sequence(self) -> int | None: ...
    @property
    def ordering_key(self) -> str | None: ...
    @property
    def type(self) -> str | None: ...
    @property
    def reason(self) -> str: ...
    @property
    def body(self) -> bytes: ...


def find_replay_obstacle(service: str, message: _ParkedMessage) -> ReplayObstacle | None:
    """Return the reason why a service must not replay a message, or None if it may."""
    if not message.queue.startswith(f"{service}.inbox"):
        return ReplayObstacle.SENDER
    if message.reason.startswith(FORK):
        return ReplayObstacle.FORK
    return None if message.ordering_key else ReplayObstacle.UNKNOWN


def record(
    connection: psycopg.Connection[Any], message: _ParkedMessage, *, action: str, by: str, because: str
) -> None:
    """Log an operator's action on a parked message. The log stays locked until the transaction ends."""
    connection.execute(_LOCK)
    now, last = connection.execute(_LAST).fetchone() or (None, b"")
    entry: dict[str, object] = {
        "settled_at": now,
        "settled_by": by,
        "action": action,
        "because": because,
        "message_key": message.message_key,
        "queue": message.queue,
        "source": message.source,
        "aggregate": message.aggregate,
        "sequence": message.sequence,
        "type": message.type,
        "reason": message.reason,
        "body_sha256": sha256(message.body).digest(),
    }
    connection.execute(_ADD, entry | {"hash": hash_log_entry(bytes(last), entry)})


def hash_log_entry(last: bytes, entry: dict[str, object]) -> bytes:
    """Return the hash of a log entry, which covers the hash `last` of the previous entry."""
    facts = {name: _to_json_value(value) for name, value in entry.items()}
    return hash_entry(last, json.dumps(facts, sort_keys=True, ensure_ascii=False))


def _to_json_value(value: object) -> object:
    if isinstance(value, datetime):
        return value.astimezone(UTC).isoformat()
    return value.hex() if isinstance(value, bytes) else value
