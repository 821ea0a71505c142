"""`python -m tools.compatibility CELL`: records the baseline of the version in pyproject.toml.

CELL is the folder of a running, disposable demo cell; its stored data becomes part of the baseline.
"""

import json
import sys
from pathlib import Path

from chassis.version import read_version
from contracts import asyncapi
from gateway import openapi
from ops.admin import clock
from ops.cell import Cell
from tools.compatibility import cells
from tools.compatibility.answers import iter_answers
from tools.compatibility.baselines import Baseline
from tools.compatibility.people import People, add_small_records, announce_vote


def record_interfaces(baseline: Baseline) -> None:
    """Record the documents of the public API and of the bus."""
    baseline.write("openapi", json.loads(openapi.PATH.read_bytes()))
    baseline.write("asyncapi", json.loads(asyncapi.PATH.read_bytes()))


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
