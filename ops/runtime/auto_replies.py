"""Starts the program by which the departments of a demo with sample cases answer new orders."""

import sys
from datetime import UTC, datetime
from pathlib import Path

from ops.cell import REPOSITORY, Cell
from ops.files import replace_private
from ops.program import CELL_VARIABLE, Program, RunningProgram

_NAME = "auto-replies"


def get_marker(cell: Cell) -> Path:
    """Return the file that records since when orders are answered automatically.

    The file is deleted with the cell's data.
    """
    return cell.departments / _NAME


def enable(cell: Cell) -> None:
    """Record that the sample cases are complete.

    Their orders stay open. Orders that are created later are answered automatically.
    """
    replace_private(get_marker(cell), datetime.now(UTC).isoformat())


def start(cell: Cell) -> None:
    """Start the automatic replies if the cell has sample cases. They stop with the cell's other processes."""
    if not get_marker(cell).exists():
        return
    program = Program(
        name=_NAME,
        command=(sys.executable, "-W", "ignore", "-m", "demo.auto_replies", str(cell.folder)),
        environment={CELL_VARIABLE: str(cell.folder)},
        directory=Path(REPOSITORY),
    )
    RunningProgram(program, cell.logs / f"{_NAME}.log")
