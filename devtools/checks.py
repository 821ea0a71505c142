"""`./qiaotou check` and `./qiaotou test`: the same commands here, at a developer's and in CI."""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from functools import partial
from pathlib import Path

import msgspec

from devtools import pytest_run
from ops.cell import REPOSITORY, TEST_FOLDER, Cell
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup, delete_data
from ops.runtime.supervision import Supervisor
from ops.servers import debian

_PYTHON = (sys.executable, "-m")
_BIN = os.path.dirname(sys.executable)  # noqa: PTH120 - the links of a virtual environment must not be followed
UNIT, COMPONENT = "tests/unit", "tests/component"
# Several files run at a time, each in a process with servers of its own.
BY_FILE = ("--dist", "loadfile")
# Most tests wait part of the time. Those that keep a cell under load take longer with a third process.
WORKERS, WORKERS_UNDER_LOAD = 3, 2
INTEGRATION, END_TO_END = ("tests/contract", "tests/integration"), ("tests/e2e",)
SLOW = ("tests/fault", "tests/fresh")
# These are judged by their times, so nothing else runs beside them.
TIMED = (
    "tests/fresh/test_fresh_clone.py",
    "tests/fault/test_department_floods.py",
    "tests/fault/test_short_run.py",
)
NOT_SLOW = ("-m", "not slow")
CHECKS: tuple[tuple[str, tuple[str, ...]], ...] = (
    ("types", (*_PYTHON, "mypy")),
    ("lint", (f"{_BIN}/ruff", "check", ".")),
    ("format", (f"{_BIN}/ruff", "format", "--check", ".")),
    ("import rules", (f"{_BIN}/lint-imports", "--no-cache")),
    ("dependencies", (f"{_BIN}/deptry", ".")),
    ("broker definitions", (*_PYTHON, "ops.definitions", "--check")),
    ("AsyncAPI document", (*_PYTHON, "contracts.asyncapi", "--check")),
    ("OpenAPI document", (*_PYTHON, "gateway.openapi", "--check")),
    ("life cycles", (*_PYTHON, "devtools.lifecycle", "--check")),
    ("retention page", (*_PYTHON, "devtools.retention", "--check")),
)
AT_A_TIME = 2
_BY_TWO = 2
# Tests that try more examples when there is time.
WHOLE = ("-m", "hypothesis or whole or slow", UNIT, COMPONENT)


class Outcome(msgspec.Struct, frozen=True, kw_only=True):
    """The result of one check with its output."""

    name: str
    passed: bool
    took_s: float
    printed: str


def check(display: Display) -> int:
    """Run every check even if one fails; return how many failed."""
    outcomes = []
    with ThreadPoolExecutor(AT_A_TIME) as pool:
        for done in as_completed([pool.submit(_outcome, *each) for each in every_check()]):
            outcomes.append(done.result())
            _show(display, outcomes[-1])
    failed = sorted(each.name for each in outcomes if not each.passed)
    if failed:
        display.error(f"Failed: {', '.join(failed)}")
    return len(failed)


def every_check() -> list[tuple[str, tuple[str, ...]]]:
    """Return the name and command of every check, the longest first."""
    halves = enumerate(_halves(REPOSITORY / UNIT), start=1)
    pytest = (*_PYTHON, "pytest", "-q", "-p", "no:xdist", *NOT_SLOW)
    unit = [(f"unit tests {at}", (*pytest, *half)) for at, half in halves]
    return [*unit, *CHECKS]


def _halves(folder: Path) -> list[list[str]]:
    """Return the parts of a test folder in two halves that take about as long.

    Two workers of xdist would each collect all tests, which takes as long as running a quarter of them.
    Tests of one part import the same modules.
    """
    halves: list[list[str]] = [[] for _ in range(_BY_TWO)]
    sizes = [0] * _BY_TWO
    parts = ((weight(each), str(each.relative_to(REPOSITORY))) for each in folder.iterdir() if each.is_dir())
    for size, name in sorted(parts, reverse=True):
        if size:
            smaller = sizes.index(min(sizes))
            halves[smaller].append(name)
            sizes[smaller] += size
    return halves


def weight(folder: Path) -> int:
    """Return a number that is proportional to the time that the tests of a folder take."""
    return sum(each.stat().st_size for each in folder.rglob("test_*.py"))


def test(display: Display, *, arguments: Sequence[str], everything: bool) -> int:
    """Run checks and tests, or only the tests that `arguments` name, in a separate cell."""
    _install_packages(display)
    if arguments:
        return _in_cell(display, arguments)
    if wrong := check(display):
        return wrong
    # A part also runs if the one before it failed: CI shows every failure at once.
    codes = {name: part() for name, part in _parts(everything=everything).items()}
    failed = [name for name, code in codes.items() if code]
    if failed:
        display.error(f"Failed: {', '.join(failed)}")
    return len(failed)


def _parts(*, everything: bool) -> dict[str, Callable[[], int]]:
    """Return the parts of a whole run by name; each returns pytest's exit code."""
    marked = () if everything else NOT_SLOW
    quick: dict[str, Callable[[], int]] = {
        "component tests": _part(AT_A_TIME, *NOT_SLOW, COMPONENT),
        "contract and integration tests": _part(WORKERS, *marked, *INTEGRATION),
        # Each process starts a cell, which takes longer than its share of the quick tests.
        "end-to-end tests": _part(WORKERS if everything else 1, *marked, *END_TO_END),
    }
    if not everything:
        return quick
    return quick | {
        "whole unit and component tests": _part(AT_A_TIME, *WHOLE, QIAOTOU_WHOLE_TEST="1"),
        # By default a file with one long test would come last.
        "fault tests": _part(
            WORKERS_UNDER_LOAD, "--no-loadscope-reorder", *SLOW, *(f"--ignore={each}" for each in TIMED)
        ),
        "timed tests": partial(pytest_run.run, TIMED, again=True),
    }


def _part(workers: int, *chosen: str, **told: str) -> Callable[[], int]:
    return partial(pytest_run.run, ["-n", str(workers), *BY_FILE, *chosen], again=True, **told)


def _install_packages(display: Display) -> None:
    """Install the servers and programs that the tests start. Raises: OperatorError."""
    if debian.missing(broker=True) or debian.missing_for_tests():
        with display.stage("Installing Debian packages for the tests"):
            debian.install_missing(broker=True)
            debian.install_for_tests()
    debian.install_headless_shell()


def _in_cell(display: Display, chosen: Sequence[str]) -> int:
    cell = Cell(TEST_FOLDER)
    with cell.locked("tests"):
        try:
            if _needs_cell(chosen):
                _start(cell, display)
            return pytest_run.run(chosen, QIAOTOU_TEST_CELL=str(cell.folder))
        finally:
            Supervisor(cell).shut_down(STOP_STAGES)


def _needs_cell(paths: Sequence[str]) -> bool:
    return any("e2e" in path or path.strip("/") == "tests" for path in paths)


def _start(cell: Cell, display: Display) -> None:
    """Start an empty cell."""
    delete_data(cell)
    Startup(Cell(TEST_FOLDER), display, mode="test").run()


def _outcome(name: str, command: Sequence[str]) -> Outcome:
    began = time.monotonic()
    # Runs of pytest that share a folder for their temporary files can fail while they clean it up.
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run(
            command,
            check=False,
            cwd=REPOSITORY,
            env=pytest_run.environment() | {"PYTEST_DEBUG_TEMPROOT": folder},
            capture_output=True,
            text=True,
            stdin=subprocess.DEVNULL,
        )
    took_s = time.monotonic() - began
    return Outcome(
        name=name, passed=done.returncode == 0, took_s=took_s, printed=(done.stdout + done.stderr).strip()
    )


def _show(display: Display, outcome: Outcome) -> None:
    sign = "[green]✓[/green]" if outcome.passed else "[red]✗[/red]"
    display.print(f"{sign} {outcome.name:<24} [dim]{outcome.took_s:5.1f} s[/dim]")
    if not outcome.passed:
        display.console.print(outcome.printed, markup=False)
