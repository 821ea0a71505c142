"""The repository in the cell's own folder, which takes the backups until another one is set up."""

import hmac
import shutil
import time
from contextlib import suppress
from pathlib import Path

import msgspec

from ops.backup.places import Folder
from ops.backup.restic import RESERVE
from ops.backup.snapshots import KEEP_DAYS
from ops.backup.target import KEYS, PASSWORD, POINTER, VOTE_KEYS, Connection, Pointer, is_on_own_disk
from ops.cell import BACKUP_KEYS, BACKUPS, Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.recovery import keys


def prepare(cell: Cell, connection: Connection) -> None:
    """Create what is missing of the repository and its key place, and open it. Raises: OperatorError."""
    repository, key_place = cell.folder / BACKUPS, cell.folder / BACKUP_KEYS
    for each in (repository, key_place):
        Folder(each).create()
    # Derived, so that losing the key place does not lock a running cell out of its backups.
    password = hmac.new(cell.secrets.ensure(keys.SEAL).encode(), b"restic", "sha256").hexdigest()
    if (key_place / PASSWORD).exists() and (key_place / PASSWORD).read_text().strip() != password:
        raise OperatorError(
            f"{repository} and {key_place} hold the backups of another cell. Move both away, or bring that "
            "cell back with ./qiaotou restore --replace."
        )
    replace_private(key_place / PASSWORD, password)
    pointer = Pointer(repository=str(repository), s3=None, writer="")
    replace_private(key_place / POINTER, msgspec.json.encode(pointer).decode())
    connection.discover()
    if not (repository / "config").exists():
        connection.open_repository().create()


def retire(cell: Cell) -> None:
    """Delete the local backups of a cell that backs up elsewhere.

    The votes' keys are deleted at once, and the rest once the newest local backup has expired.
    """
    repository, key_place = cell.folder / BACKUPS, cell.folder / BACKUP_KEYS
    (key_place / VOTE_KEYS).unlink(missing_ok=True)
    if has_expired(repository / "snapshots") and is_on_own_disk(cell, str(repository)):
        # In containers these may be the operator's folders, with other files such as the copy of `init`.
        for name in (KEYS, PASSWORD, POINTER):
            Folder(key_place).delete(name)
        for name in ("config", RESERVE):
            Folder(repository).delete(name)
        for name in ("data", "index", "keys", "locks", "snapshots"):
            shutil.rmtree(repository / name, ignore_errors=True)
        for each in (repository, key_place):
            with suppress(OSError):
                each.rmdir()


def has_expired(folder: Path) -> bool:
    """Return whether a folder exists, and has not changed for as long as backups are kept."""
    return folder.exists() and time.time() - folder.stat().st_mtime > KEEP_DAYS * 86400


def find_cell(connection: Connection) -> Path | None:
    """Return the cell's folder if the connection leads to backups inside a cell's own folder, else None."""
    place = connection.key_place
    is_local = isinstance(place, Folder) and place.path.name == BACKUP_KEYS and Cell.exists(place.path.parent)
    return Path(place.path).parent if is_local else None
