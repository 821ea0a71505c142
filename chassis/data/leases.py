"""Decides which of a cell's hosts does work that only one may do, by PostgreSQL's session locks."""

import threading
from collections.abc import Collection

import psycopg
import sqlalchemy as sa
import structlog
from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from chassis.data.engine import Database

log = structlog.get_logger()

_TRY_LOCKS = sa.text(
    "SELECT name FROM unnest(CAST(:names AS text[])) AS name "
    "WHERE pg_try_advisory_lock(hashtextextended('lease ' || name, 0))"
)
# The broker takes up to 15 s to requeue a lost host's messages. A successor must not overtake them.
_OUTLAST_BROKER = sa.text("SET tcp_user_timeout = '25s'")


class Leases:
    """Named leases, which last until `release`, or until the process or its host is lost."""

    def __init__(self, database_url: str) -> None:
        self._database = Database(database_url, pool_size=1)
        self._connection: Connection | None = None
        self._held: set[str] = set()
        self._lock = threading.RLock()

    def acquire(self, names: Collection[str]) -> set[str]:
        """Take the named leases that are free, and return the names of all that this process now holds.

        The result is empty if the database is unavailable.
        """
        with self._lock:
            try:
                # Even without new names, this shows that the session still has its locks.
                wanted = sorted(set(names) - self._held)
                taken = self._connect().scalars(_TRY_LOCKS, {"names": wanted}).all()
            except (SQLAlchemyError, psycopg.Error) as error:
                if self._held:
                    log.warning("leases.lost", error=type(error).__name__)
                self.release()
                return set()
            if taken:
                log.info("leases.acquired", names=taken)
            self._held.update(taken)
            return self._held.intersection(names)

    def release(self) -> None:
        """Give up every lease."""
        with self._lock:
            connection, self._connection = self._connection, None
            self._held.clear()
            if connection is not None:
                connection.invalidate()
                connection.close()

    def _connect(self) -> Connection:
        """Return the connection whose session holds the locks, opening it if necessary."""
        if self._connection is None:
            self._connection = self._database.engine.connect()
            self._connection.execution_options(isolation_level="AUTOCOMMIT").execute(_OUTLAST_BROKER)
        return self._connection
