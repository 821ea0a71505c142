"""Starts a training when there is something new to learn, and rests between two of them."""

import os
import subprocess
import sys
import time
from pathlib import Path

import structlog

from chassis.data.engine import Database
from services.intake.suggestion import repository
from services.intake.triage import examples

log = structlog.get_logger()

_COMMAND = (sys.executable, "-W", "ignore", "-m", "services.intake.triage.training_program")
_PACKAGES = Path(__file__).parents[3]
_ONE_THREAD = {"OPENBLAS_NUM_THREADS": "1", "OMP_NUM_THREADS": "1"}
_NICENESS = 10
# Training takes at most a fortieth of one core.
_REST_PER_CPU_S = 40
_REST_AFTER_FAILURE_S = 300.0


class Trainer:
    """Runs at most one training at a time. It never waits for it, so it holds up no shutdown."""

    def __init__(self) -> None:
        self._process: subprocess.Popen[bytes] | None = None
        self._rests_until = 0.0

    @property
    def is_training(self) -> bool:
        """Whether a training was running at the last tick."""
        return self._process is not None

    def tick(self, database: Database) -> None:
        """Note the end of a training, or start one if it is due."""
        if self._process is not None:
            self._collect(self._process)
        elif time.monotonic() >= self._rests_until and _is_outdated(database):
            self._start(database)

    def _start(self, database: Database) -> None:
        self._process = subprocess.Popen(  # noqa: S603 - a fixed command
            _COMMAND,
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
            return
        self._process = None
        with process:
            assert process.stdout is not None, "it is a pipe"
            said = process.stdout.read().decode()
        if process.returncode:
            log.warning("training.failed", exit_code=process.returncode, error=said)
            self._rests_until = time.monotonic() + _REST_AFTER_FAILURE_S
        else:
            self._rests_until = time.monotonic() + _REST_PER_CPU_S * float(said)


def _is_outdated(database: Database) -> bool:
    with database.reading() as connection:
        return examples.marker(connection) not in (None, repository.stored_marker(connection))
