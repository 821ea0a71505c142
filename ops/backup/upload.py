"""Makes a backup, sending the keys before the data, and thins out old backups."""

import fcntl
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from gateway.backup_records import OFFSITE
from ops.backup import local, snapshots, target
from ops.backup.restic import Repository, is_out_of_space
from ops.backup.staging import Backup
from ops.backup.target import BALLOTS, KEYS, POINTER, VOTE_KEYS, Connection
from ops.cell import Cell
from ops.errors import OperatorError
from ops.failures import describe
from ops.files import replace_private
from ops.recovery import manifest, media, vote_keys
from ops.runtime import backup_schedule
from ops.runtime.display import Display

# Held while a backup is read, which thinning would disturb.
READING = "backup-reading"
_THIN_EVERY = timedelta(hours=12)
_FULL = (
    "{error}\nThe repository seems to be full. Give it more room, or delete older backups: "
    "./qiaotou backup thin --keep-days 7. Backups then go on by themselves."
)


def back_up(cell: Cell, display: Display) -> None:
    """Add a backup of the running cell to its repository, and record the outcome. Raises: OperatorError."""
    cell.refuse_if_trial("makes no backups")
    backup = Backup(cell, display)
    failure = backup_schedule.get_failure_file(cell)
    try:
        _back_up(cell, backup, display)
    except Exception as error:
        with suppress(OSError):
            replace_private(failure, describe(error))
        raise
    failure.unlink(missing_ok=True)


def _back_up(cell: Cell, backup: Backup, display: Display) -> None:
    with _connect_as_writer(cell) as (connection, repository, work):
        folder, used = work / "snapshot", connection.target
        is_local = used.repository == target.build_local(cell).repository
        stays_on_disk = target.is_on_own_disk(cell, used.repository)
        # First, so that a key which the cell has destroyed leaves the key place even while backups fail.
        _send_vote_keys(cell, backup, connection, work)
        made = backup.stage(folder, work / KEYS, stays_on_disk=stays_on_disk)
        # Also if the repository is away: the keys record erasures, and drop destroyed period keys.
        connection.key_place.put(work / KEYS)
        _send_vote_keys(cell, backup, connection, work)
        paths = [each.name for each in folder.iterdir()]
        # A second copy of the media on their own disk would fill it, and be lost with them.
        if not (is_local and stays_on_disk):
            paths += _add_media(cell, folder)
        with display.stage("Sending what is new"):
            unreadable = _send(cell, repository, folder, paths, at=made.began_at)
        backup.destroy_spent_keys()
        _send_vote_keys(cell, backup, connection, work)
        connection.key_place.delete(BALLOTS)
        if backup_schedule.is_older(_get_thinning_marker(cell), _THIN_EVERY, now=datetime.now(UTC)):
            with display.stage("Thinning out old backups"):
                _thin_after_backup(cell, repository)
        if unreadable:
            raise OperatorError(
                f"The backup lacks {len(unreadable)} files. Make them readable. The first: {unreadable[0]}"
            )
        replace_private(cell.backup_record, made.began_at.isoformat())
        if stays_on_disk or target.is_on_own_disk(cell, used.keys):
            cell.backup_record.with_name(OFFSITE).unlink(missing_ok=True)
        else:
            replace_private(cell.backup_record.with_name(OFFSITE), made.began_at.isoformat())
        if not is_local:
            local.retire(cell)
        if local.has_expired(cell.media / media.SET_ASIDE):
            shutil.rmtree(cell.media / media.SET_ASIDE)


def thin(cell: Cell, *, keep_days: int) -> int:
    """Delete old backups, also from a full repository; return how many. Raises: OperatorError."""
    with _connect_as_writer(cell) as (_, repository, _):
        number = _thin(cell, repository, keep_days=keep_days, is_full=True)
    if number is None:
        raise OperatorError("A backup is being checked or restored. Try again when that has ended.")
    return number


@contextmanager
def _connect_as_writer(cell: Cell) -> Iterator[tuple[Connection, Repository, Path]]:
    """Yield the repository, the key place and a folder with the fetched keys, if this cell may write."""
    with (
        cell.locked("backup"),
        target.connect(target.load_as_writer(cell)) as connection,
        target.open_work_folder(cell.run / "offsite") as work,
    ):
        if connection.target == target.build_local(cell):
            local.prepare(cell, connection)
        connection.fetch(work, KEYS, VOTE_KEYS, POINTER)
        if connection.read_pointer(work).writer != connection.target.writer:
            raise OperatorError(
                "Another copy of this cell has taken over its backups. If this one is the live cell, repeat "
                "./qiaotou backup setup with --take-over; otherwise run ./qiaotou backup stop."
            )
        yield connection, connection.open_repository(cache=cell.run / "restic-cache"), work


def _send_vote_keys(cell: Cell, backup: Backup, connection: Connection, work: Path) -> None:
    """Make the key place hold exactly the cell's current keys of secret votes."""
    if not vote_keys.update_copy(cell, work / KEYS, needed=backup.list_sealed_votes()):
        return
    if (work / VOTE_KEYS).exists():
        connection.key_place.put(work / VOTE_KEYS)
    else:
        connection.key_place.delete(VOTE_KEYS)


def _add_media(cell: Cell, folder: Path) -> list[str]:
    """Link the cell's media into a staged folder, and return their paths relative to that folder."""
    # restic follows links in the parents of its paths, so it reads the media in place.
    (folder / manifest.MEDIA_FOLDER).symlink_to(cell.media)
    names = {each.name for each in cell.media.iterdir()}.difference(media.list_working_files(cell.media))
    return [f"{manifest.MEDIA_FOLDER}/{name}" for name in sorted(names)]


def _send(cell: Cell, repository: Repository, folder: Path, paths: list[str], *, at: datetime) -> list[str]:
    """Back up paths of a staged folder; if the repository is full, make room and try once more."""
    try:
        repository.reserve_room()
        return repository.add(folder, paths, at=at)
    except OperatorError as error:
        if not is_out_of_space(error):
            raise
    try:
        _thin(cell, repository, is_full=True)
        repository.reserve_room()
        return repository.add(folder, paths, at=at)
    except OperatorError as error:
        raise OperatorError(_FULL.format(error=error)) from error


def _thin_after_backup(cell: Cell, repository: Repository) -> None:
    """Delete expired backups, using the reserve if the repository is full."""
    try:
        _thin(cell, repository)
    except OperatorError as error:
        if not is_out_of_space(error):
            raise OperatorError(f"The backup was made, but old ones cannot be deleted. {error}") from error
        _thin(cell, repository, is_full=True)


def _thin(
    cell: Cell, repository: Repository, *, keep_days: int = snapshots.KEEP_DAYS, is_full: bool = False
) -> int | None:
    """Delete expired backups; return how many, or None if a backup is being read."""
    with (cell.run / f"{READING}.lock").open("w") as lock, suppress(BlockingIOError):
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        now = datetime.now(UTC)
        old = snapshots.select_expired(repository.list_snapshots(), now=now, keep_days=keep_days)
        repository.remove(old, is_full=is_full)
        replace_private(_get_thinning_marker(cell), now.isoformat())
        return len(old)
    return None


def _get_thinning_marker(cell: Cell) -> Path:
    """Return the file that records when old backups were last deleted."""
    return cell.run / "offsite-thinned"
