"""`python -m devtools.compatibility CELL`: records the baseline of the version in pyproject.toml.

CELL is the folder of a running, disposable demo cell; its stored data becomes part of the baseline.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

from chassis.version import read_version
from contracts import asyncapi
from devtools.compatibility import cells
from devtools.compatibility.answers import iter_answers
from devtools.compatibility.baselines import Baseline
from devtools.compatibility.people import People, add_small_records, announce_vote
from devtools.compatibility.surface import describe_surface
from gateway import openapi
from ops.admin import clock
from ops.cell import REPOSITORY, Cell

_MESSAGES = REPOSITORY / "tests" / "contract" / "golden"
_PACKAGES = tuple(REPOSITORY / "clients" / name for name in ("department", "verifier"))
# A wheel is a ZIP archive, whose times begin with 1980.
_SAME_TIME = {"SOURCE_DATE_EPOCH": "315532800"}


def record_interfaces(baseline: Baseline) -> None:
    """Record the current public interfaces and the client packages that rely on them."""
    baseline.write("openapi", json.loads(openapi.PATH.read_bytes()))
    baseline.write("asyncapi", json.loads(asyncapi.PATH.read_bytes()))
    messages = {path.stem: json.loads(path.read_bytes()) for path in _MESSAGES.glob("*.json")}
    baseline.write("messages", messages)
    baseline.write("surface", describe_surface())
    pip = (sys.executable, "-m", "pip", "wheel", "--quiet", "--disable-pip-version-check")
    options = ("--no-deps", "--no-build-isolation", f"--wheel-dir={baseline.folder}")
    subprocess.run([*pip, *options, *_PACKAGES], check=True, env=os.environ | _SAME_TIME)


def record_cell(baseline: Baseline, cell: Cell) -> None:
    """Record a cell's stored data and its API responses."""
    with People(cell) as people:
        now = clock.open_clock(cell).read().now
        add_small_records(people, now)
        announce_vote(people, now)
        baseline.write("answers", list(iter_answers(people)))
    cells.save_snapshot(cell, baseline.cell)


def main(folder: str) -> None:
    """Record the baseline of the current version."""
    baseline = Baseline(read_version())
    if baseline.folder.exists():
        sys.exit(f"{baseline.folder} is there already: what a released version promised is never edited.")
    baseline.folder.mkdir(parents=True)
    record_interfaces(baseline)
    record_cell(baseline, Cell(Path(folder)))
    print(f"Kept in {baseline.folder}")


if __name__ == "__main__":
    if len(sys.argv) != 2:  # noqa: PLR2004 - itself and the cell
        sys.exit(__doc__)
    main(sys.argv[1])
