"""The helpers for SQLAlchemy Core, on a real database."""

from collections.abc import Callable, Iterator
from contextlib import closing

import pytest
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.engine import Database
from chassis.data.sql import execute_unprepared, inline, is_one_of, text_at

PREPARED = sa.text("SELECT count(*) FROM pg_prepared_statements WHERE statement LIKE '%AS probe'")


@pytest.fixture
def connection(database: Callable[[str], str]) -> Iterator[sa.Connection]:
    with closing(Database(database("chassis"), pool_size=1)) as made, made.reading() as connection:
        yield connection


def test_an_unprepared_query_is_never_prepared_however_often_it_runs(connection: sa.Connection) -> None:
    query = sa.select(sa.literal(1).label("probe"))
    for _ in range(10):
        assert execute_unprepared(connection, query).scalar() == 1
    assert connection.scalar(PREPARED) == 0
    for _ in range(10):
        connection.execute(query)
    assert connection.scalar(PREPARED) == 1


def test_inline_constants_arrive_as_they_are(connection: sa.Connection) -> None:
    text = "it's 100% :odd \\"
    document = sa.literal({"a": {text: "found"}}, JSONB)
    query = sa.select(inline(text), text_at(document, "a", text), is_one_of(inline(text), ()))
    assert tuple(connection.execute(query).one()) == (text, "found", False)
