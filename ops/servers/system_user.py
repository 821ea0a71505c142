"""The unprivileged system user of PostgreSQL and RabbitMQ, and a data folder that it can access.

PostgreSQL refuses to run as root, and RabbitMQ should not. An existing user is used; none is created. If it
cannot access the cell's folder, e.g. below a home directory with mode 0700, the data go to a private folder
under /var/lib, and `elsewhere` in the cell's folder links to it.
"""

import os
import pwd
import subprocess
from pathlib import Path

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import as_user

_ELSEWHERE = Path("/var/lib/qiaotou")
_CANDIDATES = ("qiaotou", "postgres", "rabbitmq", "nobody")


def is_root() -> bool:
    """Return whether this process runs as root, and so can start programs as another user."""
    return os.geteuid() == 0


def unprivileged_user(*preferred: str) -> str | None:
    """Return the user that a server runs as, or None for the current user. Raises: OperatorError."""
    if not is_root():
        return None
    for name in (*preferred, *_CANDIDATES):
        try:
            return pwd.getpwnam(name).pw_name
        except KeyError:
            continue
    raise OperatorError(
        "This machine has no unprivileged user to run servers. Run ./qiaotou as a user other than root."
    )


def owner(path: Path) -> str | None:
    """Return the unprivileged user who owns a path, if it exists and this process can act as that user."""
    try:
        return path.owner() if is_root() and path.stat().st_uid != 0 else None
    except (FileNotFoundError, KeyError):
        return None


def can_access(user: str | None, path: Path) -> bool:
    """Return whether a user may enter a folder or run a file."""
    if user is None:
        return os.access(path, os.X_OK)
    asked = subprocess.run(["test", "-x", str(path)], check=False, **as_user(user))  # type: ignore[call-overload]
    return bool(asked.returncode == 0)


def server_folder(cell: Cell, user: str | None) -> Path:
    """Return the folder for the servers' data, which is the cell's own if the user can access it."""
    link = cell.folder / "elsewhere"
    if link.is_symlink():
        return link.resolve()
    if can_access(user, cell.folder):
        return cell.folder
    folder = _ELSEWHERE / cell.digest
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o711)
    link.symlink_to(folder)
    return folder


def make_private_folder(path: Path, user: str | None) -> None:
    """Create a folder that only this user can access."""
    path.mkdir(parents=True, exist_ok=True)
    path.chmod(0o700)
    if user is not None:
        entry = pwd.getpwnam(user)
        os.chown(path, entry.pw_uid, entry.pw_gid)
