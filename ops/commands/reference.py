"""`./qiaotou reference`: changes the district's reference data while the cell runs."""

import json
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

import click
import msgspec

from contracts.envelope import uuid7
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.commands.reference import LoadReference
from contracts.registry.views.outlines import MERIDIANS_DEG, Coordinates
from contracts.registry.views.reference import ChangedField, ReferenceChange, ReferenceKind
from contracts.tables import TableChoice
from ops.admin.reference import ReferenceAdmin
from ops.commands.common import cell_option, is_help, require_cell, sheet_option
from ops.installation import COMMAND
from ops.runtime.display import Display
from ops.servers.servers import Servers

_DAY = click.DateTime(("%Y-%m-%d",))
_TABLES = {
    "categories": ReferenceKind.CATEGORY,
    "departments": ReferenceKind.DEPARTMENT,
    "places": ReferenceKind.PLACE,
}
_COLUMNS = ("from", "version", "kind", "code", "name", "changed", "by")


@click.group("reference")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Change categories 类别, responsible departments, communities, grids and working hours."""
    if not is_help(context):
        context.obj = ReferenceAdmin(Servers(require_cell(folder)).databases)


@commands.command("import")
@click.argument("path", metavar="FILE", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--from", "first_day", type=_DAY, help="The first day on which it holds, today by default.")
@click.option(
    "--coordinates",
    type=click.Choice([each.value for each in Coordinates], case_sensitive=False),
    default=Coordinates.WGS_84.value,
    show_default=True,
    help="Those of positions in degrees.",
)
@click.option(
    "--meridian",
    type=click.Choice(MERIDIANS_DEG),
    metavar="DEGREES",
    help="The central meridian of outlines in metres that do not name their zone, such as 114.",
)
@sheet_option
@click.option("--leave-unmatched", is_flag=True, help="Leave out outlines of no known place.")
@click.option("--allow-far", is_flag=True, help="Accept outlines far from the district's other places.")
@click.option("--dry-run", is_flag=True, help="Only show what would change.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.pass_obj
def import_(
    admin: ReferenceAdmin,
    path: Path,
    first_day: datetime | None,
    *,
    choice: TableChoice,
    coordinates: str,
    meridian: int | None,
    leave_unmatched: bool,
    allow_far: bool,
    dry_run: bool,
    as_json: bool,
) -> None:
    """Add and change what FILE contains: all of its rows, or none. Other items stay as they are."""
    on = None if first_day is None else first_day.date()
    content = path.read_bytes()
    system = Coordinates(coordinates)
    if not (meridian or leave_unmatched or allow_far):
        table = LoadReference(command_id=uuid7(), content=content, on=on, coordinates=system, choice=choice)
        done = admin.load(table, dry_run=dry_run)
    elif on is None:
        outlines = LoadOutlines(
            command_id=uuid7(),
            content=content,
            coordinates=system,
            meridian_deg=meridian,
            leave_unmatched=leave_unmatched,
            allow_far=allow_far,
        )
        done = admin.load(outlines, dry_run=dry_run)
    else:
        raise click.UsageError("Outlines hold from today on: leave out --from.")
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(done), ensure_ascii=False))
    elif done.items:
        Display().table(
            f"{len(done.items)} {'would change' if dry_run else 'changed'}", *_format_changes(done.items)
        )
    else:
        click.echo("Nothing changes: the cell has all of this.")


@commands.command()
@click.argument("hours")
@click.option("--from", "first_day", type=_DAY, required=True, help="The first day on which they hold.")
@click.pass_obj
def hours(admin: ReferenceAdmin, hours: str, first_day: datetime) -> None:
    """Set the working HOURS of every working day, such as 08:30-12:00,14:30-18:00."""
    change = admin.set_hours(hours, on=first_day.date())
    click.echo(f"A working day is {change.name_en} from {change.on} on. What is due by now stays due.")


@commands.command()
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.pass_obj
def changes(admin: ReferenceAdmin, *, as_json: bool) -> None:
    """List the version and every change, planned ones too, the latest first."""
    found = admin.list_changes()
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(found), ensure_ascii=False))
        return
    Display().table(f"Version {found.version}", *_format_changes(found.items))


@commands.command()
@click.argument("table", type=click.Choice(list(_TABLES)))
@click.argument("path", metavar="FILE", type=click.Path(dir_okay=False, path_type=Path))
@click.pass_obj
def export(admin: ReferenceAdmin, table: str, path: Path) -> None:
    """Write the present categories, departments or places to FILE (CSV), to change and import them."""
    # Excel recognises UTF-8 by its byte order mark.
    path.write_text(admin.export_table(_TABLES[table]), encoding="utf-8-sig", newline="")
    click.echo(f"{path} can be changed in a spreadsheet: {COMMAND} reference import {path} --dry-run")


def _format_changes(found: Iterable[ReferenceChange]) -> tuple[tuple[str, ...], list[tuple[str, ...]]]:
    return _COLUMNS, [
        (
            each.on.isoformat(),
            "planned" if each.version is None else str(each.version),
            each.kind.value,
            each.code,
            each.name_zh,
            ", ".join(map(_format_field_change, each.fields)),
            each.by,
        )
        for each in found
    ]


def _format_field_change(changed: ChangedField) -> str:
    return f"{changed.field}: {changed.before or '–'} → {changed.after or '–'}"
