"""A cell is used by one system user, since it could not read the files that another would create."""

import os
import pwd
from pathlib import Path

from ops.errors import OperatorError

# Monitoring scripts run these as root, and must not stop unnoticed.
_OPEN_TO_ROOT = frozenset({"status", "doctor"})


def check_owner(folder: Path, command: str) -> None:
    """Check that the current user may run a command on the cell in this folder, if there is one.

    Raises: OperatorError.
    """
    if os.geteuid() == 0 and command in _OPEN_TO_ROOT:
        return
    owner = _find_owner(folder)
    if owner is not None and owner != os.geteuid():
        name = _get_name(owner)
        raise OperatorError(f"{folder} belongs to the user {name}. Run this command with sudo -u {name}.")


def give_to_folder_owner(file: Path) -> None:
    """Give a file that root has written in a cell to the cell's user, who has to write it again."""
    if os.geteuid() == 0:
        folder = file.parent.stat()
        os.chown(file, folder.st_uid, folder.st_gid, follow_symlinks=False)


def _find_owner(folder: Path) -> int | None:
    """Return the owner of the cell or, if a closed folder is in the way, of that folder."""
    try:
        return (folder / "run").stat().st_uid
    except PermissionError:
        real = Path(os.path.realpath(folder))
        # Unlike `Path.exists`, it does not raise for what is out of reach.
        return next(each for each in (real, *real.parents) if os.path.exists(each)).stat().st_uid  # noqa: PTH110
    except FileNotFoundError, NotADirectoryError:
        return None


def _get_name(uid: int) -> str:
    try:
        return pwd.getpwuid(uid).pw_name
    except KeyError:
        return f"'#{uid}'"
