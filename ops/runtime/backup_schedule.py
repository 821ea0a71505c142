"""The process `backup` of a cell, which runs `./qiaotou backup` every 15 minutes."""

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
from ops.runtime.mode import PRODUCTION
from ops.servers.servers import Servers

NAME = "backup"
EVERY = timedelta(minutes=15)
# Between the end of an attempt and the next, so that slow or failing backups leave the machine some rest.
_REST_S = 240
# A backup that hangs must not stop all later ones. The next one uses what it has sent.
_MAX_RUN_S = 6 * 3600
_PAUSE_S = 5


def get_target_file(cell: Cell) -> Path:
    """Return the file that says where backups go. Without it they stay in the cell's folder."""
    return cell.folder / "offsite.json"


def is_wanted(cell: Cell) -> bool:
    """Return whether the cell backs itself up: in production, or as a demo that has been told where.

    A trial copy never does, nor does a cell that does not run its own PostgreSQL.
    """
    needs_backups = cell.known_mode == PRODUCTION or get_target_file(cell).exists()
    return needs_backups and not cell.is_trial and Servers(cell).postgres is not None


def get_failure_file(cell: Cell) -> Path:
    """Return the file that says why the latest backup has failed."""
    return cell.backup_record.with_name("backup-failed")


def is_older(path: Path, age: timedelta, *, now: datetime) -> bool:
    """Return whether the time in a file is older than `age`, missing, or in the future."""
    at = backup_records.read(path)
    return at is None or not at <= now < at + age


def build_program(cell: Cell) -> Program:
    """Return the program that makes backups. Every cell has it, but starts it only if it `is_wanted`."""
    return Program(
        name=NAME,
        command=(sys.executable, "-W", "ignore", "-m", "ops.runtime.backup_schedule"),
        environment={CELL_VARIABLE: str(cell.folder), "PYTHONUNBUFFERED": "1"},
        directory=REPOSITORY,
    )


def run(cell: Cell) -> None:
    """Back up whenever it is due, until the process is stopped."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with suppress(KeyboardInterrupt):
        while True:
            if is_older(cell.backup_record, EVERY, now=datetime.now(UTC)) or get_failure_file(cell).exists():
                _back_up(cell)
                time.sleep(_REST_S)
            time.sleep(_PAUSE_S)


def _back_up(cell: Cell) -> None:
    """Run one backup in a subprocess, and stop it if it takes too long."""
    # A full disk must not end the schedule.
    with suppress(OSError):
        sys.stdout.write(f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S} UTC\n")
    command = [sys.executable, "-W", "ignore", "-m", "ops", "backup", "--cell", str(cell.folder)]
    with subprocess.Popen(command, cwd=REPOSITORY) as backup, suppress(subprocess.TimeoutExpired):
        try:
            backup.wait(_MAX_RUN_S)
        finally:
            backup.terminate()
            backup.wait()


if __name__ == "__main__":
    run(Cell(Path(os.environ[CELL_VARIABLE])))
