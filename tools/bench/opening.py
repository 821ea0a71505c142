"""`./qiaotou bench --against REVISION --opening`: how soon a new demo opens, here and on another checkout.

The time runs from the start of `up`, with its packages installed, until browsers are let in.
"""

import os
import subprocess
import time
from itertools import cycle, islice
from statistics import median

import msgspec

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import find_processes
from tools.bench import cpu
from tools.bench.against import ORDER, Side, list_sides, remove_cell, run_qiaotou

PAIRS, SMOKE_PAIRS = 4, 1
_PAUSE_S = 0.1


class Opening(msgspec.Struct, frozen=True, kw_only=True):
    """The seconds until a demo opened, and the CPU seconds of all its processes until then."""

    seconds: float
    cpu_s: float


class OpeningReport(msgspec.Struct, frozen=True, kw_only=True):
    """The starts on this checkout and on the other, in pairs, and the medians of their ratios."""

    revision: str
    pairs: tuple[tuple[Opening, Opening], ...]
    time_ratio: float
    cpu_ratio: float


def compare(revision: str, *, pairs: int) -> OpeningReport:
    """Start a new demo on both sides in turn. Raises: OperatorError."""
    sides = list_sides(revision)
    for side in sides.values():
        # Installs its packages, and compiles what a start imports.
        remove_cell(side)
        run_qiaotou(side, "up", "--detach", "--empty", "--cell", str(side.folder))
        remove_cell(side)
    turns = [{name: measure(sides[name]) for name in order} for order in islice(cycle(ORDER), pairs)]
    found = tuple((each["this"], each["other"]) for each in turns)
    return OpeningReport(
        revision=revision,
        pairs=found,
        time_ratio=round(median(this.seconds / other.seconds for this, other in found), 2),
        cpu_ratio=round(median(this.cpu_s / other.cpu_s for this, other in found), 2),
    )


def measure(side: Side) -> Opening:
    """Start a new demo, and delete it once `up` has ended. Raises: OperatorError."""
    command = [str(side.checkout / "qiaotou"), "up", "--detach", "--cell", str(side.folder)]
    environment = os.environ | {"QIAOTOU_PROMETHEUS": "off"}
    began = time.monotonic()
    try:
        with subprocess.Popen(
            command,
            cwd=side.checkout,
            env=environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as up:
            _wait_until_open(Cell(side.folder), up)
            opening = Opening(seconds=time.monotonic() - began, cpu_s=_measure_cpu(side, up.pid))
            printed, _ = up.communicate()
        if up.returncode or "That failed" in printed:
            raise OperatorError(f"{' '.join(command)} failed:\n{printed}")
        return opening
    finally:
        remove_cell(side)


def _wait_until_open(cell: Cell, up: subprocess.Popen[str]) -> None:
    """Wait until the journal of the past has come and gone, or `up` has ended."""
    for exists in (False, True):
        while cell.samples_journal.exists() is exists and up.poll() is None:
            time.sleep(_PAUSE_S)


def _measure_cpu(side: Side, up: int) -> float:
    """Return the CPU seconds of `up` and of the cell's supervisor, with all that they have started."""
    parents = find_processes(side.folder)
    roots = {up} | {pid for pid, parent in parents.items() if parent not in {*parents, up}}
    spent = cpu.measure_seconds({str(pid): pid for pid in roots})
    return sum(spent[str(pid)] for pid in roots)
