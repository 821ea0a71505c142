"""Saves and restores a snapshot of a cell: one small file with its databases as SQL, media and keys."""

import subprocess
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import msgspec
import psycopg

from ops.admin import clock
from ops.cell import DATABASES, SERVICES, Cell
from ops.program import RunningProgram
from ops.recovery import archive, keys, vote_keys
from ops.recovery.restore import resume_databases
from ops.runtime.display import Display
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from tools.compatibility.people import GRID

_KEYS, _MEDIA, _STATE = "keys.json", "media.tar", "state.json"
# Sealed persons take two thirds of the room; those of the grid that votes are enough.
_DELETE_MOST_PERSONS = (
    "DELETE FROM residence WHERE NOT starts_with(household, %(grid)s)",
    "DELETE FROM ownership WHERE person_id NOT IN (SELECT person_id FROM residence)",
    "DELETE FROM login_code WHERE person_id NOT IN (SELECT person_id FROM residence)",
    "DELETE FROM person_correction WHERE person_id NOT IN (SELECT person_id FROM residence)",
    "DELETE FROM person WHERE person_id NOT IN (SELECT person_id FROM residence)",
)
# pg_dump writes it, and older servers do not know the setting.
_SETTING_SINCE_17 = b"SET transaction_timeout = 0;\n"
_TRANSACTION = "SELECT pg_current_xact_id()::text"
# SQL brings no transaction ids along, and figures follow the timeline by them.
_ADVANCE_TRANSACTION_ID = "DO $$ BEGIN WHILE pg_current_xact_id() <= '{}'::xid8 LOOP COMMIT; END LOOP; END $$"


class _State(msgspec.Struct, frozen=True):
    """The cell clock's time and the last transaction id when the snapshot was taken."""

    mode: str
    at: datetime
    transaction: int


def save_snapshot(cell: Cell, path: Path) -> None:
    """Save a snapshot of a running demo cell. Most person records are deleted from the cell first."""
    registry = Servers(cell).databases.url("registry")
    with psycopg.connect(registry) as connection:
        for statement in _DELETE_MOST_PERSONS:
            connection.execute(statement.encode(), {"grid": GRID})
    with tempfile.TemporaryDirectory() as made:
        folder = Path(made)
        for service in DATABASES:
            options = ("--no-owner", "--no-privileges", f"--file={_get_dump_path(folder, service)}")
            _run_postgres_tool(cell, "pg_dump", service, *options)
        with tarfile.open(folder / _MEDIA, "w", dereference=True) as tar:
            tar.add(cell.media, "")
        keys.write(keys.collect_from_cell(cell), folder / _KEYS)
        vote_keys.update_copy(cell, folder / _KEYS, needed=())
        with psycopg.connect(registry) as connection:
            ((transaction,),) = connection.execute(_TRANSACTION).fetchall()
        state = _State(cell.mode, clock.open_clock(cell).read().now, int(transaction))
        (folder / _STATE).write_bytes(msgspec.json.encode(state))
        with tarfile.open(path, "w:xz", preset=9) as tar:
            tar.add(folder, "")


def restore_snapshot(path: Path, cell: Cell) -> None:
    """Restore a snapshot into an empty cell, and prepare its databases for a broker that has no messages.

    The cell's own PostgreSQL runs only meanwhile; the cell is left stopped.
    """
    with _unpack(path, cell) as (folder, state):
        postgres = PostgresServer(cell)
        running = RunningProgram(postgres.prepare(), cell.logs / "postgres.log")
        try:
            postgres.wait(running.check)
            _load_databases(cell, folder, state)
            resume_databases(cell, Servers(cell), Display(quiet=True), mode=state.mode)
        finally:
            running.stop()


def load_snapshot(path: Path, cell: Cell) -> None:
    """Load a snapshot into an empty cell whose database server runs elsewhere, without migrating it."""
    with _unpack(path, cell) as (folder, state):
        _load_databases(cell, folder, state)


@contextmanager
def _unpack(path: Path, cell: Cell) -> Iterator[tuple[Path, _State]]:
    """Give a cell the snapshot's keys, media and mode; yield the folder of the dumps."""
    with tempfile.TemporaryDirectory() as made:
        folder = Path(made)
        with tarfile.open(path) as tar:
            tar.extractall(folder, filter="data")
        keys.install(keys.read(folder / _KEYS), cell)
        vote_keys.install(cell, folder / _KEYS)
        archive.unpack(folder / _MEDIA, cell.media, user=None)
        state = msgspec.json.decode((folder / _STATE).read_bytes(), type=_State)
        cell.save_mode(state.mode)
        yield folder, state


def _load_databases(cell: Cell, folder: Path, state: _State) -> None:
    """Create the databases from the dumps in `folder`, and continue where the snapshot was taken.

    The server's transaction id is advanced past the snapshot's, and the cell's clock is set to its time.
    """
    databases = Servers(cell).databases
    databases.create()
    for service in DATABASES:
        dump = _get_dump_path(folder, service)
        dump.write_bytes(dump.read_bytes().replace(_SETTING_SINCE_17, b"", 1))
        options = ("--quiet", "--no-psqlrc", "--output=/dev/null", "--set=ON_ERROR_STOP=1")
        _run_postgres_tool(cell, "psql", service, *options, f"--file={dump}")
    with psycopg.connect(databases.url("registry"), autocommit=True) as connection:
        connection.execute(_ADVANCE_TRANSACTION_ID.format(state.transaction).encode())
    ahead = state.at - datetime.now(UTC)
    for service in SERVICES:
        with psycopg.connect(databases.url(service)) as connection:
            connection.execute("UPDATE cell_clock SET ahead = %s", [ahead])


def _get_dump_path(folder: Path, service: str) -> Path:
    return folder / f"{service}.sql"


def _run_postgres_tool(cell: Cell, program: str, service: str, *options: str) -> None:
    """Run one of PostgreSQL's programs on a database."""
    url = Servers(cell).databases.url(service)
    subprocess.run([PostgresServer(cell).tool(program), *options, url], check=True)
