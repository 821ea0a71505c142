"""The manifest of a backup: its files with their hashes, and what a restore needs to know."""

import hmac
import platform
from datetime import datetime
from hashlib import file_digest, sha256
from pathlib import Path
from uuid import UUID

import msgspec

from ops.errors import OperatorError

# A folder of archives, as releases up to 0.5.0 wrote it.
FORMAT = "qiaotou-backup/1"
# Plain files instead of archives, for restic. PostgreSQL's own manifest has the hashes of the cluster.
PLAIN_FORMAT, MEDIA_FOLDER = "qiaotou-plain-backup/1", "media"
NAME = "manifest.json"
# The names that pg_basebackup uses, so that PostgreSQL's tools can read the folder.
CLUSTER = "postgres"
BASE, WAL, CLUSTER_MANIFEST = f"{CLUSTER}/base.tar", f"{CLUSTER}/pg_wal.tar", f"{CLUSTER}/backup_manifest"
MEDIA, ROSTER = "media.tar", "departments.json"
NEEDED = frozenset({BASE, WAL, CLUSTER_MANIFEST, MEDIA})
_NEEDED_BY_FORMAT = {FORMAT: NEEDED, PLAIN_FORMAT: frozenset({CLUSTER_MANIFEST})}

_encoder = msgspec.json.Encoder(order="deterministic")


class FileDigest(msgspec.Struct, frozen=True):
    """The size and the SHA-256 (hex) of a file."""

    size_bytes: int
    sha256: str


class Manifest(msgspec.Struct, frozen=True, kw_only=True):
    """The description of a backup, whose point in time lies between `began_at` and `ended_at`.

    `epoch` is the cell's epoch. `schema` names the newest migration of each database. `period` is the
    earliest key period that is needed to decrypt personal data. `seal` is an HMAC-SHA256 (hex) of the other
    fields under a secret of the cell, so that nobody without the keys can replace the backup.
    """

    format: str = FORMAT
    cell: str
    mode: str
    began_at: datetime
    ended_at: datetime
    version: str
    postgres: int
    machine: str
    epoch: int
    schema: dict[str, str]
    sealing_version: int
    ports: dict[str, int]
    files: dict[str, FileDigest]
    seal: str = ""
    # Omitted if unknown, so that the seals of manifests without this field stay valid.
    period: int | msgspec.UnsetType = msgspec.UNSET
    # The secret votes whose ballots need their key; left out if there are none.
    sealed_votes: tuple[UUID, ...] | msgspec.UnsetType = msgspec.UNSET
    # Up to 0.5.0: the number of secret ballots that are in the file of ballots instead.
    ballots_apart: int | msgspec.UnsetType = msgspec.UNSET

    def with_seal(self, secret: str) -> Manifest:
        """Return the manifest with its seal."""
        return msgspec.structs.replace(self, seal=self._compute_seal(secret))

    def is_sealed_by(self, secret: str) -> bool:
        """Return whether the seal was made with this secret."""
        return hmac.compare_digest(self.seal, self._compute_seal(secret))

    def encode(self) -> bytes:
        """Return the content of the manifest file."""
        return msgspec.json.format(_encoder.encode(self)) + b"\n"

    def _compute_seal(self, secret: str) -> str:
        rest = msgspec.structs.replace(self, seal="")
        return hmac.digest(secret.encode(), _encoder.encode(rest), sha256).hex()


def read(folder: Path) -> Manifest:
    """Read the manifest of a backup. Raises: OperatorError."""
    path = folder / NAME
    if not path.is_file():
        raise OperatorError(f"{folder} is not a backup: it has no {NAME}.")
    try:
        manifest = msgspec.json.decode(path.read_bytes(), type=Manifest)
    except msgspec.MsgspecError as error:
        raise OperatorError(f"{path} cannot be read: {error}.") from error
    if manifest.format not in _NEEDED_BY_FORMAT:
        raise OperatorError(f"{path} has the format {manifest.format}; this version reads {PLAIN_FORMAT}.")
    if missing := _NEEDED_BY_FORMAT[manifest.format] - manifest.files.keys():
        raise OperatorError(f"{path} lacks {', '.join(sorted(missing))}.")
    return manifest


def check_files(folder: Path, manifest: Manifest) -> None:
    """Check every file against the manifest. Raises: OperatorError."""
    for name, said in manifest.files.items():
        path = folder / name
        if not path.resolve().is_relative_to(folder.resolve()) or not path.is_file():
            raise OperatorError(f"The backup is incomplete: {name} is missing.")
        if digest_file(path) != said:
            raise OperatorError(f"The backup is damaged: {name} does not match the manifest.")


def check_machine(manifest: Manifest) -> None:
    """Check that this kind of machine can read the database files. Raises: OperatorError."""
    if manifest.machine != platform.machine():
        raise OperatorError(
            f"The backup was made on {manifest.machine}, and cannot be read by PostgreSQL on "
            f"{platform.machine()}."
        )


def digest_file(path: Path) -> FileDigest:
    """Return the size and hash of a file."""
    with path.open("rb") as file:
        digest = file_digest(file, "sha256")
        return FileDigest(file.tell(), digest.hexdigest())
