"""`./qiaotou test`: runs the same test parts locally and in CI. Failed tests are never retried."""

import re
import subprocess
import time
from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from ops.cell import REPOSITORY, TEST_FOLDER, Cell
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.startup import Startup, delete_data
from ops.runtime.supervision import Supervisor
from ops.servers import debian
from tools.testing import checks, jobs, parts
from tools.testing.jobs import Job, Result
from tools.testing.parts import Size

# A test that hangs fails by name after half an hour, and the run goes on.
PYTEST = (*checks.PYTHON, "pytest", "-q", "--tb=short", "--no-showlocals", "--durations=10", "--timeout=1800")
# The generated tests of the quick run once more, with all their cases.
EXAMPLES = Job(
    "examples",
    (*PYTEST, "-m", "whole or hypothesis", checks.UNIT, "tests/component"),
    {"QIAOTOU_WHOLE_TEST": "1"},
)
# Running cells cost CPU even while their tests wait, so more than three at a time make a run longer.
_MAX_PARALLEL = 3
_COUNT = re.compile(r"(\d+) (passed|failed|skipped|error)")
# In pytest's output: where a test failed, why, and its name.
_FAILURE = re.compile(r"(?m)^(?:tests/\S+:\d+: in |E  |FAILED |ERROR ).*")
_MAX_LINES, _MAX_LINE_CHARS = 40, 300


def list_names(sizes: Collection[Size]) -> list[str]:
    """Return the checks and parts that these sizes add to a run."""
    return [
        *(each.name for each in checks.STATIC if Size.QUICK in sizes),
        *(each.name for each in parts.PARTS if each.size in sizes),
        *([EXAMPLES.name] if Size.CI in sizes else []),
    ]


def run(display: Display, names: Collection[str]) -> int:
    """Run checks and parts, and return the exit code."""
    began = time.monotonic()
    _install_packages(display)
    left_out = _find_unavailable(names)
    wanted = set(names) - left_out.keys()
    results: list[Result] = []
    for stage, at_a_time in _plan_stages():
        chosen = [job for job in stage if job.name in wanted]
        results += jobs.run(chosen, display, verbose=True, at_a_time=at_a_time)
    failures = _summarise(results, left_out, display)
    display.print(f"{_sum_totals(results)} in {time.monotonic() - began:.2f}s")
    return failures if results else 1


def _plan_stages() -> list[tuple[list[Job], int]]:
    """Return the jobs of each stage, and how many of them run at a time."""
    files = parts.group_files_by_part(REPOSITORY)
    shared: list[Job] = []
    alone: list[Job] = []
    for part in sorted(parts.PARTS, key=lambda each: -each.size):
        job = Job(part.name, (*PYTEST, f"--in-part={part.name}", *files[part]))
        (alone if part.size is Size.RELEASE else shared).append(job)
    return [([*checks.STATIC, *shared, EXAMPLES], _MAX_PARALLEL), (alone, 1)]


def _find_unavailable(names: Collection[str]) -> dict[str, str]:
    """Return the parts that this machine cannot run, each with the reason."""
    return {
        part.name: f"not run: needs {part.needs.description}"
        for part in parts.PARTS
        if part.name in names
        and part.needs
        and subprocess.run(["sh", "-c", part.needs.probe], check=False, capture_output=True).returncode
    }


def _summarise(results: Sequence[Result], left_out: Mapping[str, str], display: Display) -> int:
    """Print each part's outcome and the failures again; return how many parts failed."""
    display.print("\nAll parts:")
    for result in results:
        jobs.show(result, display)
    for name, reason in left_out.items():
        display.print(f"- {name:<34} {reason}")
    # A CI service may keep only the end of a long output.
    for result in results:
        for line in _FAILURE.findall(result.output)[-_MAX_LINES:]:
            display.console.out(line[:_MAX_LINE_CHARS], highlight=False)
    return jobs.count_failures(results, display)


def _sum_totals(results: Sequence[Result]) -> str:
    """Add up pytest's summary lines."""
    totals: Counter[str] = Counter()
    for result in results:
        summary = re.findall(r"(?m)^\d+ \w+.* in [\d.]+s.*$", result.output)
        for number, outcome in _COUNT.findall(summary[-1] if summary else ""):
            totals[outcome] += int(number)
    return ", ".join(f"{number} {outcome}" for outcome, number in sorted(totals.items())) or "no tests ran"


def _install_packages(display: Display) -> None:
    """Install the servers and programs that the tests start. Raises: OperatorError."""
    if debian.find_missing(broker=True, database=True) or debian.find_missing_for_tests():
        with display.stage("Installing Debian packages for the tests"):
            debian.install_missing(broker=True, database=True)
            debian.install_for_tests()
    debian.install_headless_shell()


def run_selection(display: Display, selection: Sequence[str]) -> int:
    """Start the test cell, run the selected tests in it, and return pytest's exit code."""
    _install_packages(display)
    cell = Cell(TEST_FOLDER)
    with cell.locked("tests"):
        try:
            if any(re.search("e2e(?!/clock)", path) or path.strip("/") == "tests" for path in selection):
                delete_data(cell)
                Startup(Cell(TEST_FOLDER), display, mode="test").run()
            return subprocess.run(
                [*PYTEST, *selection],
                check=False,
                cwd=REPOSITORY,
                env=jobs.build_environment() | {"QIAOTOU_TEST_CELL": str(cell.folder)},
                stdin=subprocess.DEVNULL,
            ).returncode
        finally:
            Supervisor(cell).shut_down(STOP_STAGES)
