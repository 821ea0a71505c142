"""`./qiaotou department`: adds, removes and changes departments of a running cell."""

import json
from pathlib import Path

import click
import msgspec

from ops.admin.departments import DepartmentAdmin, is_built_in
from ops.cell import Cell
from ops.commands.common import cell_option, is_help, require_cell
from ops.commands.department_listener import close, open_
from ops.errors import OperatorError
from ops.runtime.department_settings import format_load_command
from ops.runtime.display import Display


@click.group("department")
@cell_option
@click.pass_context
def commands(context: click.Context, folder: Path) -> None:
    """Manage the departments 区直部门 of a running cell and the access of their software."""
    if not is_help(context):
        context.obj = require_cell(folder)


commands.add_command(open_)
commands.add_command(close)


@commands.command("list")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON array.")
@click.pass_obj
def list_(cell: Cell, *, as_json: bool) -> None:
    """List the departments with the state of their queues."""
    found = DepartmentAdmin(cell, Display(quiet=True)).all()
    if as_json:
        click.echo(json.dumps(msgspec.to_builtins(found), ensure_ascii=False))
        return
    columns = ("code", "中文", "English", "state", "waiting", "consumers")
    rows = [
        (
            each.code,
            each.name_zh,
            each.name_en,
            each.state,
            _format_queue_length(each.waiting),
            str(each.consumers),
        )
        for each in found
    ]
    Display().table(f"{len(found)} departments", columns, rows)


@commands.command()
@click.argument("code")
@click.option("--zh", help="Chinese name, required for a new department.")
@click.option("--en", help="English name, required for a new department.")
@click.pass_obj
def add(cell: Cell, code: str, zh: str | None, en: str | None) -> None:
    """Give department CODE (three to eight letters A to Z) access for software; add or restore it."""
    display = Display()
    DepartmentAdmin(cell, display).add(code, zh=zh, en=en)
    display.print(f"Start its software with    {format_load_command(cell, code)}")


@commands.command()
@click.argument("code")
@click.pass_obj
def rotate(cell: Cell, code: str) -> None:
    """Replace the broker password and the token of department CODE."""
    display = Display()
    DepartmentAdmin(cell, display).rotate(code)
    display.print(f"Restart its software with    {format_load_command(cell, code)}")


@commands.command()
@click.argument("code")
@click.option(
    "--drop-queue", is_flag=True, help="Delete the queue even if it holds messages; the orders are kept."
)
@click.option("--yes", is_flag=True, help="Also remove a department of the reference data.")
@click.pass_obj
def remove(cell: Cell, code: str, *, drop_queue: bool, yes: bool) -> None:
    """Revoke all access of department CODE, which no category or open order names; its past work is kept."""
    if is_built_in(code) and not yes:
        raise OperatorError(
            f"Cases are assigned to {code}, a department of the reference data. Add --yes to remove it."
        )
    display = Display()
    kept = DepartmentAdmin(cell, display).remove(code, drop_queue=drop_queue)
    if kept:
        display.print(f"{kept} messages are kept on its queue. Delete them with --drop-queue.")


def _format_queue_length(waiting: int | None) -> str:
    return "no queue" if waiting is None else str(waiting)
