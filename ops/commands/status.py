"""`./qiaotou status`."""

import json
import sys
from pathlib import Path

import click
import msgspec

from ops.commands.common import (
    cell_option,
    require_cell,
)
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.runtime.problems import read_state, read_stopped_state
from ops.runtime.status import OK, list_components
from ops.runtime.supervision import Supervisor


@click.command()
@cell_option
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def status(folder: Path, *, as_json: bool) -> None:
    """Show the state of each component, and the alerts; exit with 1 unless all components are healthy."""
    cell = require_cell(folder)
    display = Display(quiet=as_json)
    found = list_components(cell)
    healthy = all(each.state == OK for each in found)
    display.print_components(found)
    state = read_state(cell, found) if Supervisor(cell).is_running() else read_stopped_state(cell)
    if state.problems or healthy:
        display.print_problems(state)
    if as_json:
        facts = {"ok": healthy, "api": get_api_url(cell), "components": found, "problems": state.problems}
        click.echo(json.dumps(msgspec.to_builtins(facts), ensure_ascii=False))
    sys.exit(0 if healthy else 1)
