"""The statements that are sent to PostgreSQL, by whichever way."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import psycopg
import pytest

from chassis.data.pipelining import PipeliningConnection, Statement

# Whether a transaction wakes the relay depends on the time since the last one.
LEFT_OUT = ("BEGIN", "NOTIFY")


@contextmanager
def noted_statements() -> Iterator[list[str]]:
    """Give a list that gets every statement of the block, except BEGIN, COMMIT and NOTIFY."""
    noted: list[str] = []
    execute, send = psycopg.Cursor.execute, PipeliningConnection._send

    def executed(cursor: Any, statement: Any, *given: Any, **more: Any) -> Any:
        noted.append(str(statement))
        return execute(cursor, statement, *given, **more)

    def sent(connection: PipeliningConnection, statements: Sequence[Statement]) -> Any:
        noted.extend(sql for each in statements if not (sql := each.bound.sql.decode()).startswith(LEFT_OUT))
        return send(connection, statements)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(psycopg.Cursor, "execute", executed)
        patch.setattr(PipeliningConnection, "_send", sent)
        yield noted
