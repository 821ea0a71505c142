"""The record of replayed and skipped messages: a hash chain in the database of each service."""

from collections.abc import Iterator
from datetime import datetime

import msgspec
import psycopg
from psycopg.rows import class_row

from chassis.processing.settling import hash_log_entry

_ALL = (
    "SELECT settled_at, settled_by, action, because, message_key, queue, source, aggregate, sequence, "
    "type, reason, body_sha256, hash FROM message_settled ORDER BY position"
)


class Settlement(msgspec.Struct, frozen=True, kw_only=True):
    """A log entry that records an operator replaying or skipping a message.

    `action` is `replayed` or `skipped`. `reason` is why the message was parked, and `because` is the
    operator's explanation. `service` is the service whose database holds the entry.
    """

    service: str = ""
    settled_at: datetime
    settled_by: str
    action: str
    because: str
    message_key: str
    queue: str
    source: str | None
    aggregate: str | None
    sequence: int | None
    type: str | None
    reason: str
    body_sha256: bytes
    hash: bytes
    stands: bool = True

    @property
    def key(self) -> str:
        """The key of the message, as in `./qiaotou parked list`."""
        place = self.queue.removesuffix(".dead") if self.queue.endswith(".dead") else self.service
        return f"{place}/{self.message_key}"

    def summary(self) -> dict[str, object]:
        """Return the entry's fields for printing.

        The field `stands` is False if this entry or an earlier one was altered.
        """
        facts = {name: getattr(self, name) for name in self.__struct_fields__ if name != "message_key"}
        return {"key": self.key} | facts | {"body_sha256": self.body_sha256.hex(), "hash": self.hash.hex()}


def read(connection: psycopg.Connection, service: str) -> Iterator[Settlement]:
    """Yield the entries of a service, the oldest first, and whether each is intact."""
    with connection.cursor(row_factory=class_row(Settlement)) as cursor:
        found = cursor.execute(_ALL).fetchall()
    last = b""
    for row in found:
        facts: dict[str, object] = {name: getattr(row, name) for name in _HASHED}
        stands = row.hash == hash_log_entry(last, facts)
        # No entry after a changed one can be trusted.
        last = row.hash if stands else b"broken"
        yield msgspec.structs.replace(row, service=service, stands=stands)


_HASHED = tuple(name for name in Settlement.__struct_fields__ if name not in ("service", "hash", "stands"))
