"""Restores a backup into a scratch cell, and reads its cases, names, files and ballots.

Only PostgreSQL runs there, without the live cell's settings. With no service, relay or broker, nothing can
reach a resident or a department.
"""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

import psycopg

from chassis.crypto.sealing import ColumnRef, UnsealableError, Vault
from gateway.backup_records import CHECKED
from ops.backup import local, target
from ops.backup.download import Download, download_backup
from ops.backup.snapshots import Snapshot
from ops.backup.staging import find_server
from ops.cell import Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.program import RunningProgram, get_base_environment
from ops.recovery import keys, manifest, media, vote_keys
from ops.recovery.restore import Restore, list_upload_files
from ops.runtime.display import Display
from ops.runtime.processes import build_person_key_variables
from ops.runtime.startup import delete_data
from ops.servers.postgres import PostgresServer
from ops.servers.preflight import POSTGRESQL_VARIABLE
from ops.servers.servers import Servers

# A restore connects to no broker. Naming one that cannot exist keeps it from installing RabbitMQ.
_NO_BROKER = "amqp://none:none@broker.invalid/"
_AGAIN = "Run ./qiaotou backup, and check again."


class Checked(NamedTuple):
    """The contents of a restored backup. `gone` counts missing files that the live cell lacks too."""

    snapshot: Snapshot
    cases: int
    names: int
    files: int
    gone: int
    ballots: int


def check(cell: Cell, display: Display, *, scratch: Path) -> Checked:
    """Check the latest backup in a cell below `scratch`, and record the success. Raises: OperatorError."""
    with target.connect(target.load(cell)) as connection:
        # A new machine would have only the password in the key place.
        connection.discover()
        with display.stage("Checking the repository"), cell.locked("backup"):
            connection.open_repository().check()
        with download_backup(cell, connection, display, when=None, scratch=scratch) as backup:
            _check_keys(backup)
            if local.find_cell(connection) is None:
                # An off-site backup must have its own media. The empty folder stops the use of the live ones.
                (backup.folder / manifest.MEDIA_FOLDER).mkdir(exist_ok=True)
            with (
                display.stage("Restoring into a scratch cell"),
                _open_scratch_cell(cell, scratch / f"scratch-{cell.digest}") as copy,
            ):
                Restore(copy, Display(quiet=True), is_scratch=True).run(backup.folder, backup.keys_file)
                checked = _inspect(copy, cell, backup)
    replace_private(cell.backup_record.with_name(CHECKED), datetime.now(UTC).isoformat())
    return checked


def _check_keys(backup: Download) -> None:
    """Check that the key place has the backup's period key, and the keys of its secret votes."""
    found = manifest.read(backup.folder)
    if keys.read(backup.keys_file).has_outlived(found):
        raise OperatorError(f"The latest backup is so old that the key to its names is destroyed. {_AGAIN}")
    if vote_keys.would_void_votes(found, backup.keys_file):
        raise OperatorError(f"The key place lacks the key of a running secret vote. {_AGAIN}")


@contextmanager
def _open_scratch_cell(live: Cell, folder: Path) -> Iterator[Cell]:
    """Yield an empty cell, and hide the live cell's settings and servers from this process meanwhile."""
    own = dict(os.environ)
    bare = get_base_environment() | {
        "AMQP_URI": _NO_BROKER,
        POSTGRESQL_VARIABLE: str(find_server(live).tool("postgres").parent),
    }
    os.environ.clear()
    os.environ.update(bare)
    try:
        _delete(folder)
        yield Cell(folder)
    finally:
        _delete(folder)
        os.environ.clear()
        os.environ.update(own)


def _delete(folder: Path) -> None:
    if folder.exists():
        delete_data(Cell(folder))
        shutil.rmtree(folder)


def _inspect(copy: Cell, live: Cell, backup: Download) -> Checked:
    """Count a restored copy's contents. Raises: OperatorError if it lacks live files."""
    postgres = PostgresServer(copy)
    servers = Servers(copy)
    running = RunningProgram(postgres.prepare(), copy.logs / "postgres.log")
    try:
        postgres.wait(running.check)
        with psycopg.connect(servers.databases.url("intake")) as connection:
            ((cases,),) = connection.execute("SELECT count(*) FROM cases").fetchall()
        # The restore has deleted the ballots of any vote that it could not decrypt, so these are readable.
        with psycopg.connect(servers.databases.url("governance")) as connection:
            ((ballots,),) = connection.execute("SELECT count(*) FROM ballot_box").fetchall()
        names = _decrypt_names(copy, servers)
        files = {path for upload in list_upload_files(servers) for path in upload}
    finally:
        running.stop()
    # If the backup has no media, check the live cell's in place: hard links do not work across volumes.
    folder = copy.media if media.is_in(backup.folder) else live.media
    missing = [path for path in files if not (folder / path).is_file()]
    if left_out := sum((live.media / path).exists() for path in missing):
        raise OperatorError(f"The backup lacks {left_out} uploaded files that the cell has. {_AGAIN}")
    return Checked(backup.snapshot, cases, names, len(files) - len(missing), len(missing), ballots)


def _decrypt_names(cell: Cell, servers: Servers) -> int:
    """Decrypt every person's name, and return how many there are. Raises: OperatorError."""
    held = build_person_key_variables(cell)
    vault = Vault.parse(held["QIAOTOU_SEALING_KEYS"], held["QIAOTOU_INDEX_KEY"], held["QIAOTOU_PERIOD_KEYS"])
    with psycopg.connect(servers.databases.url("registry")) as connection:
        people = connection.execute("SELECT person_id, name FROM person").fetchall()
    try:
        for person_id, name in people:
            vault.open(bytes(name), ColumnRef("person", person_id, "name"))
    except UnsealableError as error:
        raise OperatorError(f"The keys do not open the names in the backup. {_AGAIN}") from error
    return len(people)
