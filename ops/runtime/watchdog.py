"""The process `watchdog` of a cell, which kills a process that hangs, so that supervisor starts a new one."""

import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

import psutil

from ops.cell import PROCESSES, REPOSITORY, Cell
from ops.process_counts import get_kind
from ops.program import CELL_VARIABLE, Program
from ops.runtime.hangs import ROUND_S, WatchedProcess
from ops.runtime.supervision import Supervisor

NAME = "watchdog"
# More threads than a cell can have processes, so that no check waits behind one that hangs.
_THREADS = 64


def get_hangs_folder(cell: Cell) -> Path:
    """Return the folder that has, for each process that ever hung, a file with the time of its restart."""
    return cell.run / "hangs"


def build_program(cell: Cell) -> Program:
    """Return the watchdog's program."""
    return Program(
        name=NAME,
        command=(sys.executable, "-W", "ignore", "-m", "ops.runtime.watchdog"),
        environment={CELL_VARIABLE: str(cell.folder), "PYTHONUNBUFFERED": "1"},
        directory=REPOSITORY,
    )


class Watchdog:
    """Watches the application's processes. PostgreSQL and RabbitMQ are left alone: recovery can be long."""

    def __init__(self, cell: Cell) -> None:
        self._cell = cell
        self._supervisor = Supervisor(cell)
        self._pool = ThreadPoolExecutor(_THREADS)
        self._watched: dict[int, WatchedProcess] = {}

    def check(self) -> None:
        """Look at every running process once, and kill those that hang."""
        running = {
            each.pid: name
            for name, each in self._supervisor.processes().items()
            if each.statename == "RUNNING" and get_kind(name) in PROCESSES
        }
        self._watched = {pid: each for pid, each in self._watched.items() if pid in running}
        for pid, name in running.items():
            # The process has just ended, or its environment cannot be read yet.
            with suppress(psutil.Error, OSError, KeyError):
                if pid not in self._watched:
                    self._watched[pid] = WatchedProcess(pid, self._pool)
                elif reason := self._watched[pid].describe_hang():
                    self._watched.pop(pid).kill(record=get_hangs_folder(self._cell) / name)
                    sys.stdout.write(f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S} UTC Killed {name}: {reason}.\n")


def run(cell: Cell) -> None:
    """Watch a cell's processes until this one is stopped."""
    watchdog = Watchdog(cell)
    while True:
        watchdog.check()
        time.sleep(ROUND_S)


if __name__ == "__main__":
    run(Cell(Path(os.environ[CELL_VARIABLE])))
