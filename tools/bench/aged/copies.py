"""Copies rows many times in one statement, each copy with its own ids, case numbers and dates."""

import json
import re
from collections.abc import Collection, Sequence
from datetime import timedelta
from typing import Any, NamedTuple

import psycopg
from psycopg import sql

# Stands for the first eight digits of an id, which each copy replaces by its own.
_BLANK = "@" * 8
_ID = re.compile(r"[0-9a-f]{8}((?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12})")
_BOUNDED_ID = re.compile(rf"(?<![0-9a-f]){_ID.pattern}(?![0-9a-f])")
_COLUMNS = """
SELECT attname, format_type(atttypid, NULL) FROM pg_attribute
WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped AND attidentity = '' ORDER BY attnum
"""
_INSERT = """
WITH original AS MATERIALIZED (
    SELECT * FROM jsonb_to_recordset(%(rows)s::jsonb) AS given ({declared}, rank integer)
), copy AS MATERIALIZED (
    SELECT n, days, make_interval(days => days) AS age,
        lpad(to_hex(n * 2654435761 %% 4294967296), 8, '0') AS tag
    FROM unnest(%(numbers)s::bigint[], %(days)s::integer[]) AS given (n, days)
)
INSERT INTO {table} ({columns}) SELECT {values}
FROM copy, LATERAL (SELECT * FROM original WHERE {only} OFFSET 0) AS original
"""
# The serial numbers of real cases stay below 100,000.
_NUMBER = """
left({0}, -15) || to_char(to_date(left(right({0}, 15), 8), 'YYYYMMDD') - copy.days, 'YYYYMMDD')
    || '-' || 100000 + (copy.n * %(cases)s + original.rank) %% 900000
"""

Row = dict[str, Any]


class Copy(NamedTuple):
    """One copy of all originals: its number from 1, and how many days earlier it happens."""

    number: int
    days: int


class Originals:
    """Some rows of a table, ready to be copied.

    Every id in them changes, except the `shared` ones. Times change in columns, but not inside JSON. Rows
    are left out once their column `at` is older than `kept`.
    """

    def __init__(
        self,
        table: str,
        columns: dict[str, str],
        rows: Sequence[Row],
        *,
        shared: Collection[str],
        case_numbers: Sequence[str],
        kept: timedelta | None = None,
    ) -> None:
        self._table, self._columns, self._kept = table, columns, kept
        self._cases = len(case_numbers)
        self._rows = [
            {**row, "rank": case_numbers.index(row["number"]) if row.get("number") else None} for row in rows
        ]
        self._blanked: set[str] = set()
        for name, kind in columns.items():
            texts = [_to_text(row[name], kind) for row in rows]
            blanked = [each and blank_ids(each, shared) for each in texts]
            if blanked != texts:
                self._blanked.add(name)
                for row, text in zip(self._rows, blanked, strict=True):
                    row[name] = text

    def insert(self, connection: psycopg.Connection, copies: Sequence[Copy]) -> None:
        """Insert these copies of every row."""
        declared = (
            sql.SQL("{} {}").format(sql.Identifier(name), sql.SQL("text" if name in self._blanked else kind))
            for name, kind in self._columns.items()
        )
        statement = sql.SQL(_INSERT).format(
            table=sql.Identifier(self._table),
            declared=sql.SQL(", ").join(declared),
            columns=sql.SQL(", ").join(map(sql.Identifier, self._columns)),
            values=sql.SQL(", ").join(map(self._build_value, self._columns)),
            only=sql.SQL("at - copy.age > now() - %(kept)s" if self._kept else "copy.n > 0"),
        )
        given = {"numbers": [each.number for each in copies], "days": [each.days for each in copies]}
        given_rows = {"rows": json.dumps(self._rows), "cases": self._cases, "kept": self._kept}
        connection.execute(statement, given | given_rows, prepare=False)

    def _build_value(self, name: str) -> sql.Composable:
        kind = self._columns[name]
        if name in self._blanked:
            filled = f"replace({{0}}, '{_BLANK}', copy.tag)"
            template = f"convert_to({filled}, 'UTF8')" if kind == "bytea" else f"{filled}::{kind}"
        elif name == "number":
            template = _NUMBER
        else:
            shifted = {"timestamp with time zone": "{0} - copy.age", "date": "{0} - copy.days"}
            template = shifted.get(kind, "{0}")
        return sql.SQL(template).format(sql.Identifier("original", name))


def read_columns(connection: psycopg.Connection, table: str) -> dict[str, str]:
    """Return the type of each column that PostgreSQL does not number itself."""
    return dict(connection.execute(_COLUMNS, (table,)).fetchall())


def blank_ids(text: str, shared: Collection[str]) -> str:
    """Blank the beginning of each id in a text, with or without hyphens, unless it is shared."""
    return _BOUNDED_ID.sub(lambda found: found[0] if found[0] in shared else _BLANK + found[1], text)


def find_ids(text: str) -> set[str]:
    """Return the ids in a text."""
    return {found[0] for found in _BOUNDED_ID.finditer(text)}


def _to_text(value: Any, kind: str) -> str | None:
    """Return a value of `to_jsonb` as text, if its type can hold ids."""
    if value is None:
        return None
    if kind == "jsonb":
        return json.dumps(value)
    if kind == "bytea":
        return bytes.fromhex(value.removeprefix("\\x")).decode(errors="replace")
    return value if kind in {"uuid", "text"} else None
