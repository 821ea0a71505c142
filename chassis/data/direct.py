"""Statements sent directly to psycopg, on SQLAlchemy's connection and in its transaction.

SQLAlchemy takes about a quarter of a millisecond of Python per statement, and a batch has ten.
"""

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from types import MappingProxyType
from typing import Any, cast

import msgspec
from sqlalchemy import Connection

from chassis.data.parameters import bind
from chassis.data.pipelining import PipeliningConnection, Rows, Statement

_NO_PARAMETERS: Mapping[str, object] = MappingProxyType({})


def get_driver(connection: Connection) -> PipeliningConnection:
    """Return the psycopg connection behind a connection of a `Database`."""
    return cast("PipeliningConnection", connection.connection.dbapi_connection)


def is_lost(connection: Connection) -> bool:
    """Return whether the connection was closed without SQLAlchemy noticing."""
    return not connection.closed and not connection.invalidated and get_driver(connection).closed


def rows(connection: Connection, sql: str, parameters: Mapping[str, object], *, prepare: bool = True) -> Rows:
    """Return every row of a query with `%(name)s` parameters. Raises: psycopg.Error.

    Without `prepare` the query is planned anew for these parameters.
    """
    raw = get_driver(connection)
    (result,) = raw.run([Statement(bind(raw.transformer, sql, parameters), prepare)])
    return raw.rows(result)


def records(
    connection: Connection, sql: str, parameters: Mapping[str, object] = _NO_PARAMETERS
) -> list[dict[str, Any]]:
    """Return every row as a dictionary. Raises: psycopg.Error."""
    raw = get_driver(connection)
    (result,) = raw.run([Statement(bind(raw.transformer, sql, parameters))])
    names = [(result.fname(column) or b"").decode() for column in range(result.nfields)]
    return [dict(zip(names, row, strict=True)) for row in raw.rows(result)]


def values[V](
    connection: Connection, kind: type[V], sql: str, parameters: Mapping[str, object] = _NO_PARAMETERS
) -> list[V]:
    """Return every row as a struct with a field for each column. Raises: psycopg.Error."""
    return [msgspec.convert(record, kind) for record in records(connection, sql, parameters)]


Query = tuple[str, Mapping[str, object]]


def fetch_each(connection: Connection, queries: Sequence[Query]) -> list[Rows]:
    """Send several queries in one round trip and return the rows of each. Raises: psycopg.Error."""
    raw = get_driver(connection)
    results = raw.run([Statement(bind(raw.transformer, sql, parameters)) for sql, parameters in queries])
    return [raw.rows(result) for result in results]


def execute(connection: Connection, sql: str, parameters: Mapping[str, object]) -> None:
    """Execute a statement that returns nothing. Raises: psycopg.Error; in a pipeline, only at its end."""
    raw = get_driver(connection)
    raw.run_or_defer(Statement(bind(raw.transformer, sql, parameters)))


def pipeline(connection: Connection) -> AbstractContextManager[None]:
    """Send the statements of this block in one round trip."""
    return get_driver(connection).deferring()
