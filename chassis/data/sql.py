"""Helpers for queries that are composed with SQLAlchemy Core."""

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

Condition = sa.ColumnElement[bool]
Expression = sa.ColumnElement[Any]
Query = sa.Select[*tuple[Any, ...]]

_UNPREPARED = "qiaotou_unprepared"


def inline(constant: str | int) -> Expression:
    """Return a constant that is written into the statement. Never pass it a caller's input.

    PostgreSQL cannot match a parameter with a partial or expression index in a prepared statement, nor with
    the same expression in GROUP BY. A text stays untyped, so it can also stand for JSON or a time.
    """
    if isinstance(constant, int):
        return sa.literal_column(str(int(constant)), sa.Integer)
    quoted = str(constant).replace("'", "''")
    return sa.literal_column(f"'{quoted}'", sa.Text)


def is_one_of(value: Expression, constants: Iterable[str]) -> Condition:
    """Return `value IN (…)` with the constants written into the statement; false if there are none."""
    listed = [inline(each) for each in sorted(constants)]
    return value.in_(listed) if listed else sa.false()


def equals(value: Expression, other: object) -> Condition:
    """Return `value = other`, which matches no row if `other` is None; `==` would make that `IS NULL`."""
    return value == sa.literal(other, value.type)


def equals_any(value: Expression, values: Iterable[Any] | str) -> Condition:
    """Return `value = ANY(…)` with one array parameter, given by its values or by its name."""
    kind = ARRAY(value.type)
    array = sa.bindparam(values, type_=kind) if isinstance(values, str) else sa.literal(list(values), kind)
    return value == sa.any_(array)


def bigint(number: int) -> Expression:
    """Return a 64-bit parameter, for an offset that a caller chooses; SQLAlchemy's default has 32 bits."""
    return sa.literal(number, sa.BigInteger)


def array_of(query: Query) -> Expression:
    """Return `ARRAY(query)`, which PostgreSQL computes once, before it scans an index for the values."""
    return sa.func.array(query.scalar_subquery())


def json_at(value: Expression, *keys: str | int) -> Expression:
    """Return `value -> key` for each key in turn.

    SQLAlchemy's own `value[key]` is a subscript with a parameter, which matches none of our indexes.
    """
    for key in keys:
        value = value.op("->", return_type=JSONB)(inline(key))
    return value


def text_at(value: Expression, *keys: str) -> Expression:
    """Return the text at a path in a JSON value, or NULL."""
    return json_at(value, *keys[:-1]).op("->>", return_type=sa.Text)(inline(keys[-1]))


def has_key(value: Expression, key: Expression) -> Condition:
    """Return whether a JSON object has a key, or a JSON array contains a text."""
    return value.bool_op("?")(key)


def fetch_values[V](
    connection: sa.Connection, kind: type[V], query: sa.Executable, params: Mapping[str, object] | None = None
) -> list[V]:
    """Run a query and return each row as a struct with a field for each column."""
    result = connection.execute(query, params)
    # SQLAlchemy's names may be of a subclass of str, which msgspec does not accept as a key.
    names = [str(name) for name in result.keys()]  # noqa: SIM118 - a result iterates over its rows
    return [msgspec.convert(dict(zip(names, row, strict=True)), kind) for row in result]


def execute_unprepared(
    connection: sa.Connection, query: sa.Executable, params: Mapping[str, object] | None = None
) -> sa.CursorResult[*tuple[Any, ...]]:
    """Run a query that PostgreSQL plans anew for these parameters, however often it is repeated."""
    return connection.execute(query, params, execution_options={_UNPREPARED: True})


def send_if_unprepared(cursor: Any, statement: str, params: Any, context: Any) -> bool:
    """Send a statement if it comes from `execute_unprepared`, and return whether it did.

    This is a listener for SQLAlchemy's `do_execute` event.
    """
    if context is None or not context.execution_options.get(_UNPREPARED):
        return False
    cursor.execute(statement, params, prepare=False)
    return True
