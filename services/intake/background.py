"""Runs heavy work in a short-lived process of low priority, and rests between two runs."""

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
LONGEST_RUN_S = 3600.0
_TIMEOUT_S = 120.0
# Each job takes at most a fortieth of one core.
_REST_PER_CPU_S = 40
_REST_AFTER_FAILURE_S = 300.0


class BackgroundJob:
    """Runs one process of the module `program` at a time, and never waits for it."""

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
        """Note the end of a run, or start one if it is due."""
        if self._process is not None:
            self._collect(self._process)
        elif time.monotonic() >= self._rests_until and self._is_due(database):
            self._start(database)

    def _start(self, database: Database) -> None:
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

    def _collect(self, process: "subprocess.Popen[bytes]") -> None:
        if process.poll() is None:
            if time.monotonic() - self._began_at > LONGEST_RUN_S:
                process.kill()
            return
        self._process = None
        with process:
            assert process.stdout is not None, "it is a pipe"
            said = process.stdout.read().decode()
        if process.returncode:
            log.warning(
                "background_job.failed", program=self._program, exit_code=process.returncode, error=said
            )
            self._rests_until = time.monotonic() + _REST_AFTER_FAILURE_S
        else:
            self._rests_until = time.monotonic() + _REST_PER_CPU_S * float(said)


def _end_with_parent() -> None:
    """Wait for the input to close, as it does however the service ends."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def run_program(work: Callable[[Database], None]) -> None:
    """Work on the database whose URL is the input; print the seconds of CPU, or the kind of error."""
    # A message could quote a report.
    sys.excepthook = lambda kind, *_: sys.stdout.write(kind.__name__)
    url = sys.stdin.readline().strip()
    threading.Thread(target=_end_with_parent, daemon=True).start()
    with closing(Database(url, pool_size=1, timeout_s=_TIMEOUT_S)) as database:
        work(database)
    sys.stdout.write(str(time.process_time()))
