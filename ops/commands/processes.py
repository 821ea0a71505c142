"""`./qiaotou processes`."""

from pathlib import Path

import click

from ops.cell import SERVICES
from ops.commands.common import cell_option, require_cell
from ops.process_counts import GATEWAY, get_max_processes, read_counts
from ops.runtime.display import Display
from ops.runtime.reconfiguration import change_process_counts


@click.command()
@cell_option
@click.argument("counts", nargs=-1, metavar="[NAME=NUMBER]...")
def processes(folder: Path, counts: tuple[str, ...]) -> None:
    """Set how many processes share the work of a service or of the gateway, e.g. intake=2 gateway=2.

    A running cell starts and stops them at once. The numbers are kept for later starts and upgrades.
    """
    cell = require_cell(folder)
    display = Display()
    wanted = read_counts(counts, services=SERVICES)
    if wanted:
        with cell.locked("cell"):
            change_process_counts(cell, display, wanted)
    known = cell.process_counts
    rows = [
        (name, str(known.get(name, 1)), str(get_max_processes(name, SERVICES)))
        for name in (*SERVICES, GATEWAY)
    ]
    display.table("Processes", ("name", "number", "at most"), rows)
