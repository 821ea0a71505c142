"""A folder of backups that are named after their time, as `./qiaotou backup --into` keeps it."""

import re
import shutil
from datetime import datetime, timedelta
from pathlib import Path

from chassis.local_time import SHANGHAI
from ops.errors import OperatorError
from ops.recovery import manifest

KEEP_DAYS = 28
# Whatever their age, so that a wrong clock or a long pause does not leave the newest backup alone.
_ALWAYS_KEPT = 2
_NAME = re.compile(r"\d{4}-\d\d-\d\d_\d{6}")
# A backup that was being written or deleted when its process was killed.
_UNFINISHED = re.compile(rf"\.{_NAME.pattern}\.\w+")
_ABANDONED_AFTER = timedelta(days=1)


def name_next_folder(series: Path, *, now: datetime) -> Path:
    """Return the folder for a backup that begins now, named in the district's time."""
    return series / f"{now.astimezone(SHANGHAI):%Y-%m-%d_%H%M%S}"


def prune(series: Path, *, keep: timedelta, seal: str, now: datetime) -> list[Path]:
    """Delete this cell's backups that are older than `keep`; return their folders.

    The cell's backups are recognised by `seal`. Renamed backups and other cells' backups are kept.

    Raises: OperatorError.
    """
    old = [
        folder for began_at, folder in _list_backups(series, seal)[:-_ALWAYS_KEPT] if now - began_at > keep
    ]
    try:
        for folder in _list_abandoned(series, now=now):
            shutil.rmtree(folder)
        for folder in old:
            # Renamed first, so that what has the name of a backup is always complete.
            shutil.rmtree(folder.rename(folder.with_name(f".{folder.name}.old")))
    except OSError as error:
        raise OperatorError(f"The backup was made, but an old one cannot be deleted: {error}.") from error
    return old


def _list_backups(series: Path, seal: str) -> list[tuple[datetime, Path]]:
    """Return the time and folder of each backup that is sealed with `seal`, oldest first."""
    backups = []
    for folder in _list_folders(series, _NAME):
        try:
            found = manifest.read(folder)
        except OperatorError, OSError:
            continue
        if found.is_sealed_by(seal):
            backups.append((found.began_at, folder))
    return sorted(backups)


def _list_abandoned(series: Path, *, now: datetime) -> list[Path]:
    before = (now - _ABANDONED_AFTER).timestamp()
    return [folder for folder in _list_folders(series, _UNFINISHED) if folder.stat().st_mtime < before]


def _list_folders(series: Path, name: re.Pattern[str]) -> list[Path]:
    named = (each for each in series.iterdir() if name.fullmatch(each.name))
    return [each for each in named if each.is_dir() and not each.is_symlink()]
