"""Removes the empty cell that a refused command has created, which would block the real one."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ops.cell import Cell

_CREATED_ON_FIRST_USE = frozenset({"run", "log", "media", "departments"})


@contextmanager
def remove_if_unused(folder: Path) -> Iterator[None]:
    """Remove the folders of a cell that the block has created, unless it has stored something."""
    if Cell.exists(folder):
        yield
        return
    existed = folder.exists()
    before = set(folder.glob("*"))
    try:
        yield
    finally:
        with suppress(OSError):
            added = set(folder.iterdir()) - before
            if all(map(_is_unused, added)):
                for each in added:
                    shutil.rmtree(each)
                if not existed:
                    folder.rmdir()


def _is_unused(path: Path) -> bool:
    return path.name in _CREATED_ON_FIRST_USE and all(each.suffix == ".lock" for each in path.iterdir())
