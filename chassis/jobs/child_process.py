"""Runs CPU-heavy work in a short-lived child process of low priority, with a pause between two runs.

Unlike a job, the work is not requested by anybody and has no row: it is due when its result is out of date.
"""

import os
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import structlog

from chassis.data.engine import Database

log = structlog.get_logger()

_COMMAND = (sys.executable, "-W", "ignore", "-m")
_PACKAGES = Path(__file__).parents[2]
_ONE_THREAD = {"OPENBLAS_NUM_THREADS": "1", "OMP_NUM_THREADS": "1"}
_NICENESS = 10
MAX_RUN_S = 3600.0
TIMEOUT_S = 120.0
# Each program takes at most a fortieth of one core.
_REST_PER_CPU_S = 40
_REST_AFTER_FAILURE_S = 300.0


class ChildProcess:
    """Runs the module `program` whenever `is_due` says so, one process at a time. Let a timer call `tick`."""

    def __init__(self, program: str, is_due: Callable[[Database], bool]) -> None:
        self._program = program
        self._is_due = is_due
        self._process: subprocess.Popen[bytes] | None = None
        self._rests_until = self._began_at = 0.0

    @property
    def is_running(self) -> bool:
        """Whether the process was running at the last tick."""
        return self._process is not None

    def tick(self, database: Database) -> None:
        """Check on the running process, or start one if the work is due. Never waits."""
        if self._process is not None:
            self._collect(self._process)
        elif time.monotonic() >= self._rests_until and self._is_due(database):
            self._start(database)

    def _start(self, database: Database) -> None:
        """Start the program at low priority, and pass the database URL on its standard input."""
        self._began_at = time.monotonic()
        self._process = subprocess.Popen(  # noqa: S603 - a fixed command
            (*_COMMAND, self._program),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            cwd=_PACKAGES,
            env=os.environ | _ONE_THREAD,
        )
        os.setpriority(os.PRIO_PROCESS, self._process.pid, _NICENESS + os.nice(0))
        assert self._process.stdin is not None, "it is a pipe"
        self._process.stdin.write(f"{database.engine.url.render_as_string(hide_password=False)}\n".encode())
        self._process.stdin.flush()

    def _collect(self, process: subprocess.Popen[bytes]) -> None:
        """Kill the process if it has run too long; if it has ended, set the pause before the next run."""
        if process.poll() is None:
            if time.monotonic() - self._began_at > MAX_RUN_S:
                process.kill()
            return
        self._process = None
        with process:
            assert process.stdout is not None, "it is a pipe"
            output = process.stdout.read().decode()
        if process.returncode:
            log.warning(
                "background_job.failed", program=self._program, exit_code=process.returncode, error=output
            )
            self._rests_until = time.monotonic() + _REST_AFTER_FAILURE_S
        else:
            self._rests_until = time.monotonic() + _REST_PER_CPU_S * float(output)


def _exit_with_parent() -> None:
    """Exit when standard input closes, which happens even if the parent is killed."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def run_program(work: Callable[[Database], None]) -> None:
    """Run `work` in the child, on the database whose URL is on standard input.

    Prints the CPU seconds used, or the type of the error.
    """
    # The error's message is left out, because it could quote personal text.
    sys.excepthook = lambda kind, *_: sys.stdout.write(kind.__name__)
    url = sys.stdin.readline().strip()
    threading.Thread(target=_exit_with_parent, daemon=True).start()
    with closing(Database(url, pool_size=1, timeout_s=TIMEOUT_S)) as database:
        work(database)
    sys.stdout.write(str(time.process_time()))
