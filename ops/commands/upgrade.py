"""`./qiaotou upgrade`."""

from pathlib import Path

import click

from ops.commands.common import (
    cell_option,
    interrupt_on_sigterm,
    require_cell,
    save_shell_settings,
)
from ops.runtime.display import Display
from ops.settings import SERVERS
from ops.upgrade.postgresql import upgrade_postgresql
from ops.upgrade.rabbitmq import upgrade_rabbitmq
from ops.upgrade.release import show_plan, upgrade


@click.command("upgrade")
@cell_option
@click.option("--dry-run", is_flag=True, help="Only list the migrations.")
@click.option(
    "--postgresql",
    is_flag=True,
    help="Bring the data of a stopped cell to a new major version of PostgreSQL instead.",
)
@click.option(
    "--programs",
    type=click.Path(file_okay=False, exists=True, resolve_path=True, path_type=Path),
    help="With --postgresql: the folder with the programs of the old version.",
)
@click.option(
    "--rabbitmq", is_flag=True, help="Replace the queues of a stopped cell that a new RabbitMQ cannot open."
)
def upgrade_(folder: Path, *, dry_run: bool, postgresql: bool, rabbitmq: bool, programs: Path | None) -> None:
    """Stop a running cell, migrate it, and start it with the current code and settings."""
    if dry_run + postgresql + rabbitmq > 1:
        raise click.UsageError("Give only one of --dry-run, --postgresql and --rabbitmq.")
    cell = require_cell(folder)
    with cell.locked("cell"):
        if postgresql:
            upgrade_postgresql(cell, Display(), programs=programs)
        elif rabbitmq:
            upgrade_rabbitmq(cell, Display())
        elif dry_run:
            show_plan(cell, Display())
        else:
            interrupt_on_sigterm(hangup=True)
            upgrade(cell, Display())
            # A running cell stays with its servers, whatever this shell names.
            save_shell_settings(cell, without=SERVERS)
