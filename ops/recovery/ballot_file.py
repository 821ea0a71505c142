"""Reads the file in which releases up to 0.5.0 kept the secret ballots of their latest backup."""

import hmac
from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from uuid import UUID

import msgspec
import psycopg

from ops.errors import OperatorError
from ops.recovery import keys
from ops.recovery.manifest import Manifest


class SecretBallot(msgspec.Struct, frozen=True):
    """A row of the ballot box as it was then."""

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


def put_back(url: str, ballots: Sequence[SecretBallot]) -> None:
    """Put ballots into governance's restored and migrated database, where they wait to be sealed."""
    with (
        psycopg.connect(url) as connection,
        connection.cursor().copy("COPY clear_ballot (id, vote_id, choice, nonce) FROM STDIN") as copy,
    ):
        for each in ballots:
            copy.write_row((each.id, each.vote_id, each.choice, each.nonce))


def _seal(ballots: list[SecretBallot], backup: Manifest, secret: str) -> str:
    return hmac.digest(secret.encode(), msgspec.json.encode((backup.seal, ballots)), sha256).hex()
