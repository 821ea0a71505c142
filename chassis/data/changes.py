"""Tells resting timers that the data may have changed."""

import time
from collections.abc import Callable

import sqlalchemy as sa
from sqlalchemy import Connection

_SNAPSHOT = sa.text("SELECT pg_current_snapshot()::text")


def read_version(connection: Connection) -> str:
    """Return a value that changes whenever a transaction that has written ends, anywhere on the server."""
    return str(connection.scalar(_SNAPSHOT))


class Changes:
    """Wakes sleeping timers when the data may have changed: after a message, or a write to the database.

    Each change adds one to `count`, and calls and removes the `listeners`. `handled_at` is when the process
    last handled or sent a message, in monotonic seconds.
    """

    def __init__(self) -> None:
        self.count = 0
        self.handled_at = time.monotonic()
        self.listeners: set[Callable[[], None]] = set()
        self._version = ""

    def note_message(self) -> None:
        """Record that this process has handled or sent a message."""
        self.handled_at = time.monotonic()
        self._announce()

    def look(self, connection: Connection) -> None:
        """Announce a change if anybody has written to the database server since the last call."""
        if (version := read_version(connection)) != self._version:
            self._version = version
            self._announce()

    def _announce(self) -> None:
        self.count += 1
        while self.listeners:
            self.listeners.pop()()
