"""Every use of psycopg's private names and of its undocumented generators (ADR 0042)."""

from typing import Any

import psycopg
from psycopg import errors, generators
from psycopg.abc import PQGen

# Raised by `Connection.wait` when its time-out expires.
WaitTimeout = errors._WaitTimeout
# Generators for `Connection.wait`: one flushes libpq's buffer, the other reads the results of one statement.
send = generators.send
fetch_many = generators.fetch_many


class HookedConnection(psycopg.Connection[tuple[Any, ...]]):
    """A connection with the two hooks that a subclass needs to send statements through libpq itself."""

    def begin_command(self) -> bytes:
        """Return the BEGIN statement for the connection's isolation level and access mode."""
        return self._get_tx_start_command()

    def on_deallocate_all(self) -> None:
        """Run when psycopg drops all prepared statements of the session, as it does after a rollback."""

    def _deallocate(self, name: bytes | None) -> PQGen[None]:
        if name is None:
            self.on_deallocate_all()
        return super()._deallocate(name)
