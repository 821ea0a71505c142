"""`./qiaotou hosts`."""

from pathlib import Path

import click

from ops.cell import Cell
from ops.commands.common import cell_option, format_up_command, require_cell
from ops.runtime import hosts
from ops.runtime.display import Display

_shared_argument = click.argument(
    "shared", type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path)
)
_address_option = click.option(
    "--address", required=True, help="This machine's IPv4 address, for the proxy and the other hosts."
)


@click.group("hosts")
def commands() -> None:
    """Run the cell on several machines: docs/operator/two-hosts.md."""


@commands.command()
@cell_option
@_shared_argument
@_address_option
def share(folder: Path, shared: Path, address: str) -> None:
    """Move the cell's uploads, keys and settings to the folder SHARED, so that other hosts can join."""
    cell = require_cell(folder)
    display = Display()
    with cell.locked("cell"), display.stage("Moving uploads, keys and settings"):
        hosts.share(cell, shared, address)
    display.print(f"Back them up from {shared} from now on.")
    _show_next_step(folder, display)


@commands.command()
@cell_option
@_shared_argument
@_address_option
def join(folder: Path, shared: Path, address: str) -> None:
    """Make this machine a host of the cell in the folder SHARED."""
    cell = Cell(folder)
    with cell.locked("cell"):
        hosts.join(cell, shared, address)
    _show_next_step(folder, Display())


@commands.command("list")
@cell_option
def list_(folder: Path) -> None:
    """Show the hosts, and whether their gateways answer."""
    rows = [
        (each.gateway, "running" if hosts.is_running(each) else "no answer", each.version)
        for each in require_cell(folder).hosts
    ]
    if rows:
        Display().table("Hosts", ("address", "state", "version"), rows)
    else:
        click.echo("The cell runs on this machine only.")


@commands.command()
@cell_option
@click.argument("address")
def remove(folder: Path, address: str) -> None:
    """Forget a host that will not come back, which ends its alert."""
    hosts.remove(require_cell(folder), address.partition(":")[0])
    click.echo("Removed. Also take it out of the proxy, and end its access to the shared folder and servers.")


def _show_next_step(folder: Path, display: Display) -> None:
    gateway = hosts.find_this_host(Cell(folder)).gateway
    display.print(f"Start this host with {format_up_command(folder)}, and name {gateway} in the proxy.")
