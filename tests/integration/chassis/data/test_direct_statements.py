"""Statements that are sent past SQLAlchemy: their values, their order, and what follows an error."""

from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime, timedelta
from uuid import UUID, uuid4

import psycopg
import pytest
import sqlalchemy as sa
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from chassis.data import bulk, direct
from chassis.data.engine import Database
from chassis.data.pipelining import MAX_PREPARED
from chassis.processing.faults import is_infrastructure_error

NOTE = sa.Table(
    "note", sa.MetaData(), sa.Column("n", sa.Integer, primary_key=True), sa.Column("text", sa.Text)
)
ADD = "INSERT INTO note (n) VALUES (%(n)s)"
ALL = "SELECT n FROM note ORDER BY n"
TEXTS = st.text(st.characters(codec="utf-8", exclude_characters="\0") | st.sampled_from('\\"{}, \n'))


@pytest.fixture
def notes(database: Callable[[str], str]) -> Iterator[Database]:
    made = Database(database("chassis"), pool_size=1)
    NOTE.create(made.engine)
    yield made
    made.close()


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture], deadline=None)
@given(texts=st.lists(TEXTS | st.just("NULL")), numbers=st.lists(st.integers(-(2**63), 2**63 - 1)))
def test_lists_arrive_as_they_are(notes: Database, texts: list[str], numbers: list[int]) -> None:
    ids = [UUID(int=abs(each)) for each in numbers]
    with notes.reading() as connection:
        found = direct.rows(
            connection,
            "SELECT %(texts)s::text[], %(numbers)s::bigint[], %(ids)s::uuid[]",
            {"texts": texts, "numbers": numbers, "ids": ids},
        )
    assert found == [(texts, numbers, ids)]


@pytest.mark.parametrize("prepare", [True, False])
def test_other_values_arrive_as_they_are(notes: Database, *, prepare: bool) -> None:
    values = [None, True, 2**40, "%(a)s", b"\0\xff", uuid4(), [1, None], [date(2012, 3, 4)]]
    values += [datetime(2012, 3, 4, tzinfo=UTC), timedelta(days=3)]
    with notes.reading() as connection:
        for each in values:
            found = direct.rows(connection, "SELECT %(a)s, '5%%', %(a)s", {"a": each}, prepare=prepare)
            assert found == [(each, "5%", each)]


def test_a_missing_parameter_is_named(notes: Database) -> None:
    with notes.reading() as connection, pytest.raises(psycopg.ProgrammingError, match="missing: 'n'"):
        direct.execute(connection, ADD, {})


def test_every_query_in_a_pipeline_sees_what_was_written_before_it(notes: Database) -> None:
    with notes.engine.begin() as connection, direct.pipeline(connection):
        direct.execute(connection, ADD, {"n": 1})
        assert direct.rows(connection, ALL, {}) == [(1,)]
        direct.execute(connection, ADD, {"n": 2})
        assert list(connection.scalars(sa.text(ALL))) == [1, 2]
        direct.execute(connection, ADD, {"n": 3})
    assert _stored(notes) == [1, 2, 3]


def test_a_failed_pipeline_leaves_nothing_and_its_statements_work_afterwards(notes: Database) -> None:
    def write(*numbers: int) -> None:
        with notes.engine.begin() as connection:
            direct.execute(connection, ADD, {"n": 1})
            with direct.pipeline(connection):
                for each in numbers:
                    direct.execute(connection, ADD, {"n": each})
                direct.execute(connection, "UPDATE note SET n = n * 10", {})

    with pytest.raises(psycopg.errors.UniqueViolation):
        write(2, 2)
    assert _stored(notes) == []
    write(2)
    assert _stored(notes) == [10, 20]


def test_what_an_abandoned_pipeline_has_deferred_is_never_sent(notes: Database) -> None:
    def write() -> None:
        with notes.engine.begin() as connection, direct.pipeline(connection):
            direct.execute(connection, ADD, {"n": 1})
            raise LookupError

    with pytest.raises(LookupError):
        write()
    assert _stored(notes) == []


def test_statements_work_after_psycopg_has_dropped_all_prepared_ones(notes: Database) -> None:
    assert _stored(notes) == []
    with notes.engine.connect() as connection:
        direct.get_driver(connection).execute("SELECT 1", prepare=True)
        direct.get_driver(connection).rollback()
    assert _stored(notes) == []


def test_a_statement_whose_column_has_changed_its_type_fails_once(notes: Database) -> None:
    assert _stored(notes) == []
    with notes.engine.begin() as connection:
        connection.execute(sa.text("ALTER TABLE note ALTER n TYPE bigint"))
    with pytest.raises(psycopg.errors.FeatureNotSupported):
        _stored(notes)
    assert _stored(notes) == []


def test_the_server_keeps_a_limited_number_of_statements(notes: Database) -> None:
    with notes.reading() as connection:
        for each in range(2 * MAX_PREPARED):
            assert direct.rows(connection, f"SELECT {each}", {}) == [(each,)]
        kept = direct.rows(connection, "SELECT count(*) FROM pg_prepared_statements", {}, prepare=False)
    assert kept == [(MAX_PREPARED,)]


def test_a_connection_that_the_server_ends_is_an_infrastructure_error_and_is_replaced(
    notes: Database,
) -> None:
    end = "SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(5)"
    with pytest.raises(psycopg.Error) as raised, notes.reading() as connection:
        direct.fetch_each(connection, [(end, {}), (ALL, {})])
    assert is_infrastructure_error(raised.value)
    assert _stored(notes) == []


def test_a_few_rows_of_thousands_are_updated_by_their_index(notes: Database) -> None:
    with notes.autocommitting() as connection:
        bulk.insert(connection, NOTE, [{"n": each, "text": "路灯不亮" * 8} for each in range(5000)])
        direct.execute(connection, "ANALYZE note", {})
    scans = "SELECT seq_scan, n_tup_upd FROM pg_stat_xact_user_tables WHERE relname = 'note'"
    with notes.engine.begin() as connection:
        ((before, _),) = direct.rows(connection, scans, {})
        bulk.update(connection, NOTE, [{"n": each, "text": "已修"} for each in range(8)], key=("n",))
        assert direct.rows(connection, scans, {}) == [(before, 8)]


def _stored(notes: Database) -> list[int]:
    with notes.reading() as connection:
        return [n for (n,) in direct.rows(connection, ALL, {})]
