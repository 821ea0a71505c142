"""`./qiaotou check`: lint, types, import rules, generated documents and unit tests."""

import os
import sys
from pathlib import Path

from ops.cell import REPOSITORY
from ops.runtime.display import Display
from tools.testing import jobs
from tools.testing.jobs import Job

PYTHON = (sys.executable, "-m")
_BIN = os.path.dirname(sys.executable)  # noqa: PTH120 - the links of a virtual environment must not be followed
UNIT = "tests/unit"
STATIC = (
    Job("types", (*PYTHON, "mypy")),
    Job("lint", (f"{_BIN}/ruff", "check", ".")),
    Job("format", (f"{_BIN}/ruff", "format", "--check", ".")),
    Job("import rules", (f"{_BIN}/lint-imports", "--no-cache")),
    Job("dependencies", (f"{_BIN}/deptry", ".")),
    Job("broker definitions", (*PYTHON, "ops.definitions", "--check")),
    Job("AsyncAPI document", (*PYTHON, "contracts.asyncapi", "--check")),
    Job("OpenAPI document", (*PYTHON, "gateway.openapi", "--check")),
    Job("life cycles", (*PYTHON, "tools.generate.lifecycle", "--check")),
    Job("retention page", (*PYTHON, "tools.generate.retention", "--check")),
    Job("page of changes", (*PYTHON, "tools.generate.changes", "--check")),
)


def check(display: Display) -> int:
    """Run every check even if one fails; return how many failed."""
    return jobs.count_failures(jobs.run(list_checks(), display), display)


def list_checks() -> list[Job]:
    """Return the checks, the longest first."""
    pytest = (*PYTHON, "pytest", "-q", "-m", "not slow")
    halves = enumerate(_split_in_two(REPOSITORY / UNIT), start=1)
    return [*(Job(f"unit tests {number}", (*pytest, *half)) for number, half in halves), *STATIC]


def _split_in_two(folder: Path) -> list[list[str]]:
    """Split the sub-folders of a test folder into two groups that take about equally long.

    Two xdist workers would each collect all tests, which takes as long as running a quarter of them.
    """
    halves: list[list[str]] = [[], []]
    sizes = [0, 0]
    parts = (
        (estimate_duration(each), str(each.relative_to(REPOSITORY)))
        for each in folder.iterdir()
        if each.is_dir()
    )
    for size, name in sorted(parts, reverse=True):
        if size:
            smaller = sizes.index(min(sizes))
            halves[smaller].append(name)
            sizes[smaller] += size
    return halves


def estimate_duration(folder: Path) -> int:
    """Estimate the relative duration of a folder's tests from the size of their files."""
    return sum(each.stat().st_size for each in folder.rglob("test_*.py"))
