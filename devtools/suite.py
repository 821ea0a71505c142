"""`./qiaotou test`: runs the same test parts locally and in CI. Failed tests are never retried."""

import re
import subprocess
import time
from collections import Counter
from collections.abc import Sequence

from devtools import checks, jobs
from devtools.jobs import Job, Result
from ops.cell import REPOSITORY, TEST_FOLDER, Cell
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup, delete_data
from ops.runtime.supervision import Supervisor
from ops.servers import debian

# A test that hangs fails by name after a quarter of an hour, and the run goes on.
PYTEST = (*checks.PYTHON, "pytest", "-q", "--tb=short", "--no-showlocals", "--durations=10", "--timeout=900")
_INTEGRATION, _FAULT = ("tests/contract", "tests/integration"), ("tests/fault", "tests/fresh")
_REGULAR, _EXTENDED = "not extended and not timed", "extended and not timed"
_COUNT = re.compile(r"(\d+) (passed|failed|skipped|error)")
# In pytest's output: where a test failed, why, and its name.
_FAILURE = re.compile(r"(?m)^(?:tests/\S+:\d+: in |E  |FAILED |ERROR ).*")
_MOST_LINES, _LONGEST_LINE = 40, 300


def part(name: str, *selection: str, marks: str, workers: int = 2, **variables: str) -> Job:
    """Return a pytest job. Each worker runs whole files and starts its own servers."""
    spread = ("-n", str(workers), "--dist", "loadfile") if workers > 1 else ()
    return Job(name, (*PYTEST, *spread, "-m", marks, *selection), variables)


def shares(name: str, *selection: str, number: int, marks: str = _REGULAR) -> tuple[Job, ...]:
    """Return jobs that divide the files among them, in the same way in every run."""
    return tuple(
        part(f"{name} {each}/{number}", f"--share={each}/{number}", *selection, marks=marks, workers=1)
        for each in range(1, number + 1)
    )


# A run is a series of stages; the parts of one stage run side by side.
QUICK = (
    (
        part("contract and integration tests", *_INTEGRATION, marks="not slow"),
        # A second worker would start a second cell, which takes longer than its share of these tests.
        part("end-to-end tests", "tests/e2e", marks="not slow", workers=1),
        part("component tests", "tests/component", marks="not slow", workers=1),
    ),
)
_END_TO_END = shares("end-to-end tests", "tests/e2e", number=3)
_FAULTS = shares("fault and fresh tests", *_FAULT, number=4)
_INTEGRATIONS = shares("contract and integration tests", *_INTEGRATION, number=4)
# Running cells cost CPU even while their tests wait, so more than three at a time make a run longer.
_AT_A_TIME = 3
# A part that drives a browser runs nearly all the time, beside parts that often wait: three of those would
# leave a core idle. The short parts fill the gaps at the end.
ALL = (
    (
        *(_END_TO_END[0], _FAULTS[0], _INTEGRATIONS[0], _FAULTS[1]),
        *(_END_TO_END[1], _INTEGRATIONS[1], _FAULTS[2]),
        *(_END_TO_END[2], _INTEGRATIONS[2], _INTEGRATIONS[3], _FAULTS[3]),
        part("unit tests", checks.UNIT, marks="", workers=1, QIAOTOU_WHOLE_TEST="1"),
        part("component tests", "tests/component", marks="", workers=1, QIAOTOU_WHOLE_TEST="1"),
    ),
)
EXTENDED = (
    (
        part("extended end-to-end tests", "tests/e2e", marks=_EXTENDED, workers=1),
        *shares("extended fault and fresh tests", *_FAULT, number=6, marks=_EXTENDED),
        part("extended integration tests", *_INTEGRATION, marks=_EXTENDED, workers=1),
    ),
    (part("timed tests", *_FAULT, marks="timed", workers=1),),
)


def run(display: Display, *, arguments: Sequence[str], everything: bool, extended: bool = False) -> int:
    """Run the checks and the tests, or only the tests that `arguments` name; return the exit code."""
    began = time.monotonic()
    _install_packages(display)
    if arguments:
        return _run_in_cell(display, arguments)
    stages = [*(ALL if everything else ()), *(EXTENDED if extended else ())]
    results = jobs.run(checks.STATIC if stages else checks.every_check(), display)
    if all(each.passed for each in results):
        for stage in stages or QUICK:
            results += jobs.run(stage, display, verbose=True, at_a_time=_AT_A_TIME if stages else 2)
    display.print("\nAll parts:")
    for result in results:
        jobs.show(result, display)
    # A CI service may keep only the end of a long output.
    for result in results:
        for line in _FAILURE.findall(result.output)[-_MOST_LINES:]:
            display.console.out(line[:_LONGEST_LINE], highlight=False)
    failures = jobs.count_failures(results, display)
    display.print(f"{_totals(results)} in {time.monotonic() - began:.2f}s")
    return failures


def _totals(results: Sequence[Result]) -> str:
    """Add up pytest's summary lines."""
    totals: Counter[str] = Counter()
    for result in results:
        summary = re.findall(r"(?m)^\d+ \w+.* in [\d.]+s.*$", result.output)
        for number, outcome in _COUNT.findall(summary[-1] if summary else ""):
            totals[outcome] += int(number)
    return ", ".join(f"{number} {outcome}" for outcome, number in sorted(totals.items())) or "no tests ran"


def _install_packages(display: Display) -> None:
    """Install the servers and programs that the tests start. Raises: OperatorError."""
    if debian.missing(broker=True, database=True) or debian.missing_for_tests():
        with display.stage("Installing Debian packages for the tests"):
            debian.install_missing(broker=True, database=True)
            debian.install_for_tests()
    debian.install_headless_shell()


def _run_in_cell(display: Display, selection: Sequence[str]) -> int:
    """Start the test cell, run the selected tests in it, and return pytest's exit code."""
    cell = Cell(TEST_FOLDER)
    with cell.locked("tests"):
        try:
            if any("e2e" in path or path.strip("/") == "tests" for path in selection):
                delete_data(cell)
                Startup(Cell(TEST_FOLDER), display, mode="test").run()
            return subprocess.run(
                [*PYTEST, *selection],
                check=False,
                cwd=REPOSITORY,
                env=jobs.environment() | {"QIAOTOU_TEST_CELL": str(cell.folder)},
                stdin=subprocess.DEVNULL,
            ).returncode
        finally:
            Supervisor(cell).shut_down(STOP_STAGES)
