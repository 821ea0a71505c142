"""Options and helpers that several commands share."""

import os
import shlex
import signal
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Any

import click

from contracts.tables import TableChoice
from ops import settings
from ops.cell import DEFAULT_FOLDER, MOVED_TO, Cell, refuse_dangling_link
from ops.errors import OperatorError
from ops.installation import shorten_for_help
from ops.owner import check_owner
from ops.runtime.mode import refuse_missing_production
from ops.runtime.systemd import find_unit
from ops.unused_folder import remove_if_unused

HELP = "qiaotou.help"
_YES, _NO = ("y", "yes", "是", "是的"), ("n", "no", "", "否", "不", "不是")


def cell_option[F: Callable[..., Any]](function: F) -> F:
    """Add the option `--cell` to a command, which receives the value as `folder` and the cell's settings."""
    return click.option(
        "--cell",
        "folder",
        type=click.Path(file_okay=False, readable=False, path_type=Path),
        default=DEFAULT_FOLDER,
        callback=_apply_settings,
        envvar="QIAOTOU_FOLDER",
        help=f"Folder of the cell, {shorten_for_help(DEFAULT_FOLDER)} by default.",
    )(function)


def sheet_option[F: Callable[..., Any]](function: F) -> F:
    """Add the option `--sheet` to a command that imports a file, which receives it as `choice`."""
    return click.option(
        "--sheet",
        "choice",
        type=click.IntRange(1),
        callback=lambda _context, _option, number: TableChoice(sheet=None if number is None else number - 1),
        help="Which of the sheets with rows to read, counted from 1, if several fit.",
    )(function)


def _apply_settings(context: click.Context, _option: click.Parameter, folder: Path) -> Path:
    if is_help(context):
        return folder
    # The container `restore` runs as root, and gives its files to the cell's user afterwards.
    if not settings.is_in_container():
        check_owner(folder, context.command_path.removeprefix(f"{context.find_root().command_path} "))
    refuse_dangling_link(folder)
    # A cell must stop even if its settings cannot be read.
    if context.command.name != "down":
        _refuse_replaced_cell(folder / MOVED_TO)
        context.find_root().with_resource(remove_if_unused(folder))
        context.find_root().with_resource(settings.apply_saved(folder))
    return folder


def _refuse_replaced_cell(marker: Path) -> None:
    if marker.is_file():
        raise OperatorError(
            f"A copy has replaced this cell: add --cell {shlex.quote(marker.read_text('utf-8'))}. To use the "
            f"old data anyway, delete {marker}."
        )


def save_shell_settings(cell: Cell, *, without: Collection[str] = ()) -> None:
    """Save the settings from this shell's environment in the cell, and print their names."""
    if changed := settings.save_environment(cell, without=without):
        click.echo(f"Saved from the environment for later starts: {', '.join(changed)}")


def format_up_command(folder: Path) -> str:
    """Return the command that starts the cell in this folder."""
    if settings.is_in_container():
        return "docker compose up --detach --wait"
    unit = find_unit(folder)
    return f"systemctl start {unit} (as root)" if unit else f"./qiaotou up{format_cell_option(folder)}"


def format_restart_command(folder: Path) -> str:
    """Return the command that stops the cell in this folder and starts it again."""
    if unit := find_unit(folder):
        return f"systemctl restart {unit} (as root)"
    return f"./qiaotou down{format_cell_option(folder)} && ./qiaotou up --detach{format_cell_option(folder)}"


def format_cell_option(folder: Path) -> str:
    """Return the `--cell` option to append to a printed command, or nothing for the default folder."""
    is_default = folder.resolve() == DEFAULT_FOLDER.resolve() and "QIAOTOU_FOLDER" not in os.environ
    return "" if is_default else f" --cell {shlex.quote(str(folder))}"


def require_cell(folder: Path) -> Cell:
    """Return the cell in this folder. Raises: OperatorError where there is none; nothing is created."""
    if not Cell.exists(folder):
        refuse_missing_production(folder)
        raise OperatorError(
            f"There is no cell in {folder}. Name yours with --cell, or start a new one with ./qiaotou up."
        )
    return Cell(folder)


def confirm(question: str, zh: str = "") -> None:
    """Ask whether to go on. Raises: click.Abort unless the answer is yes."""
    if not is_confirmed(question, zh):
        raise click.Abort


def is_confirmed(question: str, zh: str = "") -> bool:
    """Ask a question that is answered in English or Chinese; no answer means no."""
    if zh:
        click.echo(zh)
    while True:
        answer = click.prompt(question, default="n", show_default=False, prompt_suffix=" [y/N]: ")
        if answer.strip().lower() in (*_YES, *_NO):
            return answer.strip().lower() in _YES
        click.echo("Answer y or n. 请输入“是”或“否”。")


def is_help(context: click.Context) -> bool:
    """Return whether the command line only asks for a subcommand's help, which needs no cell."""
    return bool(context.meta.get(HELP))


def ignore_interrupts() -> None:
    """Ignore Ctrl-C and SIGTERM from now on: an interrupted shutdown would leave processes behind."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_IGN)


def interrupt_on_sigterm(*, hangup: bool = False) -> None:
    """Treat SIGTERM, and with `hangup` a lost terminal, as Ctrl-C, so that a command cleans up."""

    def interrupt(_number: int, _frame: object) -> None:
        raise KeyboardInterrupt

    signal.signal(signal.SIGTERM, interrupt)
    if hangup and signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:
        signal.signal(signal.SIGHUP, interrupt)
