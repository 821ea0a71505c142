"""The container `backup`: makes a backup every night, and at its start if the last night has none."""

import shutil
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from chassis.local_time import SHANGHAI
from ops.cell import REPOSITORY, Cell
from ops.commands.common import interrupt_on_sigterm

FAILED = "backup-failed"
_HOUR = 2
_AGAIN_AFTER_S = 1800
_PAUSE_S = 10


def is_due(record: Path, now: datetime) -> bool:
    """Return whether no backup has begun since the most recent 02:00 in China."""
    night = (now.astimezone(SHANGHAI) - timedelta(hours=_HOUR)).replace(
        hour=_HOUR, minute=0, second=0, microsecond=0
    )
    try:
        return datetime.fromisoformat(record.read_text(encoding="ascii")) < night
    except FileNotFoundError, ValueError:
        return True


def run(cell: Cell, options: Sequence[str], *, shared: Path) -> None:
    """Call `qiaotou backup` with these options whenever it is due, until the container is stopped.

    The time of the last backup is written to the folder `shared`, for the gateway. A marker file exists there
    while the last attempt has failed.
    """
    interrupt_on_sigterm()
    not_before = 0.0
    with suppress(KeyboardInterrupt):
        while True:
            if not is_due(cell.backup_record, datetime.now(UTC)):
                (shared / FAILED).unlink(missing_ok=True)
            elif time.monotonic() >= not_before:
                not_before = time.monotonic() + _AGAIN_AFTER_S
                if not _back_up(options):
                    (shared / FAILED).touch()
            if cell.backup_record.exists():
                Path(shutil.copy(cell.backup_record, shared / ".record")).replace(
                    shared / cell.backup_record.name
                )
            time.sleep(_PAUSE_S)


def _back_up(options: Sequence[str]) -> bool:
    """Make a backup, and return whether it succeeded. An interrupted backup removes its own folder."""
    command = [sys.executable, "-W", "ignore", "-m", "ops", "backup", *options]
    with subprocess.Popen(command, cwd=REPOSITORY) as backup:
        try:
            return backup.wait() == 0
        except KeyboardInterrupt:
            backup.terminate()
            backup.wait()
            raise
