"""`./qiaotou people`: imports of persons and their property, and the key that encrypts them."""

import json
import sys
from pathlib import Path
from typing import Any

import click
import msgspec
from rich.progress import Progress

from contracts.intake.views.exports import Language
from contracts.registry.views.imports import ImportState, ImportView
from contracts.registry.views.people import ImportKind
from contracts.row_faults import describe_row_fault
from ops.admin.people import PeopleAdmin
from ops.cell import Cell
from ops.commands.common import cell_option, format_restart_command, is_help, require_cell, sheet_option
from ops.errors import OperatorError
from ops.installation import COMMAND, adapt_commands
from ops.runtime.display import Display
from ops.runtime.hosts import check_all_stopped
from services.registry.residents.imports.sample import build_sample

_MAX_SHOWN = 10
_KIND = click.option(
    "--kind", type=click.Choice([each.value for each in ImportKind]), default=ImportKind.PERSONS.value
)
_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)
_ENDS = {
    ImportState.DONE: "Imported",
    ImportState.REFUSED: "Some rows have errors, so nothing was imported",
    ImportState.FAILED: "The import failed several times, and nothing was imported: see registry's log",
}


@click.group()
@cell_option
@click.pass_context
def people(context: click.Context, folder: Path) -> None:
    """Import persons and their property 居民信息, and manage the encryption of their data."""
    if not is_help(context):
        context.obj = require_cell(folder)


@people.command("rotate-key")
@click.pass_obj
def rotate_key(cell: Cell) -> None:
    """Create a new encryption key, which is used from the next start on."""
    # A host that is still running could not read what a restarted one encrypts.
    check_all_stopped(cell, "A new key")
    version = cell.secrets.rotate_sealing_key()
    click.echo(f"Key {version} is used from the next start on.")
    click.echo(adapt_commands(f"Restart the cell: {format_restart_command(cell.folder)}"))
    click.echo(f"Update the copy of the keys: {COMMAND} backup --keys FILE.")
    click.echo("Existing records are encrypted with it in the background, a thousand persons a minute.")


@people.command("import")
@click.argument("path", metavar="FILE", type=_FILE)
@click.option("--community", help="Import for one community, such as c02.  [default: the whole district]")
@_KIND
@sheet_option
@click.option("--correct", is_flag=True, help="Put persons on record right where the file differs.")
@click.option("--skip-faulty", is_flag=True, help="Import the right rows although others have errors.")
@click.option("--dry-run", is_flag=True, help="Only check the file.")
@click.option("--result", type=click.Path(path_type=Path), help="Write the rows with errors there (CSV).")
@click.option("--language", type=click.Choice([each.value for each in Language]), default=Language.ZH.value)
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.pass_obj
def import_(
    cell: Cell, /, path: Path, community: str | None, result: Path | None, *, as_json: bool, **terms: Any
) -> None:
    """Import the persons or units in FILE (Excel or CSV, up to 50,000 rows): all of its rows, or none."""
    if terms["correct"] and community is None:
        raise OperatorError("Records are corrected for one community at a time: add --community CODE.")
    admin = PeopleAdmin(cell, community)
    import_id = admin.start(path.read_bytes(), **terms)
    display = Display(quiet=as_json)
    with Progress(console=display.console, transient=True) as progress:
        task = progress.add_task("queued")
        for view in admin.follow(import_id):
            progress.update(task, description=view.state.value, total=view.rows, completed=view.handled)
    if result is not None and view.state is not ImportState.FAILED:
        result.write_bytes(admin.fetch_result(import_id))
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(view), ensure_ascii=False))
    else:
        _print_import_result(display, view, result)
    sys.exit(0 if view.state is ImportState.DONE else 1)


@people.command("sample")
@click.argument("path", metavar="FILE", type=click.Path(path_type=Path))
@_KIND
def sample_(path: Path, kind: str) -> None:
    """Write an empty table to fill in and import (.xlsx) to FILE."""
    path.write_bytes(build_sample(ImportKind(kind)))
    click.echo(f"{path} has the headings, and a second sheet that explains them.")


def _print_import_result(display: Display, view: ImportView, result: Path | None) -> None:
    columns = [(each.heading, each.read_as or "not used") for each in view.columns]
    display.table("Columns", ("heading", "read as"), columns)
    for each in (*view.faults[:_MAX_SHOWN], *view.warnings[:_MAX_SHOWN]):
        display.warning(f"Row {each.row}, {describe_row_fault(each.column, each.code, chinese=False)}")
    if view.warned:
        display.warning(f"{view.warned} rows have a cell that is left out. --result FILE lists all of them.")
    if view.faulty and result is None:
        display.warning(f"{view.faulty} rows have errors. --result FILE writes all of them to a table.")
    elif view.faulty:
        display.warning(
            f"{view.faulty} rows have errors. They are in {result}; put them right and import it."
        )
    ended = "Checked, nothing was imported" if view.dry_run else _ENDS[view.state]
    display.print(
        f"{ended}: {view.rows} rows, {view.new} new, {view.corrected} corrected, {view.known} known before."
    )
