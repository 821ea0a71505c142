"""Converts a statement with `%(name)s` parameters to the form in which PostgreSQL receives it."""

import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import psycopg
from psycopg import postgres
from psycopg.abc import Buffer, Transformer
from psycopg.adapt import PyFormat
from psycopg.pq import Format

_PLACEHOLDER = re.compile(r"%(?:\((\w+)\)s|%)")
# Like psycopg, this leaves the type of texts to the server.
_ARRAY_TYPES = {UUID: postgres.types["uuid"].array_oid, int: postgres.types["int8"].array_oid, str: 0}
_encode = msgspec.json.Encoder().encode


class BoundStatement(NamedTuple):
    """A statement with numbered parameters, and their values, types and formats."""

    sql: bytes
    values: Sequence[Buffer | None]
    types: tuple[int, ...]
    formats: Sequence[Format]


def bind(transformer: Transformer, sql: str, parameters: Mapping[str, object]) -> BoundStatement:
    """Return a statement with its parameters converted. Raises: psycopg.Error."""
    numbered, names = _number_placeholders(sql)
    try:
        arguments = [parameters[name] for name in names]
    except KeyError as missing:
        raise psycopg.ProgrammingError(f"query parameter missing: {missing}") from None
    arrays = {
        at: array
        for at, each in enumerate(arguments)
        if type(each) is list and (array := _encode_array(each))
    }
    for at in arrays:
        arguments[at] = None
    values = list(transformer.dump_sequence(arguments, [PyFormat.AUTO] * len(arguments)))
    types = list(transformer.types or ())
    for at, (value, oid) in arrays.items():
        values[at], types[at] = value, oid
    return BoundStatement(numbered, values, tuple(types), transformer.formats or ())


@lru_cache(maxsize=512)
def _number_placeholders(sql: str) -> tuple[bytes, tuple[str, ...]]:
    """Return a statement with `$1`, `$2` and so on, and the names that they stand for."""
    numbers: dict[str, int] = {}

    def number(found: re.Match[str]) -> str:
        return f"${numbers.setdefault(found[1], len(numbers) + 1)}" if found[1] else "%"

    return _PLACEHOLDER.sub(number, sql).encode(), tuple(numbers)


def _encode_array(items: list[Any]) -> tuple[bytes, int] | None:
    """Encode ids, integers or texts as a PostgreSQL array, and return the array with its type.

    Returns None if psycopg has to convert the items, which it does one by one in Python. This function is
    faster because it uses the JSON encoder: if nothing needs escaping, a JSON list differs from a PostgreSQL
    array only in its brackets.
    """
    kinds = set(map(type, items))
    if len(kinds) != 1 or (oid := _ARRAY_TYPES.get(kinds.pop())) is None:
        return None
    encoded = _encode(items)
    return None if b"\\" in encoded else (b"{%b}" % encoded[1:-1], oid)
