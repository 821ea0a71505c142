"""`./qiaotou bench idle`: measures the CPU time and memory of idle cells, side by side."""

import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack

import psutil

from ops.cell import Cell
from ops.runtime.supervision import Supervisor
from tools.bench import against, cpu
from tools.bench.benchmark import Options, Row, print_by_process

_MIB = 2**20
_AT_REST_AFTER_S, _SECONDS = 90.0, 60.0
_ALL, _SUPERVISOR = "all", "supervisor"

type ByProcess = dict[str, float]


def run(options: Options) -> Iterator[Row]:
    """Measure the given cells, or else a new one of each checkout. Ratios are of the first to the others."""
    with ExitStack() as stack, options.display.stage("Nobody has used the cell for a minute"):
        cells = {each.name: Cell(each) for each in options.cells}
        if not cells:
            for name, side in against.list_sides(options.against).items():
                label = str(options.against) if name == "other" else name
                cells[label] = stack.enter_context(against.run_side(side, prometheus=True))
        spent, held = _measure({name: _list_pids(cell) for name, cell in cells.items()})
    print_by_process(options.display, "CPU ms a second", spent)
    print_by_process(options.display, "MB", held)
    first, *others = spent
    cpu_ms, mb = spent[first][_ALL], held[first][_ALL]
    ratios = (
        f": {cpu_ms / spent[each][_ALL]:.2f} and {mb / held[each][_ALL]:.2f} times {each}" for each in others
    )
    yield Row(
        "CPU and memory of a cell that nobody uses", f"{cpu_ms:.0f} ms a second; {mb:.0f} MB{''.join(ratios)}"
    )


def _measure(cells: Mapping[str, dict[str, int]]) -> tuple[dict[str, ByProcess], dict[str, ByProcess]]:
    """Return the CPU milliseconds a second and the megabytes, each by cell and then by process.

    `cells` has each cell's pids. The supervisor's own figure is what remains of `all` without the others.
    """
    # A cell works for about a minute after its start.
    time.sleep(_AT_REST_AFTER_S)
    before = {cell: cpu.measure_seconds(pids) for cell, pids in cells.items()}
    time.sleep(_SECONDS)
    after = {cell: cpu.measure_seconds(pids) for cell, pids in cells.items()}
    spent, held = {}, {}
    for cell, pids in cells.items():
        spent[cell] = {name: 1000 * (after[cell][name] - before[cell][name]) / _SECONDS for name in pids}
        held[cell] = {name: _measure_memory(pid) / _MIB for name, pid in pids.items()}
    for column in (*spent.values(), *held.values()):
        column[_SUPERVISOR] = column[_ALL] - sum(value for name, value in column.items() if name != _ALL)
    return spent, held


def _list_pids(cell: Cell) -> dict[str, int]:
    """Return the pids of a cell by name. `all` is the supervisor, whose children are all the others."""
    pids = {name: each.pid for name, each in Supervisor(cell).processes().items() if each.pid}
    return pids | {_ALL: psutil.Process(pids["gateway"]).ppid()}


def _measure_memory(pid: int) -> int:
    """Return the memory of a process and its children; shared memory is divided between them."""
    root = psutil.Process(pid)
    return sum(each.memory_full_info().pss for each in (root, *root.children(recursive=True)))
