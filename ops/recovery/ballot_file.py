"""The ballots of running secret votes: one file beside the keys, which belongs to the latest backup alone.

Two such files would show what those chose who voted between them, so every backup replaces or deletes it. The
manifest has no hash of it, because published ballots could be tried against that. See ADR 0048.
"""

import hmac
from collections.abc import Iterable
from hashlib import sha256
from pathlib import Path
from uuid import UUID

import msgspec

from ops.errors import OperatorError
from ops.recovery import archive, keys
from ops.recovery.manifest import Manifest


class SecretBallot(msgspec.Struct, frozen=True, order=True):
    """A row of the ballot box; rows are ordered by their random ids."""

    id: UUID
    vote_id: UUID
    choice: list[str]
    nonce: str
    on_paper: bool | None


class _Content(msgspec.Struct, frozen=True):
    """Ballots, with an HMAC-SHA256 (hex) of them and of their backup's seal."""

    ballots: list[SecretBallot]
    seal: str


def get_path(keys_file: Path) -> Path:
    """Return the path of the file of ballots that goes with a file of keys."""
    keys_file = keys_file.resolve()
    return keys_file.with_name(f"{keys_file.name}.ballots")


def replace(path: Path, ballots: Iterable[SecretBallot], backup: Manifest, *, secret: str) -> None:
    """Replace the previous backup's ballots by this backup's. If it has no ballots, delete the file."""
    ordered, new = sorted(ballots), path.with_name(f".{path.name}.new")
    # Asked first, since keys that do not change may lie on a medium that is read-only.
    if not (ordered or path.exists() or new.exists()):
        return
    new.unlink(missing_ok=True)
    if ordered:
        archive.write(new, msgspec.json.encode(_Content(ordered, _seal(ordered, backup, secret))))
        new.replace(path)
    else:
        path.unlink(missing_ok=True)
    archive.sync_folder(path.parent)


def read(keys_file: Path, backup: Manifest) -> list[SecretBallot]:
    """Return the ballots of a backup; none if their file is missing, damaged or that of another backup.

    Raises: OperatorError.
    """
    path = get_path(keys_file)
    if not backup.ballots_apart or not path.exists():
        return []
    try:
        found = msgspec.json.decode(path.read_bytes(), type=_Content)
    except OSError as error:
        raise OperatorError(f"{path} cannot be read: {error.strerror}.") from error
    except UnicodeError, msgspec.MsgspecError:
        return []
    seal = _seal(found.ballots, backup, keys.read(keys_file).for_backup(backup).secrets[keys.SEAL])
    return found.ballots if hmac.compare_digest(found.seal.encode(), seal.encode()) else []


def _seal(ballots: list[SecretBallot], backup: Manifest, secret: str) -> str:
    return hmac.digest(secret.encode(), msgspec.json.encode((backup.seal, ballots)), sha256).hex()
