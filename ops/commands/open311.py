"""`./qiaotou open311`: the keys of programs that report by Open311."""

from pathlib import Path

import click

from gateway import tokens
from ops.cell import Cell
from ops.commands.common import cell_option, is_help, require_cell
from ops.runtime.department_settings import open_sessions
from ops.servers.servers import Servers


@click.group("open311")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Issue and revoke the keys of programs that report by Open311 GeoReport v2."""
    if not is_help(context):
        context.obj = require_cell(folder)


@commands.command()
@click.argument("program")
@click.option("--days", default=tokens.DAYS, show_default=True, type=click.IntRange(1, 3650))
@click.pass_obj
def issue(cell: Cell, program: str, days: int) -> None:
    """Print a new api_key for PROGRAM. Earlier ones stay valid."""
    with open_sessions(Servers(cell)) as sessions:
        click.echo(tokens.issue_key(sessions, program, days=days))


@commands.command()
@click.argument("program")
@click.pass_obj
def revoke(cell: Cell, program: str) -> None:
    """Revoke all keys of PROGRAM."""
    with open_sessions(Servers(cell)) as sessions:
        click.echo(f"{tokens.revoke_keys(sessions, program)} revoked")
