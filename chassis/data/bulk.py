"""Writes many rows with one statement and one JSON parameter.

This takes about a tenth of the time of `executemany`, and a fifth less CPU in the service than arrays with
`unnest`: msgspec encodes JSON in C, while psycopg encodes arrays in Python.
"""

from collections.abc import Mapping, Sequence
from functools import lru_cache

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects import postgresql

from chassis.data import direct

Row = Mapping[str, object]
_DIALECT: sa.Dialect = postgresql.dialect()  # type: ignore[no-untyped-call]
_encoder = msgspec.json.Encoder()


def insert(connection: Connection, table: sa.Table, rows: Sequence[Row], *, on_conflict: str = "") -> None:
    """Insert `rows`, which all have the same columns; `on_conflict` is appended to the statement."""
    if rows:
        sql = _build_insert_sql(table, tuple(rows[0]))
        direct.execute(connection, f"{sql} {on_conflict}", _encode_rows(rows))


def update(connection: Connection, table: sa.Table, rows: Sequence[Row], *, key: tuple[str, ...]) -> None:
    """Update the rows identified by `key` with all other columns of `rows`."""
    if rows:
        direct.execute(
            connection,
            _build_update_sql(table, tuple(rows[0]), key),
            _encode_rows(rows) | {"count": len(rows)},
        )


def _encode_rows(rows: Sequence[Row]) -> dict[str, object]:
    return {"rows": _encoder.encode(rows).decode()}


def _is_binary(table: sa.Table, name: str) -> bool:
    return isinstance(table.c[name].type, sa.LargeBinary | postgresql.BYTEA)


def _build_column_sql(table: sa.Table, name: str) -> str:
    """Return the SQL that reads a column from the JSON, where bytes are base64."""
    return f"decode(given.\"{name}\", 'base64')" if _is_binary(table, name) else f'given."{name}"'


@lru_cache(maxsize=256)
def _build_recordset_sql(table: sa.Table, columns: tuple[str, ...]) -> str:
    types = ("text" if _is_binary(table, name) else table.c[name].type.compile(_DIALECT) for name in columns)
    typed = ", ".join(f'"{name}" {kind}' for name, kind in zip(columns, types, strict=True))
    return f"json_to_recordset(%(rows)s::json) AS given({typed})"


@lru_cache(maxsize=256)
def _build_insert_sql(table: sa.Table, columns: tuple[str, ...]) -> str:
    names = ", ".join(f'"{name}"' for name in columns)
    values = ", ".join(_build_column_sql(table, name) for name in columns)
    return f"INSERT INTO {table.name} ({names}) SELECT {values} FROM {_build_recordset_sql(table, columns)}"  # noqa: S608


@lru_cache(maxsize=256)
def _build_update_sql(table: sa.Table, columns: tuple[str, ...], key: tuple[str, ...]) -> str:
    sets = ", ".join(f'"{name}" = {_build_column_sql(table, name)}' for name in columns if name not in key)
    where = " AND ".join(f'kept."{name}" = given."{name}"' for name in key)
    # The planner expects a hundred rows, for which it would read a table of thousands as a whole. Under a
    # limit that it cannot see it expects ten, and keeps its plan.
    given = f"(SELECT * FROM {_build_recordset_sql(table, columns)} LIMIT (SELECT %(count)s)) AS given"  # noqa: S608
    return f"UPDATE {table.name} AS kept SET {sets} FROM {given} WHERE {where}"  # noqa: S608
