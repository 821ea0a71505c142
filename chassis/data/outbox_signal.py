"""How a service wakes a resting relay: by PostgreSQL's NOTIFY, at most once a second.

Transactions that notify commit one after the other in the whole server, so most must do without. The relay
keeps looking for longer than a service stays silent, and it also looks now and then while it rests.
"""

import select
import threading
import time

from sqlalchemy import Connection

from chassis.data import direct

SILENT_S = 1.0
_STOP_NOTICED_S = 1.0


class OutboxSignal:
    """The side of a process that writes to an outbox."""

    def __init__(self) -> None:
        self._silent_until = 0.0

    def send(self, connection: Connection) -> None:
        """Wake the relay when this transaction commits, unless that was done a moment ago."""
        if (now := time.monotonic()) >= self._silent_until:
            self._silent_until = now + SILENT_S
            direct.execute(connection, "NOTIFY outbox", {})


class OutboxListener:
    """The relay's side, on the connection with which it reads the outbox."""

    def __init__(self, connection: Connection, stopping: threading.Event) -> None:
        self._connection = direct.driver(connection)
        self._stopping = stopping
        self._is_signalled = False
        self._connection.add_notify_handler(self._note)
        direct.execute(connection, "LISTEN outbox", {})

    def wait(self, seconds: float) -> bool:
        """Wait for a signal; return whether there was one, now or during the queries since the last wait."""
        until = time.monotonic() + seconds
        while not (self._is_signalled or self._stopping.is_set()) and (left := until - time.monotonic()) > 0:
            # The next query reads what has arrived, which may also be the end of the connection.
            if select.select([self._connection], [], [], min(left, _STOP_NOTICED_S))[0]:
                return True
        was_signalled, self._is_signalled = self._is_signalled, False
        return was_signalled

    def _note(self, _notification: object) -> None:
        self._is_signalled = True
