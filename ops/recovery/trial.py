"""Trial copies: restored cells that can be opened and looked at, but send nothing (ADR 0102)."""

from collections.abc import Iterator
from contextlib import contextmanager

from ops import settings
from ops.cell import TRIAL, Cell
from ops.errors import OperatorError
from ops.runtime.display import Display


def check_folder(cell: Cell, *, is_trial: bool) -> None:
    """Check that a restore turns neither a live cell into a trial copy nor the reverse.

    Raises: OperatorError.
    """
    if cell.is_trial and not is_trial:
        raise OperatorError(
            f"{cell.folder} is a trial copy, and stays one. For the live cell, stop and delete it first, or "
            "name another folder with --cell."
        )
    if is_trial and not cell.is_trial and _is_in_use(cell):
        raise OperatorError(
            f"{cell.folder} is not empty, and a copy must not replace anything. For a copy, name a new "
            "folder with --cell. For the district's live cell, add --live --replace."
        )


def _is_in_use(cell: Cell) -> bool:
    """Return whether the folder holds anything that must not be deleted with a trial copy."""
    empty = (cell.run, cell.logs, cell.media, cell.departments)
    entries = (*cell.folder.iterdir(), *cell.media.iterdir(), *cell.departments.iterdir())
    return any(each not in empty and each.name != f"download-{cell.digest}" for each in entries)


@contextmanager
def hide_live_settings(*, is_trial: bool) -> Iterator[None]:
    """For a trial, hide what this shell names of the live cell, such as its database and its broker."""
    with settings.hide_all_but(settings.TRIAL_NAMES if is_trial else settings.NAMES):
        yield


def mark(cell: Cell, *, live_command: str) -> None:
    """Make an empty cell a trial copy, for good. `live_command` restores the live cell from that backup."""
    (cell.shared / TRIAL).write_text(f"{live_command}\n", encoding="utf-8")


def show_notice(cell: Cell, display: Display) -> None:
    """Say that the cell is a copy, and what to run if the live one is lost."""
    display.warning(
        "This is a trial copy: it sends nothing and makes no backups. If the district's cell is lost, run:",
        "这是演练副本，不发消息，也不做备份。正式系统真的坏了，请运行：",
    )
    # The file that marks a copy holds the command. Up to 0.5.0 it held a sentence, which is not shown.
    saved = (cell.shared / TRIAL).read_text(encoding="utf-8").strip()
    display.command(saved if saved.startswith("./") else "./qiaotou restore --live --keys PLACE")
