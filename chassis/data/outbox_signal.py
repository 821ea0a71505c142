"""Wakes an idle relay with PostgreSQL's NOTIFY, at most once a second.

PostgreSQL serialises the commits of all transactions that notify, so most transactions must not. The relay
keeps polling for longer than that interval before it goes idle, and still polls occasionally when idle.
"""

import select
import threading
import time

from sqlalchemy import Connection

from chassis.data import direct

NOTIFY_INTERVAL_S = 1.0
_STOP_CHECK_S = 1.0


class OutboxSignal:
    """Notifies the relay that a service has written to its outbox."""

    def __init__(self) -> None:
        self._next_notify_at = 0.0

    def send(self, connection: Connection) -> None:
        """Wake the relay when this transaction commits, at most once a second."""
        if (now := time.monotonic()) >= self._next_notify_at:
            self._next_notify_at = now + NOTIFY_INTERVAL_S
            direct.execute(connection, "NOTIFY outbox", {})


class OutboxListener:
    """Lets the relay wait for notifications, on the connection with which it reads the outbox."""

    def __init__(self, connection: Connection, stopping: threading.Event) -> None:
        self._connection = direct.get_driver(connection)
        self._stopping = stopping
        self._is_signalled = False
        self._connection.add_notify_handler(self._on_notification)
        direct.execute(connection, "LISTEN outbox", {})

    def wait(self, seconds: float) -> bool:
        """Wait for a notification; return whether one has arrived since the previous call."""
        until = time.monotonic() + seconds
        while not (self._is_signalled or self._stopping.is_set()) and (left := until - time.monotonic()) > 0:
            # The next query reads what has arrived, which may also be the end of the connection.
            if select.select([self._connection], [], [], min(left, _STOP_CHECK_S))[0]:
                return True
        was_signalled, self._is_signalled = self._is_signalled, False
        return was_signalled

    def _on_notification(self, _notification: object) -> None:
        self._is_signalled = True
