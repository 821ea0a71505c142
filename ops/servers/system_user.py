"""The unprivileged system user of PostgreSQL and RabbitMQ, and a data folder that it can access.

PostgreSQL refuses to run as root, and RabbitMQ should not. An existing user is used; none is created. If it
cannot access the cell's folder, e.g. below a home directory with mode 0700, the data go to a private folder
under /var/lib, and `elsewhere` in the cell's folder links to it.
"""

import os
import pwd
import subprocess
import tempfile
from pathlib import Path

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import build_user_arguments

_ELSEWHERE = Path("/var/lib/qiaotou")
_CANDIDATES = ("qiaotou", "postgres", "rabbitmq", "nobody")


def is_root() -> bool:
    """Return whether this process runs as root, and so can start programs as another user."""
    return os.geteuid() == 0


def choose_unprivileged_user(*preferred: str) -> str | None:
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


def find_owner(path: Path) -> str | None:
    """Return the unprivileged user who owns a path, if it exists and this process can act as that user."""
    try:
        return path.owner() if is_root() and path.stat().st_uid != 0 else None
    except FileNotFoundError, KeyError:
        return None


def can_access(user: str | None, path: Path) -> bool:
    """Return whether a user may enter a folder or run a file."""
    if user is None:
        return os.access(path, os.X_OK)
    asked = subprocess.run(["test", "-x", str(path)], check=False, **build_user_arguments(user))  # type: ignore[call-overload]
    return bool(asked.returncode == 0)


def choose_server_folder(cell: Cell, user: str | None) -> Path:
    """Return the folder for the servers' data, which is the cell's own if the user can access it.

    Raises: OperatorError if the cell was moved so that the servers would start without their data.
    """
    link = cell.folder / "elsewhere"
    if link.is_symlink():
        if not link.exists():
            raise OperatorError(
                f"The cell's databases and queues were in {link.resolve()}, which does not exist. Copy that "
                f"folder to this machine. To restore a backup instead, delete the link {link} first."
            )
        return link.resolve()
    if link.is_dir():
        return link
    if can_access(user, cell.folder):
        return cell.folder
    if (cell.folder / "postgres").exists() or (cell.folder / "rabbitmq").exists():
        raise OperatorError(
            f"The system user {user} cannot reach its data in {cell.folder}. Run chmod o+x on that folder "
            "and on those above it."
        )
    _ELSEWHERE.mkdir(parents=True, exist_ok=True)
    # The path alone is not unique: a cell that was moved away from it still uses its own folder.
    folder = Path(tempfile.mkdtemp(prefix=f"{cell.digest}-", dir=_ELSEWHERE))
    folder.chmod(0o711)
    link.symlink_to(folder)
    return folder


def make_private_folder(path: Path, user: str | None) -> None:
    """Create a folder that only this user can access."""
    path.mkdir(parents=True, exist_ok=True)
    path.chmod(0o700)
    if user is not None:
        entry = pwd.getpwnam(user)
        # A copy that root made without its owners belongs to root throughout.
        copied = list(path.rglob("*")) if path.stat().st_uid == 0 else []
        for each in (*copied, path):
            os.chown(each, entry.pw_uid, entry.pw_gid, follow_symlinks=False)
