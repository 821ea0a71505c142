"""What an upgrade needs is known beforehand, and a newer or older version is met with one sentence."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import cast

import psycopg
import pytest

from chassis.data.migrate import migrate
from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import RunningProgram
from ops.runtime.display import Display
from ops.runtime.startup import keep_copy_while_migrating
from ops.servers import database_copies
from ops.servers.databases import Databases, get_migrations_package
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from ops.upgrade.postgresql import convert, find_old_programs
from tests.support.servers import remove, temporary_cell

pytestmark = pytest.mark.extended

SERVICE = "gateway"


@pytest.fixture
def cell() -> Iterator[Cell]:
    folder, cell = temporary_cell("older")
    yield cell
    remove(folder)


@pytest.fixture
def older(cell: Cell, postgres: PostgresServer) -> Iterator[Databases]:
    """The databases of a cell whose gateway is of an earlier version."""
    databases = Databases(cell, postgres.url)
    databases.create()
    migrate(databases.url(SERVICE), get_migrations_package(SERVICE), to="0008")
    yield databases
    databases.drop(databases.name(SERVICE))


def names(postgres: PostgresServer) -> set[str]:
    with psycopg.connect(postgres.url) as connection:
        return {str(name) for (name,) in connection.execute("SELECT datname FROM pg_database")}


def test_an_upgrade_that_was_interrupted_still_returns_to_the_first_copy(
    older: Databases, postgres: PostgresServer
) -> None:
    needed, known = older.list_pending(SERVICE), names(postgres)
    with closing(psycopg.connect(older.url(SERVICE))):
        database_copies.create(older)
    older.migrate(SERVICE)
    assert older.list_pending(SERVICE) == []
    database_copies.create(older)
    database_copies.restore(older)
    assert (older.list_pending(SERVICE), names(postgres)) == (needed, known)


def test_work_that_the_earlier_version_accepted_after_an_interrupted_upgrade_is_kept(
    older: Databases,
) -> None:
    database_copies.create(older)
    with psycopg.connect(older.url(SERVICE)) as connection:
        connection.execute("CREATE TABLE accepted AS SELECT '桥头' AS words")

    database_copies.create(older)
    database_copies.restore(older)

    with psycopg.connect(older.url(SERVICE)) as connection:
        assert connection.execute("SELECT words FROM accepted").fetchall() == [("桥头",)]


def test_a_start_that_fails_after_a_migration_leaves_the_data_of_the_earlier_version(
    older: Databases, postgres: PostgresServer
) -> None:
    needed, known = older.list_pending(SERVICE), names(postgres)
    servers = cast("Servers", SimpleNamespace(postgres=postgres, databases=older))

    def start() -> None:
        with keep_copy_while_migrating(servers, Display(quiet=True)):
            older.migrate(SERVICE)
            raise OperatorError("The next migration fails.")

    with pytest.raises(OperatorError, match="next migration"):
        start()
    assert (older.list_pending(SERVICE), names(postgres)) == (needed, known)


def test_a_first_start_copies_nothing(postgres: PostgresServer, tmp_path: Path) -> None:
    known, new = names(postgres), Databases(Cell(tmp_path / "new"), postgres.url)
    servers = cast("Servers", SimpleNamespace(postgres=postgres, databases=new))
    with keep_copy_while_migrating(servers, Display(quiet=True)):
        assert names(postgres) == known


def test_a_database_of_a_newer_version_is_refused_in_a_sentence(older: Databases) -> None:
    with psycopg.connect(older.url(SERVICE)) as connection:
        connection.execute("UPDATE alembic_version SET version_num = '9999'")
    for ask in (older.migrate, older.list_pending):
        with pytest.raises(OperatorError, match="of gateway was migrated by a newer version"):
            ask(SERVICE)


def transaction(server: PostgresServer, *statements: str) -> int:
    """Run statements, and return the number of their transaction."""
    running = RunningProgram(server.prepare(), server.data.parent / "server.log")
    try:
        server.wait(running.check)
        with psycopg.connect(server.url) as connection:
            for statement in statements:
                connection.execute(statement.encode())
            row = connection.execute("SELECT pg_current_xact_id()::text").fetchone()
        return int(row[0]) if row else 0
    finally:
        running.stop()


def test_data_is_brought_to_another_server_with_its_transaction_numbers(cell: Cell) -> None:
    """From a version to itself: an older one is not installed everywhere."""
    server = PostgresServer(cell, durable=False)
    before = transaction(server, "CREATE TABLE kept (words text)", "INSERT INTO kept VALUES ('桥头')")
    kept = convert(server, server.tool("postgres").parent, kept_as="data-old")
    assert (kept / "PG_VERSION").exists()
    after = transaction(server, "DO $$ BEGIN ASSERT (SELECT words FROM kept) = '桥头'; END $$")
    assert after > before


def test_data_of_another_major_version_is_not_started(cell: Cell) -> None:
    server = PostgresServer(cell)
    server.data.mkdir(parents=True)
    (server.data / "PG_VERSION").write_text("12\n")
    with pytest.raises(OperatorError, match=r"is of PostgreSQL 12, .* upgrade --postgresql"):
        server.prepare()
    with pytest.raises(OperatorError, match="postgresql-12"):
        find_old_programs(server, None)
