"""The keys of secret votes in backups and restores (ADR 0108).

Their only copy is one file in the key place, beside the cell's other keys. It has no history.
"""

from collections.abc import Collection
from pathlib import Path
from uuid import UUID

import msgspec

from chassis.crypto.vote_keys import VoteKeys
from ops.cell import Cell
from ops.errors import OperatorError
from ops.owner import give_to_folder_owner
from ops.recovery import archive, ballot_file
from ops.recovery.manifest import Manifest


def get_path(keys_file: Path) -> Path:
    """Return the path of the copy of the votes' keys, which lies beside the file of the cell's keys."""
    keys_file = keys_file.resolve()
    return keys_file.with_name(f"{keys_file.name}.votes")


def update_copy(cell: Cell, keys_file: Path, *, needed: Collection[UUID]) -> bool:
    """Bring the copy of the votes' keys beside `keys_file` up to date; return whether the copy has changed.

    If the cell has lost the key of a vote in `needed`, it first gets that key back from the copy. The copy is
    deleted if the cell has no keys. Raises: OperatorError, OSError.
    """
    path = get_path(keys_file)
    in_copy = _read(keys_file)
    folder = VoteKeys(cell.vote_keys)
    _add(cell, {vote: in_copy[vote] for vote in needed if vote in in_copy})
    in_cell = {vote: key for vote in folder.list_votes() if (key := folder.read(vote))}
    if in_cell == in_copy:
        return False
    new = path.with_name(f".{path.name}.new")
    new.unlink(missing_ok=True)
    if in_cell:
        archive.write(new, msgspec.json.encode(in_cell))
        new.replace(path)
    else:
        path.unlink()
    archive.sync_folder(path.parent)
    return True


def install(cell: Cell, keys_file: Path) -> None:
    """Add the votes' keys from the copy beside `keys_file`, if any, to the cell's. Raises: OperatorError."""
    _add(cell, _read(keys_file))


def would_void_votes(backup: Manifest, keys_file: Path, cell: Cell | None = None) -> bool:
    """Return whether a restore would void a secret vote, because its ballots could not be opened.

    A vote's key may be in the copy beside `keys_file`, or in `cell`. Raises: OperatorError.
    """
    if backup.ballots_apart:
        # Up to 0.5.0, the ballots themselves were in a file beside the keys.
        return not ballot_file.read(keys_file, backup)
    held = [] if cell is None else VoteKeys(cell.vote_keys).list_votes()
    available = {*_read(keys_file), *held}
    return not available.issuperset(backup.sealed_votes or ())


def _add(cell: Cell, keys: dict[UUID, bytes]) -> None:
    for vote_id, key in keys.items():
        folder = VoteKeys(cell.ensure_vote_keys())
        folder.add(vote_id, key)
        give_to_folder_owner(folder.get_path(vote_id))


def _read(keys_file: Path) -> dict[UUID, bytes]:
    path = get_path(keys_file)
    try:
        return msgspec.json.decode(path.read_bytes(), type=dict[UUID, bytes])
    except FileNotFoundError, UnicodeError, msgspec.MsgspecError:
        # A damaged copy must stop neither the backup that replaces it, nor the restore of everything else.
        return {}
    except OSError as error:
        raise OperatorError(f"{path} cannot be read: {error.strerror}.") from error
