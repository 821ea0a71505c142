"""The keys of secret votes: a folder with one file for each, which every process and host of a cell uses.

Nothing is cached, so a key that is destroyed or lost is gone for all of them at once. See ADR 0108.
"""

import os
import tempfile
from pathlib import Path
from uuid import UUID

from chassis.config import Settings


class NoVoteKeysError(RuntimeError):
    """`QIAOTOU_VOTE_KEYS` does not name a folder that this process can write to."""


class VoteKeys:
    """The keys of secret votes, stored in a folder with one file for each vote."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def get_path(self, vote_id: UUID) -> Path:
        """Return the file of a vote's key."""
        return self._folder / f"{vote_id}.key"

    def list_votes(self) -> list[UUID]:
        """Return the votes that have a key."""
        return sorted(UUID(each.stem) for each in self._folder.glob("*-*-*-*-*.key"))

    def read(self, vote_id: UUID) -> bytes | None:
        """Return a vote's key, or None if it has none."""
        try:
            return self.get_path(vote_id).read_bytes()
        except FileNotFoundError:
            return None

    def add(self, vote_id: UUID, key: bytes) -> bytes:
        """Store a key unless the vote has one. Return the vote's key, which is on disk in either case."""
        path = self.get_path(vote_id)
        with tempfile.NamedTemporaryFile(dir=self._folder, prefix=f"{vote_id}.", suffix=".new") as new:
            new.write(key)
            new.flush()
            os.fsync(new.fileno())
            try:
                # Unlike a rename, a link never replaces the key of a process that was faster.
                path.hardlink_to(new.name)
            except FileExistsError:
                key = path.read_bytes()
        self._flush_folder()
        return key

    def destroy(self, vote_id: UUID) -> None:
        """Delete a vote's key, and what an interrupted `add` has left of it."""
        for each in (*self._folder.glob(f"{vote_id}.*.new"), self.get_path(vote_id)):
            each.unlink(missing_ok=True)
        self._flush_folder()

    def _flush_folder(self) -> None:
        """Write the entries of the folder and its parent to disk, so that a power cut undoes no change."""
        for folder in (self._folder, self._folder.parent):
            descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
            try:
                os.fsync(descriptor)
            finally:
                os.close(descriptor)


def load_vote_keys() -> VoteKeys:
    """Return the vote keys in the folder that `QIAOTOU_VOTE_KEYS` names. Raises: NoVoteKeysError."""
    folder = Settings.from_env().vote_keys
    if not os.access(folder, os.W_OK):
        raise NoVoteKeysError(f"QIAOTOU_VOTE_KEYS must name a writable folder, not {folder!r}")
    return VoteKeys(Path(folder))
