"""The cell's file of keys that are destroyed after a while: see `chassis.crypto.period_keys`."""

import os
from pathlib import Path

import msgspec

from chassis.crypto.period_keys import KeyFile, new_file, read, replace
from ops.cell import Cell, LostSecretsError

_VARIABLE = "QIAOTOU_PERIOD_KEYS"


def path_of(cell: Cell) -> Path:
    """Return where the file is; in containers a variable says so."""
    return Path(os.environ.get(_VARIABLE) or cell.folder / "period-keys.json")


def made(cell: Cell) -> Path:
    """Return the file, created on first use. Raises: LostSecretsError, since a new one would open no data."""
    path, was_made = path_of(cell), cell.folder / "period-keys-made"
    with cell.locked("period-keys"):
        if not path.exists():
            if was_made.exists():
                raise LostSecretsError(
                    f"{path} is missing, and without it no name can be read. Put it back from the copy of "
                    "the keys: ./qiaotou restore --keys FILE."
                )
            replace(path, new_file())
        was_made.touch()
    return path


def kept(cell: Cell) -> KeyFile | None:
    """Return the content of the file, None if there is none yet."""
    path = path_of(cell)
    return read(path) if path.exists() else None


def put_back(cell: Cell, copy: KeyFile | None) -> None:
    """Take over the keys of a copy, and remember everybody whom either file knows as deleted."""
    if copy is None:
        return
    known = kept(cell)
    if known is not None:
        copy = msgspec.structs.replace(copy, deleted=copy.deleted | known.deleted)
    replace(path_of(cell), copy)


def expect_earlier(cell: Cell) -> None:
    """Let people be found in a restored database, whose data may have been encrypted in an earlier period."""
    known = kept(cell)
    if known is not None:
        replace(path_of(cell), msgspec.structs.replace(known, settled=0))
