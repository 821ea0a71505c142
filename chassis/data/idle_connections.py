"""Closes the connections that a pool no longer needs, since each is a process of PostgreSQL."""

import threading
import time
from typing import Any

import sqlalchemy as sa

IDLE_S = 60.0


class IdleConnections:
    """Closes a pool's connections that have been idle for a minute. It checks whenever one is returned."""

    def __init__(self, engine: sa.Engine) -> None:
        self._returned_at: dict[Any, float] = {}
        # The garbage collector may return a connection at any moment.
        self._lock = threading.RLock()
        sa.event.listen(engine, "checkin", self._on_return)
        sa.event.listen(engine, "checkout", self._on_use)

    def _on_return(self, connection: Any, _entry: object) -> None:
        now = time.monotonic()
        with self._lock:
            for each, at in self._returned_at.copy().items():
                if now - at > IDLE_S:
                    self._returned_at.pop(each, None)
                    each.close()
            # A lost connection returns as None.
            if connection is not None:
                self._returned_at[connection] = now

    def _on_use(self, connection: Any, _entry: object, _proxy: object) -> None:
        with self._lock:
            self._returned_at.pop(connection, None)
        if connection.closed:
            # The pool replaces it.
            raise sa.exc.DisconnectionError
