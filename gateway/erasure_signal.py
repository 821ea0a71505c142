"""Wakes the background process for an erasure, by PostgreSQL's NOTIFY. A lost signal only delays it."""

import select
import time
from contextlib import suppress
from typing import Protocol

import psycopg
import sqlalchemy as sa
from sqlalchemy.exc import SQLAlchemyError

from chassis.data.engine import Database

_NOTIFY, _LISTEN = sa.text("NOTIFY erasures"), sa.text("LISTEN erasures")


class ErasureSignal(Protocol):
    """The signal that an erasure may be due."""

    def send(self) -> None:
        """Wake the background process."""


class SqlErasureSignal:
    """Sends and receives the signal through the gateway's database."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._listening: sa.Connection | None = None

    def send(self) -> None:
        """Wake the background process, on whichever host it runs."""
        with suppress(SQLAlchemyError), self._database.autocommitting() as connection:
            connection.execute(_NOTIFY)

    def wait(self, seconds: float) -> bool:
        """Wait for the signal, and return whether it has come."""
        try:
            driver = self._listen()
            select.select([driver], [], [], seconds)
            return bool(list(driver.notifies(timeout=0)))
        except SQLAlchemyError, psycopg.Error:
            self.close()
            time.sleep(seconds)
            return False

    def close(self) -> None:
        """Stop listening."""
        connection, self._listening = self._listening, None
        if connection is not None:
            connection.invalidate()
            connection.close()

    def _listen(self) -> psycopg.Connection[object]:
        """Return the connection that receives the signal, opening it if necessary."""
        if self._listening is None:
            self._listening = self._database.engine.connect()
            self._listening.execution_options(isolation_level="AUTOCOMMIT").execute(_LISTEN)
        driver = self._listening.connection.driver_connection
        assert isinstance(driver, psycopg.Connection)
        return driver
