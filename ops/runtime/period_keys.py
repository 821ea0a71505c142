"""The cell's file of period keys; see `chassis.crypto.period_keys`."""

import os
from pathlib import Path

import msgspec

from chassis.crypto.period_keys import KeyFile, PeriodKeys, generate_file, read, replace
from ops.cell import Cell
from ops.cell_secrets import LostSecretsError

_VARIABLE = "QIAOTOU_PERIOD_KEYS"


def get_path(cell: Cell) -> Path:
    """Return the path of the key file; in containers an environment variable sets it."""
    return Path(os.environ.get(_VARIABLE) or cell.shared / "period-keys.json")


def ensure_file(cell: Cell) -> Path:
    """Return the key file's path, creating it on first use. Raises: LostSecretsError if it was lost."""
    path = get_path(cell)
    was_made = cell.shared / "period-keys-made"
    with cell.locked("period-keys"):
        if not path.exists():
            if was_made.exists():
                raise LostSecretsError(
                    f"{path} is missing, and without it no name can be read. Put it back from the copy of "
                    "the keys: ./qiaotou restore --keys FILE."
                )
            replace(path, generate_file())
        was_made.touch()
    return path


def read_if_exists(cell: Cell) -> KeyFile | None:
    """Return the content of the file, None if there is none yet."""
    path = get_path(cell)
    return read(path) if path.exists() else None


def restore_from(cell: Cell, copy: KeyFile | None) -> None:
    """Restore the keys from a copy of the key file.

    Its records of deleted persons, erasures and access are merged with those in the current file.
    """
    if copy is None:
        return
    known = read_if_exists(cell)
    if known is not None:
        access = copy.access.merge(known.access) if copy.has_same_keys(known) else copy.access
        copy = msgspec.structs.replace(
            copy, deleted=copy.deleted | known.deleted, erased=copy.erased | known.erased, access=access
        )
    replace(get_path(cell), copy)


def end_password(cell: Cell, password: str) -> None:
    """Record that a department's broker password has ended, so that no restore brings it back."""
    PeriodKeys(ensure_file(cell)).update_access(lambda known: known.end([password]))


def allow_earlier_periods(cell: Cell) -> None:
    """Make lookups try earlier periods too, since a restored database may use their keys."""
    known = read_if_exists(cell)
    if known is not None:
        replace(get_path(cell), msgspec.structs.replace(known, settled=0))
