"""Runs the commands of a check or a test run, several at a time, and prints the time of each."""

import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

import msgspec

from ops.cell import REPOSITORY
from ops.runtime.display import Display

_POLL_S = 0.05


class Job(msgspec.Struct, frozen=True):
    """A command, which runs in the repository's root with these additional environment variables."""

    name: str
    command: Sequence[str]
    variables: Mapping[str, str] = {}


class Result(msgspec.Struct, frozen=True, kw_only=True):
    """The outcome of a job, with its duration and its output."""

    name: str
    passed: bool
    took_s: float
    output: str


class _RunningJob:
    """The process of a job. `cleanup` interrupts it, so that pytest stops its servers."""

    def __init__(self, job: Job, cleanup: ExitStack) -> None:
        self._job, self._began = job, time.monotonic()
        # Runs of pytest that share a temporary folder can fail while they clean it up.
        folder = cleanup.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        # The servers' system users must reach the folders of their cells.
        Path(folder).chmod(0o711)
        self._log = Path(folder) / "output"
        with self._log.open("wb") as log:
            self._process = subprocess.Popen(
                job.command,
                cwd=REPOSITORY,
                env=build_environment() | {"PYTEST_DEBUG_TEMPROOT": folder, **job.variables},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        cleanup.callback(self._process.wait)
        cleanup.callback(self._process.send_signal, signal.SIGINT)

    def result(self) -> Result | None:
        """Return the result, or None while the job is still running."""
        if self._process.poll() is None:
            return None
        return Result(
            name=self._job.name,
            passed=self._process.returncode == 0,
            took_s=time.monotonic() - self._began,
            output=self._log.read_text("utf-8", errors="replace").strip(),
        )


def run(jobs: Sequence[Job], display: Display, *, verbose: bool = False, at_a_time: int = 2) -> list[Result]:
    """Run every job exactly once, in the given order, even after a job has failed.

    A job's output is printed when the job ends: always with `verbose`, otherwise only if the job failed.
    """
    waiting, results = list(jobs), []
    running: list[_RunningJob] = []
    with ExitStack() as cleanup:
        while waiting or running:
            while waiting and len(running) < at_a_time:
                if verbose:
                    display.print(f"· {waiting[0].name} …")
                running.append(_RunningJob(waiting.pop(0), cleanup))
            time.sleep(_POLL_S)
            for job in tuple(running):
                if result := job.result():
                    running.remove(job)
                    results.append(result)
                    show(result, display)
                    if verbose or not result.passed:
                        display.console.out(result.output, highlight=False)
    return results


def show(result: Result, display: Display) -> None:
    """Print one line with a job's verdict and duration."""
    sign = "[green]✓[/green]" if result.passed else "[red]✗[/red]"
    display.print(f"{sign} {result.name:<34} [dim]{result.took_s:6.1f} s[/dim]")


def count_failures(results: Sequence[Result], display: Display) -> int:
    """Name the jobs that failed, and return their number."""
    failed = sorted(each.name for each in results if not each.passed)
    if failed:
        display.error(f"Failed: {', '.join(failed)}")
    return len(failed)


def build_environment() -> dict[str, str]:
    """Return the environment with bytecode caching on: otherwise pytest rewrites every test module."""
    return {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
