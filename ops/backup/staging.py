"""Writes what restic backs up into a folder: the cluster at one point in time, settings and a manifest."""

import platform
import shutil
from datetime import datetime
from pathlib import Path
from typing import Any
from uuid import UUID

import msgspec
import psycopg

from chassis.crypto.vote_keys import VoteKeys
from chassis.version import read_version
from ops import cell_file, settings
from ops.backup import cluster
from ops.cell import DATABASES, Cell
from ops.department_list import DepartmentList
from ops.errors import OperatorError
from ops.recovery import archive, keys, manifest
from ops.recovery.keys import Keys
from ops.recovery.manifest import Manifest
from ops.runtime.display import Display
from ops.servers import composed
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers

# What a backup leaves free on the cell's disk: a gigabyte more than the alert `DiskLow` asks for.
_SPARE_BYTES = 3 * 2**30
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


def find_server(cell: Cell) -> PostgresServer:
    """Return the database server of a cell that backs it up itself. Raises: OperatorError."""
    postgres = Servers(cell).postgres or composed.find_server(cell)
    if postgres is None:
        raise OperatorError(_NOT_OURS.format(media=cell.media, secrets=cell.shared / "secrets.json"))
    return postgres


class Backup:
    """One backup of a running cell."""

    def __init__(self, cell: Cell, display: Display) -> None:
        self._spent_keys: set[UUID] = set()
        self._cell = cell
        self._display = display
        self._servers = Servers(cell)
        self._postgres = find_server(cell)

    def stage(self, folder: Path, keys_file: Path, *, stays_on_disk: bool = False) -> Manifest:
        """Write a temporary backup into `folder` and the cell's keys into `keys_file`; return the manifest.

        The caller holds the lock `backup`. Pass `stays_on_disk` if the repository is on the cell's disk,
        which then needs room for two copies. Raises: OperatorError.
        """
        began_at = self._read_time()
        folder.mkdir()
        copies = 2 if stays_on_disk else 1
        needed = copies * sum(map(self._servers.databases.size, DATABASES)) + _SPARE_BYTES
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
        """Destroy the keys of the votes whose ballot boxes were already emptied when this backup began.

        Call this only once the backup is stored.
        """
        for each in self._spent_keys:
            VoteKeys(self._cell.vote_keys).destroy(each)

    def _copy_cluster(self, folder: Path) -> None:
        if self._query_value("governance", _IS_SEALING):
            # Query before copying, because a vote that is counted later may not be counted in the copy.
            emptied = {*self._query_value("governance", _EMPTIED)}.difference(self.list_sealed_votes())
            self._spent_keys = emptied.intersection(VoteKeys(self._cell.vote_keys).list_votes())
        elif self._query_value("governance", _HAS_CLEAR):
            raise OperatorError(
                "A secret vote is running, and its ballots are not sealed yet. Run ./qiaotou upgrade first."
            )
        with self._display.stage("Copying database cluster"):
            cluster.copy(self._postgres, folder / manifest.CLUSTER)

    def _write_rest(self, folder: Path, keys_file: Path, *, began_at: datetime) -> Manifest:
        stage = self._display.stage
        ended_at = self._read_time()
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
        files = sorted(
            path for path in (*folder.iterdir(), folder / manifest.CLUSTER_MANIFEST) if path.is_file()
        )
        return Manifest(
            format=manifest.PLAIN_FORMAT,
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
