"""`python -m tools.bench.idle`: measures the CPU time and memory of idle cells, side by side."""

import time
from pathlib import Path

import click
import psutil
from rich.console import Console
from rich.table import Table

from ops.cell import DEFAULT_FOLDER, Cell
from ops.runtime.supervision import Supervisor
from tools.bench import cpu

_MIB = 2**20
_AT_REST_AFTER_S = 20.0
_ALL, _SUPERVISOR = "all", "supervisor"


@click.command()
@click.option(
    "--cell",
    "folders",
    multiple=True,
    default=[DEFAULT_FOLDER],
    type=click.Path(path_type=Path),
    help="Its folder; give several to compare them.",
)
@click.option("--seconds", default=60.0, help="How long to measure.")
def main(folders: tuple[Path, ...], seconds: float) -> None:
    """Measure every process of running cells."""
    cells = [_list_pids(Cell(each)) for each in folders]
    # Timers slow down some time after the last change.
    time.sleep(_AT_REST_AFTER_S)
    before = [cpu.measure_seconds(pids) for pids in cells]
    time.sleep(seconds)
    after = [cpu.measure_seconds(pids) for pids in cells]
    columns = {}
    for folder, pids, first, last in zip(folders, cells, before, after, strict=True):
        columns[f"{folder.name}\nCPU ms a second"] = {
            name: 1000 * (last[name] - first[name]) / seconds for name in pids
        }
        columns[f"{folder.name}\nMB"] = {name: _measure_memory(pid) / _MIB for name, pid in pids.items()}
    for column in columns.values():
        column[_SUPERVISOR] = column[_ALL] - sum(value for name, value in column.items() if name != _ALL)
    table = Table("process", *columns)
    for name in (*sorted({name for pids in cells for name in pids} - {_ALL}), _SUPERVISOR, _ALL):
        table.add_row(name, *(f"{column.get(name, 0):.1f}" for column in columns.values()))
    Console(highlight=False).print(table)


def _list_pids(cell: Cell) -> dict[str, int]:
    """Return the cell's processes, and as `all` their parent."""
    pids = {name: each.pid for name, each in Supervisor(cell).processes().items() if each.pid}
    return pids | {_ALL: psutil.Process(pids["gateway"]).ppid()}


def _measure_memory(pid: int) -> int:
    """Return the memory of a process and its children; shared memory is divided between them."""
    root = psutil.Process(pid)
    return sum(each.memory_full_info().pss for each in (root, *root.children(recursive=True)))


if __name__ == "__main__":
    main()
