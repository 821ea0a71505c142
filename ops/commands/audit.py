"""`./qiaotou audit`: verifies the audit log of access to personal data and of account changes."""

import sys
from pathlib import Path

import click
import psycopg

from chassis.processing.chain import find_unknown_hashes
from ops.admin import audit
from ops.commands.common import cell_option, require_cell
from ops.runtime.display import Display
from ops.servers.servers import Servers

_MAX_SHOWN = 20


@click.command("audit")
@cell_option
@click.option("--kept", multiple=True, metavar="HASH", help="A hash that an earlier check printed.")
def check(folder: Path, kept: tuple[str, ...]) -> None:
    """Verify the audit log of access to personal data and of account changes.

    Exits with 1 if an entry was changed, removed, added or moved.
    """
    cell = require_cell(folder)
    display = Display()
    with psycopg.connect(Servers(cell).databases.url("registry"), connect_timeout=10) as connection:
        found = list(audit.read(connection))
        heads = audit.read_logged_heads(connection, cell.logs)
    broken = [each for each in found if not each.stands]
    missing = find_unknown_hashes(found, [*kept, *heads])
    for each in broken[:_MAX_SHOWN]:
        display.error(f"{each.source} {each.entry} {each.fault}.")
    if missing:
        display.error(
            f"{len(missing)} hashes that were noted earlier belong to no entry, the last of them "
            f"{missing[-1]}: the end was removed, or the chain was rewritten."
        )
    if not broken and not missing:
        last = found[-1].hash.hex() if found else "-"
        display.print(f"[green]✓[/green] {len(found)} entries, intact up to [dim]{last}[/dim]")
    sys.exit(1 if broken or missing else 0)
