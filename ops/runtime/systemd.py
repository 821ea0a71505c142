"""Remembers whether systemd runs a cell, so that printed advice uses `systemctl` for it."""

import os
from pathlib import Path

from ops.cell import Cell

# deploy/systemd/qiaotou.service sets it to its own name.
VARIABLE = "QIAOTOU_UNIT"
_RECORD = Path("run", "systemd-unit")


def find_unit(folder: Path) -> str | None:
    """Return the unit that last started the cell in this folder, or None if that was done by hand."""
    record = folder / _RECORD
    return record.read_text(encoding="utf-8") if record.is_file() else None


def is_service() -> bool:
    """Return whether systemd runs this command."""
    return bool(os.environ.get(VARIABLE))


def record_start(cell: Cell) -> str | None:
    """Record who starts the cell now; return a warning if somebody does by hand what systemd did before."""
    before = find_unit(cell.folder)
    record = cell.folder / _RECORD
    if unit := os.environ.get(VARIABLE, "").removesuffix(".service"):
        record.write_text(unit, encoding="utf-8")
        return None
    record.unlink(missing_ok=True)
    return before and (
        "Started by hand, this cell runs outside its service, which neither guards nor restarts it. To hand "
        f"it back, stop it with ./qiaotou down, and run as root: systemctl start {before}"
    )
