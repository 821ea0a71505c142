"""`python -m tools.bench.idle`: measures the CPU time and memory of an idle cell."""

import time
from pathlib import Path

import click
import psutil
from rich.console import Console
from rich.table import Table

from ops.cell import DEFAULT_FOLDER, Cell
from ops.runtime.status import list_components
from tools.bench import cpu

_MIB = 2**20
_AT_REST_AFTER_S = 20.0


@click.command()
@click.option("--cell", "folder", default=DEFAULT_FOLDER, type=click.Path(path_type=Path), help="Its folder.")
@click.option("--seconds", default=30.0, help="How long to measure.")
def main(folder: Path, seconds: float) -> None:
    """Measure every process of a cell that is running."""
    pids = {each.name: each.pid for each in list_components(Cell(folder)) if each.pid}
    # Timers slow down some time after the last change.
    time.sleep(_AT_REST_AFTER_S)
    before = cpu.measure_seconds(pids)
    time.sleep(seconds)
    after = cpu.measure_seconds(pids)
    spent = {name: 1000 * (after[name] - before[name]) / seconds for name in pids}
    held = {name: _measure_memory(pid) / _MIB for name, pid in pids.items()}
    table = Table("process", "CPU ms a second", "MB")
    for name in sorted(pids, key=spent.__getitem__, reverse=True):
        table.add_row(name, f"{spent[name]:.1f}", f"{held[name]:.0f}")
    table.add_row("all", f"{sum(spent.values()):.1f}", f"{sum(held.values()):.0f}", style="bold")
    Console(highlight=False).print(table)


def _measure_memory(pid: int) -> int:
    """Return the memory of a process and its children; shared memory is divided between them."""
    root = psutil.Process(pid)
    return sum(each.memory_full_info().pss for each in (root, *root.children(recursive=True)))


if __name__ == "__main__":
    main()
