"""`./qiaotou restore`: restores a backup into an empty cell."""

import os
import subprocess
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

import psycopg

from chassis.data.migrate import list_revisions
from ops import cell_file, settings
from ops.cell import DATABASES, Cell
from ops.cell_secrets import LostSecretsError
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.program import RunningProgram, end_processes, get_base_environment, run_module
from ops.recovery import access, archive, ballot_file, keys, manifest, media, nameless, vote_keys, votes
from ops.recovery.ballot_file import SecretBallot
from ops.recovery.keys import Keys
from ops.recovery.manifest import Manifest
from ops.recovery.rollback import RollbackResult, roll_forward
from ops.runtime import clear_ballots, period_keys
from ops.runtime.display import Display
from ops.runtime.processes import build_environment
from ops.runtime.startup import check_restore_complete, get_restore_marker, migrate
from ops.runtime.supervision import Supervisor
from ops.servers import debian
from ops.servers.databases import get_migrations_package
from ops.servers.postgres import PostgresServer
from ops.servers.postgres_programs import explain_installation
from ops.servers.servers import Servers, load_saved_servers, read_servers_from_environment, save_servers

# Recovery reads every file once to make it durable.
_START_S = 1800
_FILES = "SELECT original_path, shown_path, poster_path FROM uploads"


class RestoreResult(NamedTuple):
    """The result of a restore; `without_file` counts uploads whose file the backup does not contain."""

    manifest: Manifest
    rolled_back: RollbackResult
    without_file: int


class Restore:
    """Restores a backup into an empty cell. A scratch cell gets neither its settings nor its ports.

    A trial copy gets no vote's key, with which it could be counted early, and not the ports, to which the
    live cell's proxy and departments connect.
    """

    def __init__(self, cell: Cell, display: Display, *, is_scratch: bool = False) -> None:
        self._is_scratch = is_scratch
        self._cell = cell
        self._display = display

    def run(self, folder: Path, keys_file: Path, *, live_media: Path | None = None) -> RestoreResult:
        """Restore everything; the cell is stopped afterwards.

        A backup without media takes them from `live_media`, or else keeps those that the cell has.

        Raises: OperatorError, without any change if backup, keys, software and cell do not match.
        """
        check_cell_is_empty(self._cell, keeps_media=not media.is_in(folder))
        stage = self._display.stage
        with stage("Verifying backup"):
            found, held = check_backup(self._cell, folder, keys_file)
            ballots = () if self._cell.is_trial else ballot_file.read(keys_file, found)
        postgres = PostgresServer(self._cell)
        save_servers(self._cell)
        get_restore_marker(self._cell).touch()
        keys.install(held, self._cell)
        if not self._cell.is_trial:
            vote_keys.install(self._cell, keys_file)
        self._cell.update_file(name=found.cell, mode=found.mode)
        if self._is_scratch:
            self._cell.secrets.replace_settings({})
        else:
            if not self._cell.is_trial:
                self._cell.restore_ports(found.ports)
            self._restore_settings(folder, found)
        if manifest.ROSTER in found.files:
            archive.write(DepartmentList(self._cell).path, (folder / manifest.ROSTER).read_bytes())
        with stage("Restoring databases"):
            self._unpack_cluster(folder, found, postgres)
        with stage("Restoring media"):
            if found.format == manifest.PLAIN_FORMAT:
                archive.copy(folder / manifest.MEDIA_FOLDER, self._cell.media, user=None, link=True)
            else:
                archive.unpack(folder / manifest.MEDIA, self._cell.media, user=None)
        if "gateway" in self._cell.replace_taken_ports() and not self._cell.is_trial:
            self._display.warning(
                f"Another program uses port {found.ports['gateway']}, so the restored cell has port "
                f"{self._cell.ports['gateway']}. ./qiaotou up --port changes it."
            )
        source = None if media.is_in(folder) else live_media or self._cell.media
        restored = self._resume(found, ballots, postgres, source)
        os.sync()
        get_restore_marker(self._cell).unlink()
        return restored

    def _restore_settings(self, folder: Path, found: Manifest) -> None:
        content = (folder / cell_file.NAME).read_bytes() if cell_file.NAME in found.files else None
        if dropped := settings.restore(self._cell, content):
            self._display.warning(
                "The original cell may still be using its servers, so this one does not. If it replaces the "
                f"original, run before its start: ./qiaotou settings set {' '.join(dropped)}"
            )

    def _unpack_cluster(self, folder: Path, found: Manifest, postgres: PostgresServer) -> None:
        postgres.make_home()
        if found.format == manifest.PLAIN_FORMAT:
            archive.copy(folder / manifest.CLUSTER, postgres.data, user=postgres.user)
            (postgres.data / Path(manifest.CLUSTER_MANIFEST).name).unlink()
        else:
            archive.unpack(folder / manifest.BASE, postgres.data, user=postgres.user)
            archive.unpack(folder / manifest.WAL, postgres.data / "pg_wal", user=postgres.user)
        checked = subprocess.run(
            [
                postgres.tool("pg_verifybackup"),
                f"--manifest-path={(folder / manifest.CLUSTER_MANIFEST).resolve()}",
                str(postgres.data),
            ],
            capture_output=True,
            text=True,
            check=False,
            env=get_base_environment(),
        )
        if checked.returncode != 0:
            raise OperatorError(f"pg_verifybackup: {checked.stderr.strip()[-1500:]}")

    def _resume(
        self,
        found: Manifest,
        ballots: Sequence[SecretBallot],
        postgres: PostgresServer,
        live_media: Path | None,
    ) -> RestoreResult:
        """Start only the databases, and prepare them for an empty broker."""
        stage = self._display.stage
        running = RunningProgram(postgres.prepare(), self._cell.logs / "postgres.log")
        try:
            with stage("Recovering PostgreSQL"):
                postgres.wait(running.check, within_s=_START_S)
            servers = Servers(self._cell)
            rolled_back = resume_databases(
                self._cell,
                servers,
                self._display,
                mode=found.mode,
                known_until=found.began_at,
                ballots=ballots,
            )
            uploads = list_upload_files(servers)
            folder = self._cell.media
            if live_media is not None:
                media.match(folder, {path for each in uploads for path in each}, source=live_media)
            missing = sum(any(not (folder / path).is_file() for path in each) for each in uploads)
            return RestoreResult(found, rolled_back, missing)
        finally:
            running.stop()


def list_upload_files(servers: Servers) -> list[list[str]]:
    """Return the files of each upload, relative to the media folder."""
    with psycopg.connect(servers.databases.url("gateway")) as connection:
        return [[path for path in row if path] for row in connection.execute(_FILES)]


def resume_databases(
    cell: Cell,
    servers: Servers,
    display: Display,
    *,
    mode: str,
    known_until: datetime | None = None,
    ballots: Sequence[SecretBallot] = (),
) -> RollbackResult:
    """Prepare restored databases for an empty broker.

    `known_until`, if given, is the time up to which nothing was lost; departments and staff are notified of
    that time. `ballots` are the secret ballots that an earlier release stored beside the backup.

    Raises: OperatorError.
    """
    period_keys.allow_earlier_periods(cell)
    with display.stage("Migrating databases"):
        servers.databases.create()
        migrate(servers)
    with display.stage("Scheduling lost messages"):
        urls = {service: servers.databases.url(service) for service in DATABASES}
        rolled_back = roll_forward(urls, known_until=known_until)
        resend_orders(cell, servers, mode=mode, known_until=known_until)
    ballot_file.put_back(urls["governance"], ballots)
    clear_ballots.seal(cell, servers, mode=mode)
    votes.settle(cell, servers, display, mode=mode)
    nameless.remove_unreadable(cell, servers, display, mode=mode)
    access.withdraw_again(cell, servers, display, mode=mode, backup=known_until)
    return rolled_back


def resend_orders(cell: Cell, servers: Servers, *, mode: str, known_until: datetime | None) -> None:
    """Notify each department of the new epoch, and send its open orders again. Raises: OperatorError."""
    options = [] if known_until is None else ["--known-until", known_until.isoformat()]
    module = ("services.dispatch.restored", *options, *DepartmentList(cell).codes())
    run_module(module, build_environment(cell, servers, "dispatch", mode=mode), log=cell.logs / "restore.log")


def finish_external_restore(cell: Cell, display: Display) -> RollbackResult:
    """Finish a restore after the database was restored with external tools. Raises: OperatorError."""
    if Supervisor(cell).is_running():
        raise OperatorError("The cell is running. Stop it with ./qiaotou down.")
    if "DATABASE_URL" not in read_servers_from_environment():
        raise OperatorError(
            "DATABASE_URL is not set. The cell's own database is restored with ./qiaotou restore --replace."
        )
    save_servers(cell)
    servers = Servers(cell)
    get_restore_marker(cell).touch()
    if not servers.databases.exist():
        raise OperatorError(
            f"The server has no database {servers.databases.name('registry')}. Restore the databases first, "
            f"and put back {cell_file.NAME}, which has their name."
        )
    if servers.rabbitmq is not None:
        with display.stage("Emptying broker"):
            end_processes(cell.folder)
            servers.rabbitmq.empty()
    done = resume_databases(cell, servers, display, mode=cell.mode)
    get_restore_marker(cell).unlink()
    return done


def restore_secrets_only(cell: Cell, keys_file: Path) -> None:
    """Restore a cell's lost secrets, and change nothing else. Raises: OperatorError."""
    held = keys.read(keys_file)
    try:
        known = cell.secrets.read_all()
    except LostSecretsError:
        keys.restore_secrets(held, cell)
        return
    if known and held.periods is not None and period_keys.read_if_exists(cell) is None:
        period_keys.restore_from(cell, held.periods)
        return
    if known:
        raise OperatorError(f"{cell.folder} has its secrets. To restore its data, leave out --keys.")
    raise OperatorError(
        f"{cell.folder} is empty. To restore a backup, give --keys the folder that holds this file."
    )


def check_backup(cell: Cell, folder: Path, keys_file: Path) -> tuple[Manifest, Keys]:
    """Return the manifest and the keys of a backup if this cell can take it. Raises: OperatorError."""
    found = manifest.read(folder)
    held = keys.read(keys_file).for_backup(found)
    held.check(found)
    _refuse_a_newer_schema(found)
    if "DATABASE_URL" in read_servers_from_environment() | load_saved_servers(cell):
        raise OperatorError(
            "DATABASE_URL is set in this shell or was set at the cell's last start. Restore that "
            "database with its own tools, then the media and the secrets, then run ./qiaotou restore "
            "--after-database. See docs/operator/backup.md."
        )
    manifest.check_machine(found)
    manifest.check_files(folder, found)
    _provide_servers(cell, found.postgres)
    return found, held


def _provide_servers(cell: Cell, major: int) -> None:
    """Install the servers that a backup needs, where they are missing. Raises: OperatorError."""
    postgres = PostgresServer(cell, major=major)
    broker = "AMQP_URI" not in read_servers_from_environment()
    debian.install_missing(broker=broker, database=postgres.find_programs() is None)
    if postgres.find_programs() is None:
        raise OperatorError(
            f"The backup was made by PostgreSQL {major}, and cannot be read by PostgreSQL of another "
            f"version. {explain_installation(major)}"
        )


def check_cell_is_empty(cell: Cell, *, keeps_media: bool = False) -> None:
    """Check that no data would be lost. Raises: OperatorError."""
    check_restore_complete(cell)
    if Supervisor(cell).is_running():
        raise OperatorError(
            "The cell is running. Add --replace to replace its data, or name another folder with --cell."
        )
    if cell.has_data() or (any(cell.media.iterdir()) and not keeps_media) or cell.secrets.read_generated():
        raise OperatorError(
            f"{cell.folder} is not empty. Name another folder with --cell, or delete its data with --replace."
        )


def _refuse_a_newer_schema(found: Manifest) -> None:
    for database, revision in found.schema.items():
        if revision not in list_revisions(get_migrations_package(database)):
            raise OperatorError(
                f"The backup was made by a newer version ({found.version}), which this one cannot read: "
                f"{database} is at revision {revision}."
            )
