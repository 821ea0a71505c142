"""Where a cell's backups and keys go, and the connection to both places."""

import shlex
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from ops.backup import places
from ops.backup.restic import Repository, S3Access
from ops.cell import BACKUP_KEYS, BACKUPS, MOVED_TO, Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.recovery import archive
from ops.runtime.backup_schedule import get_target_file

# The files in the key place.
KEYS, VOTE_KEYS, PASSWORD, POINTER = "keys.json", "keys.json.votes", "restic-password", "repository.json"
# Releases up to 0.5.0 kept the ballots of running secret votes there.
BALLOTS = "keys.json.ballots"
_SSH = (
    "BatchMode=yes",
    "ConnectTimeout=20",
    "ServerAliveInterval=30",
    "StrictHostKeyChecking=accept-new",
    "LogLevel=ERROR",
)


class Pointer(msgspec.Struct, frozen=True, kw_only=True):
    """The file in the key place that describes the repository.

    `writer` is a random id of the cell that writes the backups.
    """

    repository: str
    s3: S3Access | None
    writer: str


class Target(msgspec.Struct, frozen=True, kw_only=True):
    """The addresses and credentials of the backup repository and of the key place, which stores the keys.

    The target is in no backup, so that a restored copy never overwrites the keys of the live cell.
    """

    keys: str
    repository: str = ""
    password: str = ""
    s3: S3Access | None = None
    writer: str = ""
    # Where the cell was when it last backed up, to tell a copy of its folder from a move.
    machine: str = ""
    folder: str = ""
    ssh_key: str = ""
    known_hosts: str = ""


class Connection:
    """A connection to a target's repository and key place. `folder` is a private folder for ssh's files."""

    def __init__(self, target: Target, folder: Path) -> None:
        self.target = target
        self.folder = folder
        self.known_hosts = folder / "known_hosts"
        self.known_hosts.write_text(target.known_hosts)
        options = [*_SSH, f"UserKnownHostsFile={self.known_hosts} ~/.ssh/known_hosts"]
        if target.ssh_key:
            archive.write(folder / "identity", target.ssh_key.encode())
            options += [f"IdentityFile={folder / 'identity'}", "IdentitiesOnly=yes"]
        self._ssh_options = [f"-o{each}" for each in options]
        place = places.parse(target.keys, self._ssh_options)
        if isinstance(place, places.Bucket):
            raise OperatorError(
                "A bucket may keep old versions, so it cannot hold keys. Give --keys a mounted folder or "
                "an SFTP address."
            )
        self.key_place = place

    def open_repository(self, *, cache: Path | None = None) -> Repository:
        """Return the repository. Raises: OperatorError."""
        place = places.parse(self.target.repository, self._ssh_options)
        return Repository(place, self.target.password, self.target.s3, cache=cache or self.folder / "cache")

    def fetch(self, into: Path, *names: str) -> None:
        """Copy those of these files that the key place has. Raises: OperatorError."""
        self.key_place.get(sorted(self.key_place.list_names().intersection(names)), into)

    def read_pointer(self, fetched: Path) -> Pointer:
        """Return the pointer among fetched files. Raises: OperatorError."""
        try:
            return msgspec.json.decode((fetched / POINTER).read_bytes(), type=Pointer)
        except (FileNotFoundError, msgspec.MsgspecError) as error:
            raise self._build_missing_error(POINTER) from error

    def discover(self) -> None:
        """Fill in the repository's missing details from the key place. Raises: OperatorError."""
        self.fetch(self.folder, POINTER, PASSWORD)
        pointer = self.read_pointer(self.folder)
        if not (self.folder / PASSWORD).exists():
            raise self._build_missing_error(PASSWORD)
        self.target = msgspec.structs.replace(
            self.target,
            repository=self.target.repository or pointer.repository,
            s3=self.target.s3 or pointer.s3,
            password=(self.folder / PASSWORD).read_text().strip(),
        )

    def _build_missing_error(self, name: str) -> OperatorError:
        return OperatorError(
            f"{self.key_place} has no readable {name}. Check that it is the place of the keys, and is "
            "mounted. If its files are lost, repeat ./qiaotou backup setup on the live cell."
        )


@contextmanager
def connect(target: Target) -> Iterator[Connection]:
    """Yield a connection to a target. Raises: OperatorError."""
    with tempfile.TemporaryDirectory(prefix="qiaotou-backup-") as folder:
        yield Connection(target, Path(folder))


def load(cell: Cell) -> Target:
    """Return a cell's target: the one that was set up, or else the local one. Raises: OperatorError."""
    cell.refuse_if_trial("makes no backups")
    try:
        return msgspec.json.decode(get_target_file(cell).read_bytes(), type=Target)
    except FileNotFoundError:
        return build_local(cell)
    except msgspec.MsgspecError as error:
        raise OperatorError(
            f"{get_target_file(cell)} is damaged. Repeat ./qiaotou backup setup with --take-over."
        ) from error


def build_local(cell: Cell) -> Target:
    """Return the target for backups inside the cell's folder, wherever that folder is now."""
    return Target(keys=str(cell.folder / BACKUP_KEYS), repository=str(cell.folder / BACKUPS))


def is_on_own_disk(cell: Cell, address: str) -> bool:
    """Return whether a place would be lost with the cell's disk."""
    place = places.parse(address)
    try:
        return isinstance(place, places.Folder) and place.path.stat().st_dev == cell.folder.stat().st_dev
    except OSError:
        # The next use of the place reports the error.
        return False


def save(cell: Cell, target: Target) -> None:
    """Save a cell's target."""
    located = msgspec.structs.replace(target, machine=_read_machine_id(), folder=str(cell.folder))
    replace_private(get_target_file(cell), msgspec.json.encode(located).decode())


def is_copy(cell: Cell, target: Target) -> bool:
    """Return whether this cell is a copy of the one that saved the target, which may still exist."""
    original = Path(target.folder) / get_target_file(cell).name
    return target.machine != _read_machine_id() or (
        original.exists() and not original.samefile(get_target_file(cell))
    )


def is_displaced(cell: Cell, connection: Connection) -> bool:
    """Return whether this cell wrote its backups to the connection's key place, and another one does now.

    It is False if that cannot be read. Call `connection.discover` first, which fetches the writer's id.
    """
    with suppress(OperatorError):
        own = load(cell)
        is_same_place = bool(own.writer) and own.keys == str(connection.key_place)
        return is_same_place and connection.read_pointer(connection.folder).writer != own.writer
    return False


def load_as_writer(cell: Cell) -> Target:
    """Return the target of a cell that may write to it. Raises: OperatorError."""
    target = load(cell)
    if target == build_local(cell):
        return target
    if is_copy(cell, target):
        arguments = [target.repository, "--keys", target.keys, "--cell", str(cell.folder)]
        raise OperatorError(
            f"This cell is a copy of {target.folder}, and makes no backups. If it is the live one from now "
            f"on, run: ./qiaotou backup setup {shlex.join(arguments)} --take-over"
        )
    if target.folder != str(cell.folder):
        save(cell, target)
    return target


def retire_original(cell: Cell, target: Target) -> None:
    """Mark the folder from which this cell was copied, if it is on this machine, so that nobody starts it."""
    if target.machine == _read_machine_id() and target.folder and is_copy(cell, target):
        (Path(target.folder) / MOVED_TO).write_text(str(cell.folder), encoding="utf-8")


def _read_machine_id() -> str:
    path = Path("/etc/machine-id")
    return path.read_text("ascii").strip() if path.exists() else ""


@contextmanager
def open_work_folder(path: Path) -> Iterator[Path]:
    """Yield an empty private folder.

    The folder's name is fixed, so that the next run deletes the files that a killed run has left there.
    """
    shutil.rmtree(path, ignore_errors=True)
    places.Folder(path).create()
    try:
        yield path
    finally:
        shutil.rmtree(path, ignore_errors=True)
