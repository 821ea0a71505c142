"""`python -m devtools.compatibility CELL`: records what the version in pyproject.toml promises.

CELL is the folder of a running demo cell that nobody needs afterwards: what it has stored is kept, too.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

from chassis.version import software_version
from contracts import asyncapi
from devtools.compatibility import cells
from devtools.compatibility.answers import answers
from devtools.compatibility.baselines import Baseline
from devtools.compatibility.people import People, announce_vote
from devtools.compatibility.surface import surface
from gateway import openapi
from ops.admin import clock
from ops.cell import REPOSITORY, Cell

_MESSAGES = REPOSITORY / "tests" / "contract" / "golden"
_PACKAGES = tuple(REPOSITORY / "clients" / name for name in ("department", "verifier"))
# A wheel is a ZIP archive, whose times begin with 1980.
_SAME_TIME = {"SOURCE_DATE_EPOCH": "315532800"}


def keep_promises(baseline: Baseline) -> None:
    """Write everything that the code of now promises, and the packages that rely on it."""
    baseline.write("openapi", json.loads(openapi.PATH.read_bytes()))
    baseline.write("asyncapi", json.loads(asyncapi.PATH.read_bytes()))
    messages = {path.stem: json.loads(path.read_bytes()) for path in _MESSAGES.glob("*.json")}
    baseline.write("messages", messages)
    baseline.write("surface", surface())
    pip = (sys.executable, "-m", "pip", "wheel", "--quiet", "--disable-pip-version-check")
    options = ("--no-deps", "--no-build-isolation", f"--wheel-dir={baseline.folder}")
    subprocess.run([*pip, *options, *_PACKAGES], check=True, env=os.environ | _SAME_TIME)


def keep_cell(baseline: Baseline, cell: Cell) -> None:
    """Write what a cell has stored, and what it answers."""
    with People(cell) as people:
        announce_vote(people, clock.of(cell).read().now)
        baseline.write("answers", list(answers(people)))
    cells.keep(cell, baseline.cell)


def main(folder: str) -> None:
    """Keep one version."""
    baseline = Baseline(software_version())
    if baseline.folder.exists():
        sys.exit(f"{baseline.folder} is there already: what a released version promised is never edited.")
    baseline.folder.mkdir(parents=True)
    keep_promises(baseline)
    keep_cell(baseline, Cell(Path(folder)))
    print(f"Kept in {baseline.folder}")


if __name__ == "__main__":
    if len(sys.argv) != 2:  # noqa: PLR2004 - itself and the cell
        sys.exit(__doc__)
    main(sys.argv[1])
