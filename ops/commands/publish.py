"""`./qiaotou publish`."""

import shlex
from datetime import datetime
from pathlib import Path

import click

from ops.admin.publication import publish
from ops.commands.common import (
    cell_option,
    require_cell,
)
from ops.runtime.display import Display

_DAY = click.DateTime(("%Y-%m-%d",))


@click.command("publish")
@cell_option
@click.option("--from", "since", type=_DAY, required=True, help="The first day of reporting.")
@click.option("--to", "until", type=_DAY, required=True, help="The day after the last.")
@click.option(
    "--out", type=click.Path(path_type=Path), required=True, help="A folder that does not exist yet."
)
def publish_(folder: Path, since: datetime, until: datetime, out: Path) -> None:
    """Write the events, figures, seals and signed log of a period, which anyone can verify."""
    written = publish(require_cell(folder), since=since.date(), until=until.date(), folder=out)
    key = written.pop("key")
    rows = [(name, str(each["lines"]), str(each["sha256"])) for name, each in written.items()]
    display = Display()
    display.table("Published", ("file", "lines", "SHA-256"), rows)
    display.print(f"\nKey        {key}")
    display.print(f"Verify     .venv/bin/qiaotou-verify publication {shlex.quote(str(out))} --key {key}")
