"""`./qiaotou bench opening`: how soon a new demo opens, here and perhaps on another checkout.

The time runs from the start of `up`, with its packages installed, until browsers are let in.
"""

import os
import subprocess
import time
from collections.abc import Iterator
from itertools import cycle, islice
from statistics import median

import msgspec

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import find_processes
from tools.bench import cpu
from tools.bench.against import ORDER, Side, list_sides, remove_cell, run_side
from tools.bench.benchmark import Options, Row

PAIRS, SMOKE_PAIRS = 4, 1
_PAUSE_S = 0.1


class Opening(msgspec.Struct, frozen=True, kw_only=True):
    """The seconds until a demo opened, and the CPU seconds of all its processes until then."""

    seconds: float
    cpu_s: float


def run(options: Options) -> Iterator[Row]:
    """Start new demos, on both checkouts in turn if there are two. Raises: OperatorError."""
    sides = list_sides(options.against)
    found: dict[str, list[Opening]] = {name: [] for name in sides}
    with options.display.stage("New demos have opened"):
        for side in sides.values():
            # Installs its packages, and compiles what a start imports.
            with run_side(side):
                pass
        for order in islice(cycle(ORDER), SMOKE_PAIRS if options.smoke else PAIRS):
            for name in filter(sides.__contains__, order):
                found[name].append(measure(sides[name]))
    seconds, cpu_s = (
        median(each.seconds for each in found["this"]),
        median(each.cpu_s for each in found["this"]),
    )
    result = f"{seconds:.0f} s, {cpu_s:.0f} s of CPU"
    if options.against:
        pairs = list(zip(found["this"], found["other"], strict=True))
        time_ratio = median(this.seconds / other.seconds for this, other in pairs)
        cpu_ratio = median(this.cpu_s / other.cpu_s for this, other in pairs)
        result += f": {time_ratio:.2f} and {cpu_ratio:.2f} times {options.against}"
    yield Row("a new demo, until it lets browsers in", result)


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
    """Wait until the demo lets browsers in, or `up` has ended.

    The file `samples_journal` exists while the sample cases are loaded, so it has to appear and then vanish.
    """
    while not cell.samples_journal.exists() and up.poll() is None:
        time.sleep(_PAUSE_S)
    while cell.samples_journal.exists() and up.poll() is None:
        time.sleep(_PAUSE_S)


def _measure_cpu(side: Side, up: int) -> float:
    """Return the CPU seconds of `up` and of the cell's supervisor, with all that they have started."""
    parent_of = find_processes(side.folder)
    # A process is measured with its descendants, so only those at the top of a tree are needed.
    roots = {up} | {pid for pid, parent in parent_of.items() if parent not in {*parent_of, up}}
    spent = cpu.measure_seconds({str(pid): pid for pid in roots})
    return sum(spent[str(pid)] for pid in roots)
