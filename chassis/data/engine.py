"""A service's database: its connection pool and transactions."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

import msgspec
import psycopg
import sqlalchemy as sa
from psycopg.adapt import Loader
from sqlalchemy import Connection, Engine

from chassis.context import Context
from chassis.data import direct
from chassis.data.changes import Changes
from chassis.data.fail_fast import DatabaseBreaker, FailFastPool
from chassis.data.idle_connections import IdleConnections
from chassis.data.outbox_signal import OutboxSignal
from chassis.data.sql import send_if_unprepared
from chassis.data.timeouts import TIMEOUT_S, compute_server_limit_ms, connect
from chassis.data.unit_of_work import UnitOfWork

CONNECT_TIMEOUT_S = 4
POOL_WAIT_S = 5.0
# A host that loses power closes no connection. By default the server would keep its locks for two hours.
SERVER_KEEPALIVES = "-c tcp_keepalives_idle=5 -c tcp_keepalives_interval=2 -c tcp_user_timeout=12000"


class _JsonLoader(Loader):
    """Decodes JSON entirely in C. psycopg's own loader makes two Python calls for each value."""

    load = staticmethod(msgspec.json.Decoder().decode)  # type: ignore[assignment]


def _load_json_directly(connection: psycopg.Connection[Any], _record: object) -> None:
    for name in ("json", "jsonb"):
        connection.adapters.register_loader(name, _JsonLoader)


class Database:
    """A service's own database. Commits are durable.

    If the database is lost, the next statement fails, and the pool discards all connections made before.
    `source` is the name under which the service's events are emitted. `timeout_s` is how long a statement may
    take before its connection is considered dead, and `pool_wait_s` how long to wait for a free connection.
    With `fail_fast`, only one caller at a time waits for a database that is not responding, and the others
    fail at once.
    """

    def __init__(
        self,
        url: str,
        *,
        source: str = "",
        pool_size: int = 8,
        timeout_s: float = TIMEOUT_S,
        pool_wait_s: float = POOL_WAIT_S,
        fail_fast: bool = False,
    ) -> None:
        limit_ms = compute_server_limit_ms(timeout_s)
        self.source = source
        self.changes = Changes()
        self._signal = OutboxSignal()
        address = sa.make_url(url.replace("postgresql://", "postgresql+psycopg://", 1))
        # The arguments below would replace those of the URL.
        url_options = address.query.get("options", "")
        self.engine: Engine = sa.create_engine(
            address,
            poolclass=FailFastPool if fail_fast else sa.QueuePool,
            pool_size=pool_size,
            max_overflow=0,
            pool_timeout=pool_wait_s,
            pool_recycle=600,
            # Prefer the connection used last, which has prepared the frequent statements; the others close.
            pool_use_lifo=True,
            # Everything below ends its own transaction; the pool's additional rollback would cost a round
            # trip.
            pool_reset_on_return=None,
            # Parameters may contain personal text, so they must not appear in errors and logs.
            hide_parameters=True,
            connect_args={
                "connect_timeout": CONNECT_TIMEOUT_S,
                "options": f"{url_options} -c statement_timeout={limit_ms} -c timezone=UTC "
                + SERVER_KEEPALIVES,
                "keepalives_idle": 5,
                "keepalives_interval": 2,
                "keepalives_count": 3,
                "tcp_user_timeout": 8000,
            },
        )
        breaker = DatabaseBreaker(timeout_s) if fail_fast else None
        if isinstance(self.engine.pool, FailFastPool) and breaker is not None:
            self.engine.pool.breaker = breaker
        sa.event.listen(self.engine, "do_connect", partial(connect, timeout_s, breaker))
        sa.event.listen(self.engine, "connect", _load_json_directly)
        sa.event.listen(self.engine, "do_execute", send_if_unprepared)
        IdleConnections(self.engine)

    @contextmanager
    def reading(self) -> Iterator[Connection]:
        """Yield an autocommit connection for queries. Writes are not prevented."""
        with self._autocommit() as connection:
            yield connection

    @contextmanager
    def autocommitting(self) -> Iterator[Connection]:
        """Yield a connection on which each statement is a transaction of its own, in one round trip."""
        with self._autocommit() as connection:
            yield connection

    @contextmanager
    def snapshot(self) -> Iterator[Connection]:
        """Yield a connection in a transaction with a single snapshot; it is committed at the end."""
        with self.engine.connect() as connection:
            isolated = connection.execution_options(isolation_level="REPEATABLE READ")
            with isolated.begin():
                yield isolated

    @contextmanager
    def transaction(self, context: Context, *, opening: Sequence[direct.Query] = ()) -> Iterator[UnitOfWork]:
        """Yield a unit of work and commit at the end. The caller must call `keep` and `flush` on it."""
        with self.engine.connect() as connection:
            with connection.begin():
                uow = UnitOfWork(connection, source=self.source, context=context, opening=opening)
                yield uow
                if uow.outbox.has_written:
                    self._signal.send(connection)
                    self.changes.note_message()
            uow.run_after_commit()

    @contextmanager
    def writing(self, context: Context) -> Iterator[UnitOfWork]:
        """Yield a unit of work whose changes are all written and committed at the end."""
        with self.transaction(context) as uow:
            yield uow
            uow.keep()
            uow.flush()

    @contextmanager
    def _autocommit(self) -> Iterator[Connection]:
        """Yield an autocommit connection, and remove it from the pool if it was lost."""
        with self.engine.connect() as connection:
            try:
                # PostgreSQL applies `read only` to transactions that are begun explicitly, and here there are
                # none.
                yield connection.execution_options(isolation_level="AUTOCOMMIT")
            finally:
                # SQLAlchemy does not notice a connection lost within psycopg. It would try to reset the
                # closed connection, and its slot in the pool would be lost.
                if direct.is_lost(connection):
                    connection.invalidate()

    def close(self) -> None:
        """Close every connection."""
        self.engine.dispose()
