"""A database connection that gives up if the server stops responding."""

from typing import Any

import psycopg
from psycopg import errors
from psycopg.abc import RV, PQGen

from chassis.data import green_waiting
from chassis.data.fail_fast import Silence
from chassis.data.pipelining import PipeliningConnection
from chassis.data.psycopg_internals import WaitTimeout

# HTTP clients wait no longer than 10 s.
TIMEOUT_S = 8.0
_LOOK_S = 0.1


class TimedConnection(PipeliningConnection):
    """Waits a limited time for each answer, then closes the connection.

    TCP keep-alives and time-outs are not enough: a half-dead link or a proxy may still acknowledge what is
    sent.
    """

    timeout_s = TIMEOUT_S
    silence: Silence | None = None
    is_green = False

    def wait(self, gen: PQGen[RV], interval: float = _LOOK_S, timeout: float | None = None) -> RV:
        """Wait for an answer. Raises: psycopg.OperationalError if none arrives in time."""
        limit_s = self.timeout_s if timeout is None else timeout
        try:
            if self.is_green:
                answer = green_waiting.wait(gen, self.pgconn.socket, limit_s)
            else:
                answer = super().wait(gen, interval, limit_s)
        except WaitTimeout as error:
            if timeout is not None:
                raise
            if self.silence is not None:
                self.silence.timed_out()
            # The rest of this answer could be mistaken for the next one.
            self.pgconn.finish()
            raise psycopg.OperationalError("the database did not answer in time") from error
        if self.silence is not None:
            self.silence.answered()
        return answer


def connect(
    timeout_s: float,
    silence: Silence | None,
    _dialect: object,
    _record: object,
    arguments: list[Any],
    named: dict[str, Any],
) -> TimedConnection:
    """Connect in place of SQLAlchemy. Raises: psycopg.OperationalError, sqlalchemy.exc.TimeoutError."""
    # Callers who waited for a free connection may find a database that has fallen silent meanwhile.
    if silence is not None:
        silence.admit()
    try:
        connection = TimedConnection.connect(*arguments, **named)
    except errors.ConnectionTimeout:
        if silence is not None:
            silence.timed_out()
        raise
    connection.timeout_s, connection.silence = timeout_s, silence
    connection.is_green = green_waiting.is_green()
    return connection
