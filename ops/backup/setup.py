"""Prepares a repository and a key place for a cell."""

import secrets
from contextlib import suppress
from pathlib import Path

import msgspec
from msgspec.structs import replace

from ops.backup import places, target
from ops.backup.places import Bucket, Folder, SftpFolder
from ops.backup.restic import RESERVE, S3Access
from ops.backup.target import KEYS, PASSWORD, POINTER, VOTE_KEYS, Connection, Pointer, Target
from ops.cell import BACKUP_KEYS, Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.recovery import keys

_SAME_PLACE_ERROR = (
    "The keys must not be stored with the backups: together they reveal all personal data. Give --keys a "
    "place that neither lies in the repository nor contains it."
)


def set_up(
    cell: Cell, wanted: Target, *, take_over: bool = False, s3_options: tuple[str, ...] = ()
) -> list[str]:
    """Prepare both places and save the target; return warnings. It can be repeated.

    `s3_options`, if any, replace those with which the bucket was used so far.

    Raises: OperatorError.
    """
    before = Target(keys="", password=secrets.token_urlsafe(32), writer=secrets.token_hex(16))
    with suppress(OperatorError):
        if (saved := target.load(cell)) != target.build_local(cell):
            before = replace(saved, writer=secrets.token_hex(16)) if target.is_copy(cell, saved) else saved
    wanted = replace(
        wanted,
        keys=str(places.parse(wanted.keys)),
        repository=str(places.parse(wanted.repository)),
        writer=before.writer,
    )
    if (wanted.repository, wanted.keys) == (before.repository, before.keys):
        wanted = replace(wanted, ssh_key=wanted.ssh_key or before.ssh_key, s3=wanted.s3 or before.s3)
    with (
        cell.locked("backup"),
        target.connect(wanted) as connection,
        target.open_work_folder(cell.run / "offsite") as work,
    ):
        if take_over and wanted.repository.startswith("s3:"):
            wanted = connection.target = replace(wanted, s3=_inherit_s3_access(connection))
        if wanted.s3 and s3_options:
            wanted = connection.target = replace(wanted, s3=replace(wanted.s3, options=s3_options))
        _create_places(cell, connection)
        connection.fetch(work, KEYS, PASSWORD, POINTER)
        _check_owner(cell, connection, work, take_over=take_over)
        # Before the repository exists, which nobody could open without it.
        if not (work / PASSWORD).exists():
            replace_private(work / PASSWORD, before.password)
            connection.key_place.put(work / PASSWORD)
        connection.target = replace(wanted, password=(work / PASSWORD).read_text().strip())
        connection.open_repository().create()
        pointer = Pointer(repository=wanted.repository, s3=wanted.s3, writer=wanted.writer)
        replace_private(work / POINTER, msgspec.json.encode(pointer).decode())
        for name in (KEYS, POINTER):
            connection.key_place.put(work / name)
        target.save(cell, replace(connection.target, known_hosts=connection.known_hosts.read_text()))
        # No backup updates the local key place from here on, so none would destroy a vote's key there.
        Folder(cell.folder / BACKUP_KEYS).delete(VOTE_KEYS)
    if take_over:
        target.retire_original(cell, before)
    return _list_warnings(cell, wanted, before)


def _inherit_s3_access(connection: Connection) -> S3Access | None:
    """Return the access to the bucket, completed from what the lost cell has left in the key place."""
    given = connection.target.s3
    try:
        connection.fetch(connection.folder, POINTER)
        left = connection.read_pointer(connection.folder)
    except OperatorError:
        # With a key of its own, a cell may move to a new key place.
        if given is None:
            raise
        return given
    if given and left.s3 and left.repository == connection.target.repository:
        return replace(given, options=given.options or left.s3.options)
    return given or left.s3


def _create_places(cell: Cell, connection: Connection) -> None:
    """Create the repository's folder and the key place; they must be separate and outside the cell."""
    repository = connection.open_repository()
    key_place = connection.key_place
    if places.is_overlapping(repository.place, key_place):
        raise OperatorError(_SAME_PLACE_ERROR)
    for each in (repository.place, key_place):
        if isinstance(each, Folder) and each.path.is_relative_to(cell.folder):
            raise OperatorError(f"{each} would be lost with the cell. Name a place on another machine.")
    key_place.create()
    if not isinstance(repository.place, Bucket):
        repository.place.create()
        repository.reserve_room()
    # One folder can have several addresses.
    if key_place.is_below(RESERVE):
        raise OperatorError(_SAME_PLACE_ERROR)


def _check_owner(cell: Cell, connection: Connection, work: Path, *, take_over: bool) -> None:
    """Check that the key place belongs to this cell, and update the keys that were fetched from it."""
    try:
        keys.write(keys.collect_from_cell(cell), work / KEYS)
    except OperatorError as error:
        raise OperatorError(
            f"{connection.key_place} holds keys that are not this cell's. Name another place, or bring their "
            "cell back with ./qiaotou restore."
        ) from error
    if take_over or not (work / POINTER).exists():
        return
    if connection.read_pointer(work).writer != connection.target.writer:
        raise OperatorError(
            f"Another copy of this cell has backed up to {connection.key_place}. If this one is the "
            "district's live cell from now on, add --take-over."
        )


def _list_warnings(cell: Cell, now: Target, before: Target) -> list[str]:
    """Return warnings about places on the same disk or host, and about those that are no longer used."""
    one, other = places.parse(now.repository), places.parse(now.keys)
    found = [
        f"{each} is on the cell's own disk, and would be lost with it. Mount another machine's folder."
        for each in (now.repository, now.keys)
        if target.is_on_own_disk(cell, each)
    ]
    if isinstance(one, SftpFolder) and isinstance(other, SftpFolder) and one.host == other.host:
        found.append(f"Whoever controls {one.host} has both backups and keys. Two machines are safer.")
    found += [
        f"{old} is no longer kept up to date. Delete it once ./qiaotou backup check has passed."
        for old, new in ((before.repository, now.repository), (before.keys, now.keys))
        if old not in ("", new)
    ]
    return found
