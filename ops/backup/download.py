"""Fetches a backup with its keys. Nothing here writes to either place."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from ops.backup import snapshots, target
from ops.backup.snapshots import Snapshot
from ops.backup.target import BALLOTS, KEYS, VOTE_KEYS, Connection
from ops.backup.upload import READING
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.display import Display

# For the copy of the databases, and for a cell that runs on the same disk.
_SPARE_SHARE, _SPARE_BYTES = 0.1, 2 * 10**9


class Download(NamedTuple):
    """A backup on this machine, as `./qiaotou restore` takes it."""

    snapshot: Snapshot
    folder: Path
    keys_file: Path


@contextmanager
def download_backup(
    cell: Cell,
    connection: Connection,
    display: Display,
    *,
    when: str | None,
    scratch: Path,
    is_trial: bool = False,
) -> Iterator[Download]:
    """Yield the latest backup or that of `when`, in a folder below `scratch`. Raises: OperatorError."""
    repository = connection.open_repository()
    with cell.locked(READING), target.open_work_folder(scratch / f"download-{cell.digest}") as work:
        # No backup may destroy a vote's key between these two steps.
        with cell.locked("backup"):
            connection.fetch(work, KEYS, *(() if is_trial else (VOTE_KEYS, BALLOTS)))
            known = repository.list_snapshots()
        if not known:
            raise OperatorError(f"{repository.place} has no backup yet. ./qiaotou backup makes one.")
        snapshot = known[-1] if when is None else snapshots.find_snapshot(known, when, now=datetime.now(UTC))
        _check_room(scratch, repository.measure_bytes(snapshot))
        with display.stage(f"Fetching {snapshot}"):
            repository.download(snapshot, work / "backup")
        yield Download(snapshot, work / "backup", work / KEYS)


def _check_room(folder: Path, size_bytes: int) -> None:
    needed = size_bytes * (1 + _SPARE_SHARE) + _SPARE_BYTES
    free = shutil.disk_usage(folder).free
    if free < needed:
        raise OperatorError(
            f"The backup needs {needed / 1e9:.1f} GB, and {folder} has {free / 1e9:.1f} GB free. Name a "
            "folder on a larger disk with --scratch."
        )
