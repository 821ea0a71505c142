"""The process `offsite` of a cell, which runs `./qiaotou offsite backup` every 15 minutes."""

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from gateway import backup_records
from ops.cell import REPOSITORY, Cell
from ops.program import CELL_VARIABLE, Program

NAME = "offsite"
EVERY = timedelta(minutes=15)
# Between the end of an attempt and the next, so that slow or failing backups leave the machine some rest.
_REST_S = 240
# A backup that hangs must not stop all later ones. The next one uses what it has sent.
_MAX_RUN_S = 6 * 3600
_PAUSE_S = 5


def get_target_file(cell: Cell) -> Path:
    """Return the file that says where backups go; it exists once they are set up."""
    return cell.folder / "offsite.json"


def get_record_file(cell: Cell) -> Path:
    """Return the file with the time of the last off-site backup."""
    return cell.backup_record.with_name(backup_records.OFFSITE)


def is_older(path: Path, age: timedelta, *, now: datetime) -> bool:
    """Return whether the time in a file is older than `age`, missing, or in the future."""
    at = backup_records.read(path)
    return at is None or not at <= now < at + age


def build_program(cell: Cell) -> Program:
    """Return the off-site backup program. Every cell has it, but it starts only once backups are set up."""
    return Program(
        name=NAME,
        command=(sys.executable, "-W", "ignore", "-m", "ops.runtime.offsite_schedule"),
        environment={CELL_VARIABLE: str(cell.folder), "PYTHONUNBUFFERED": "1"},
        directory=REPOSITORY,
    )


def run(cell: Cell) -> None:
    """Back up whenever it is due, until the process is stopped."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with suppress(KeyboardInterrupt):
        while True:
            if is_older(get_record_file(cell), EVERY, now=datetime.now(UTC)):
                _back_up(cell)
                time.sleep(_REST_S)
            time.sleep(_PAUSE_S)


def _back_up(cell: Cell) -> None:
    """Run one backup in a subprocess, and stop it if it takes too long."""
    # A full disk must not end the schedule.
    with suppress(OSError):
        sys.stdout.write(f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S} UTC\n")
    command = [sys.executable, "-W", "ignore", "-m", "ops", NAME, "backup", "--cell", str(cell.folder)]
    with subprocess.Popen(command) as backup, suppress(subprocess.TimeoutExpired):
        try:
            backup.wait(_MAX_RUN_S)
        finally:
            backup.terminate()
            backup.wait()


if __name__ == "__main__":
    run(Cell(Path(os.environ[CELL_VARIABLE])))
