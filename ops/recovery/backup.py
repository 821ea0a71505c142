"""`./qiaotou backup`: copies the database cluster at one point in time, then the media and the keys."""

import platform
import shutil
import tempfile
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Any
from uuid import UUID

import msgspec
import psycopg

from chassis.crypto.vote_keys import VoteKeys
from chassis.version import read_version
from gateway.media.storage import INCOMING, METRICS_PREFIX
from ops import cell_file, settings
from ops.cell import DATABASES, Cell
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.owner import give_to_folder_owner
from ops.recovery import archive, ballot_file, cluster, keys, manifest, vote_keys
from ops.recovery.keys import Keys
from ops.recovery.manifest import Manifest
from ops.runtime.display import Display
from ops.servers import composed
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers

_SPARE_BYTES = 10**9
_EPOCH = "SELECT coalesce(max(epoch), 1) FROM source_epoch"
_REVISION = "SELECT version_num FROM alembic_version"
_SEALED = "SELECT array(SELECT DISTINCT vote_id FROM ballot_box ORDER BY 1)"
_EMPTIED = "SELECT array(SELECT id FROM vote WHERE box_emptied_at IS NOT NULL)"
# Between `git pull` and `upgrade`, this code backs up the tables of 0.5.0, whose ballots are in the clear.
_IS_SEALING = "SELECT to_regclass('clear_ballot') IS NOT NULL"
_HAS_CLEAR = (
    "SELECT EXISTS (SELECT FROM vote WHERE mode = 'secret' AND (state IN ('open', 'extended') OR NOT swept "
    "OR (state = 'noticed' AND opens_at < cell_now() + interval '6 hours')))"
)
_NOT_OURS = (
    "This cell's PostgreSQL is the one that DATABASE_URL names, and its own tools back it up: the whole "
    "cluster at one point in time, after it the folder {media}, and apart from both {secrets}. "
    "docs/operator/backup.md says how to come back from there."
)


class Backup:
    """Makes backups of one running cell; `plain` ones have files instead of archives, and no media."""

    def __init__(self, cell: Cell, display: Display, *, plain: bool = False) -> None:
        self._plain = plain
        self._spent_keys: set[UUID] = set()
        self._cell = cell
        self._display = display
        self._servers = Servers(cell)
        postgres = self._servers.postgres or composed.find_server(cell)
        if postgres is None:
            raise OperatorError(_NOT_OURS.format(media=cell.media, secrets=cell.shared / "secrets.json"))
        self._postgres: PostgresServer = postgres

    def make(self, out: Path, keys_file: Path, *, is_regular: bool = False) -> Manifest:
        """Write a backup atomically and return its manifest.

        The folder of `keys_file` is the key place of a series that `is_regular`, and gets the keys of running
        secret votes. A single backup exports none, since no later one might destroy them there.

        Raises: OperatorError.
        """
        out, keys_file = out.resolve(), keys_file.resolve()
        if out.exists():
            raise OperatorError(f"{out} exists already. Name a new folder.")
        if keys_file.is_relative_to(out):
            raise OperatorError(
                "The keys must not be stored with the data: name a file outside of the backup."
            )
        keys.check_destination(keys.collect_from_cell(self._cell), keys_file)
        out.parent.mkdir(parents=True, exist_ok=True)
        with self._cell.locked("backup"):
            began_at = self._read_time()
            folder = Path(tempfile.mkdtemp(prefix=f".{out.name}.", dir=out.parent))
            try:
                self._copy_cluster(folder)
                made = self._write_rest(folder, keys_file, began_at=began_at)
                _rename_completed(folder, out)
            except BaseException:
                shutil.rmtree(folder, ignore_errors=True)
                raise
            self.destroy_spent_keys()
            self._update_key_place(keys_file, made, is_regular=is_regular)
        # The backup is complete also where the cell's own disk is full.
        with suppress(OSError):
            self._cell.backup_record.write_text(made.began_at.isoformat(), encoding="ascii")
            give_to_folder_owner(self._cell.backup_record)
        return made

    def stage(self, folder: Path, keys_file: Path) -> Manifest:
        """Write a temporary backup on the cell's own disk, under the lock `backup`. Raises: OperatorError."""
        began_at = self._read_time()
        folder.mkdir()
        needed = sum(map(self._servers.databases.size, DATABASES)) + _SPARE_BYTES
        if shutil.disk_usage(folder).free < needed:
            raise OperatorError(
                f"A backup needs {needed / 1e9:.1f} GB free on the cell's disk: docs/runbook/disk-full.md."
            )
        self._copy_cluster(folder)
        return self._write_rest(folder, keys_file, began_at=began_at)

    def list_sealed_votes(self) -> tuple[UUID, ...]:
        """Return the votes that have sealed ballots now. Raises: OperatorError."""
        return tuple(self._query_value("governance", _SEALED))

    def destroy_spent_keys(self) -> None:
        """Destroy the keys of the votes whose count this backup holds; call it once the backup is safe."""
        for each in self._spent_keys:
            VoteKeys(self._cell.vote_keys).destroy(each)

    def _copy_cluster(self, folder: Path) -> None:
        if self._query_value("governance", _IS_SEALING):
            # Asked before the copy begins, which may not hold a later count.
            emptied = {*self._query_value("governance", _EMPTIED)}.difference(self.list_sealed_votes())
            self._spent_keys = emptied.intersection(VoteKeys(self._cell.vote_keys).list_votes())
        elif self._query_value("governance", _HAS_CLEAR):
            raise OperatorError(
                "A secret vote is running, and its ballots are not sealed yet. Run ./qiaotou upgrade first."
            )
        with self._display.stage("Copying database cluster"):
            cluster.copy(self._postgres, folder / manifest.CLUSTER, plain=self._plain)

    def _update_key_place(self, keys_file: Path, made: Manifest, *, is_regular: bool) -> None:
        path, old_ballots = vote_keys.get_path(keys_file), ballot_file.get_path(keys_file)
        try:
            # Asked first, since keys that do not change may lie on a medium that is read-only.
            if old_ballots.exists():
                old_ballots.unlink()
            if is_regular or path.exists():
                vote_keys.update_copy(self._cell, keys_file, needed=made.sealed_votes or ())
        except OSError as error:
            raise OperatorError(
                f"The backup is complete, but {path}, which is for the keys of running secret votes, cannot "
                f"be replaced: {error.strerror}. Make its folder writable and back up again."
            ) from error

    def _write_rest(self, folder: Path, keys_file: Path, *, began_at: datetime) -> Manifest:
        stage, ended_at = self._display.stage, self._read_time()
        # After the database, so that every upload it knows has its file.
        if not self._plain:
            with stage("Copying media"):
                pack_media(self._cell.media, folder / manifest.MEDIA)
        if DepartmentList(self._cell).path.exists():
            archive.write(folder / manifest.ROSTER, DepartmentList(self._cell).path.read_bytes())
        archive.write(folder / cell_file.NAME, settings.encode_for_backup(self._cell))
        held = keys.collect_from_cell(self._cell)
        with stage("Hashing and sealing"):
            made = self._build_manifest(folder, held, began_at, ended_at)
            archive.write(folder / manifest.NAME, made.encode())
        keys.write(held, keys_file, at=began_at)
        return made

    def _build_manifest(self, folder: Path, held: Keys, began_at: datetime, ended_at: datetime) -> Manifest:
        listed = [*folder.iterdir(), folder / manifest.CLUSTER_MANIFEST] if self._plain else folder.rglob("*")
        files = sorted(path for path in listed if path.is_file())
        return Manifest(
            format=manifest.PLAIN_FORMAT if self._plain else manifest.FORMAT,
            cell=self._cell.name,
            mode=self._cell.mode,
            began_at=began_at,
            ended_at=ended_at,
            version=read_version(),
            postgres=self._postgres.major(),
            machine=platform.machine(),
            epoch=int(self._query_value("registry", _EPOCH)),
            schema={each: str(self._query_value(each, _REVISION)) for each in DATABASES},
            sealing_version=held.sealing_version,
            ports=dict(self._cell.ports),
            period=msgspec.UNSET if held.periods is None else held.periods.needed,
            sealed_votes=self.list_sealed_votes() or msgspec.UNSET,
            files={str(path.relative_to(folder)): manifest.digest_file(path) for path in files},
        ).with_seal(held.secrets[keys.SEAL])

    def _read_time(self) -> datetime:
        """Return the database server's real time."""
        now: datetime = self._query_value("registry", "SELECT clock_timestamp()")
        return now

    def _query_value(self, service: str, query: str) -> Any:
        try:
            with psycopg.connect(self._servers.databases.url(service), connect_timeout=10) as connection:
                row = connection.execute(query.encode()).fetchone()
        except psycopg.OperationalError as error:
            raise OperatorError(
                "The database does not accept connections. ./qiaotou up starts the cell."
            ) from error
        return None if row is None else row[0]


def verify(folder: Path, *, keys_file: Path | None = None) -> Manifest:
    """Check every file of a backup and, with the keys, its seal. Raises: OperatorError."""
    found = manifest.read(folder)
    if keys_file is not None:
        keys.read(keys_file).for_backup(found).check(found)
    manifest.check_files(folder, found)
    return found


def pack_media(media: Path, target: Path) -> None:
    """Write the media folder into an archive, without the gateway's working files."""
    archive.pack(media, target, without=list_working_files(media))


def list_working_files(media: Path) -> list[str]:
    """Return the names in the media folder that no backup needs."""
    return [INCOMING, "lost+found", *(each.name for each in media.glob(f"{METRICS_PREFIX}*"))]


def _rename_completed(folder: Path, out: Path) -> None:
    """Give a complete backup its final name."""
    archive.sync_folders(folder)
    folder.rename(out)
    archive.sync_folder(out.parent)
