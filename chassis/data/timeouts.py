"""A database connection that gives up if the server stops responding."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, cast

import psycopg
import sqlalchemy as sa
from psycopg import errors
from psycopg.abc import RV, PQGen

from chassis.data import direct, green_waiting
from chassis.data.fail_fast import DatabaseBreaker
from chassis.data.pipelining import PipeliningConnection
from chassis.data.psycopg_internals import WaitTimeout

# HTTP clients wait no longer than 10 s.
TIMEOUT_S = 8.0
# For a scan of years of data, on which no person waits.
SCAN_TIMEOUT_S = 120.0
# The server's share of the client's time-out, so that it cancels a statement before the client hangs up.
_SERVER_SHARE = 7 / 8
_POLL_INTERVAL_S = 0.1


class TimedConnection(PipeliningConnection):
    """Waits a limited time for each answer, then closes the connection.

    TCP keep-alives and time-outs are not enough: a half-dead link or a proxy may still acknowledge what is
    sent.
    """

    timeout_s = TIMEOUT_S
    breaker: DatabaseBreaker | None = None
    is_green = False

    def wait(self, gen: PQGen[RV], interval: float = _POLL_INTERVAL_S, timeout: float | None = None) -> RV:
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
            if self.breaker is not None:
                self.breaker.record_timeout()
            # The rest of this answer could be mistaken for the next one.
            self.pgconn.finish()
            raise psycopg.OperationalError("the database did not answer in time") from error
        if self.breaker is not None:
            self.breaker.record_answer()
        return answer


def compute_server_limit_ms(timeout_s: float) -> int:
    """Return the server's `statement_timeout` for a client that waits `timeout_s`."""
    return round(timeout_s * 1000 * _SERVER_SHARE)


@contextmanager
def allow_scans(connection: sa.Connection) -> Iterator[None]:
    """Give each statement of this block `SCAN_TIMEOUT_S`. The connection must be in a transaction.

    Never set `statement_timeout` alone: the client would still give up after its usual time.
    """
    driver = cast("TimedConnection", direct.get_driver(connection))
    usual_s = driver.timeout_s
    scan_s = max(usual_s, SCAN_TIMEOUT_S)
    _set_server_limit(connection, scan_s)
    driver.timeout_s = scan_s
    try:
        yield
    finally:
        driver.timeout_s = usual_s
    # After an error, the rollback does this.
    _set_server_limit(connection, usual_s)


def _set_server_limit(connection: sa.Connection, timeout_s: float) -> None:
    limit = str(compute_server_limit_ms(timeout_s))
    connection.execute(sa.select(sa.func.set_config("statement_timeout", limit, sa.true())))


def connect(
    timeout_s: float,
    breaker: DatabaseBreaker | None,
    _dialect: object,
    _record: object,
    args: list[Any],
    kwargs: dict[str, Any],
) -> TimedConnection:
    """Open a connection for the pool. Raises: psycopg.OperationalError, sqlalchemy.exc.TimeoutError."""
    # The circuit may have opened while this caller waited for a free connection.
    if breaker is not None:
        breaker.admit()
    try:
        connection = TimedConnection.connect(*args, **kwargs)
    except errors.ConnectionTimeout:
        if breaker is not None:
            breaker.record_timeout()
        raise
    connection.timeout_s, connection.breaker = timeout_s, breaker
    connection.is_green = green_waiting.is_green()
    return connection
