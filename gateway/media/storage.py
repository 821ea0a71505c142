"""Durable storage of files with random names, which only the user of the gateway can read."""

import hashlib
import os
import shutil
import tempfile
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from typing import IO, NamedTuple
from uuid import uuid4

DIRECTORY_MODE = 0o700
FILE_MODE = 0o600
# Files that are incomplete or being processed. They are obsolete after a day.
INCOMING = "incoming"
# The start of the names of the folders in which running gateways keep their metrics.
METRICS_PREFIX = ".metrics-"
_PIECE_BYTES = 256 * 1024


class ReceivedFile(NamedTuple):
    """A file that was received; `sha256` is in hex."""

    path: Path
    size_bytes: int
    sha256: str


class Storage:
    """A folder of stored files. Paths given as strings are relative to it."""

    def __init__(self, root: Path) -> None:
        self._root = root.resolve()

    def prepare(self) -> None:
        """Make the folder. Raises: OSError."""
        self._root.mkdir(mode=DIRECTORY_MODE, parents=True, exist_ok=True)

    @contextmanager
    def receiving(self, stream: IO[bytes]) -> Iterator[ReceivedFile]:
        """Write a stream to a temporary file, and yield that file."""
        path = self._choose_new_path(INCOMING)
        try:
            with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE), "wb") as file:
                shutil.copyfileobj(stream, file, _PIECE_BYTES)
            yield describe_file(path)
        finally:
            path.unlink(missing_ok=True)

    def begin(self) -> str:
        """Make an empty file for a resumable upload, and return its path."""
        path = self._choose_new_path(INCOMING)
        os.close(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE))
        self._sync_folders(path)
        return str(path.relative_to(self._root))

    def write(self, path: str, piece: bytes, *, at: int) -> None:
        """Write data to a file durably."""
        descriptor = os.open(self.locate(path), os.O_WRONLY)
        with os.fdopen(descriptor, "r+b", buffering=0) as file:
            file.seek(at)
            left = memoryview(piece)
            while left:
                left = left[file.write(left) :]
            os.fsync(descriptor)

    def delete_expired(self, *, older_than: timedelta) -> int:
        """Remove old incomplete files; return their number."""
        before = time.time() - older_than.total_seconds()
        swept = [path for path in list_files_below(self._root / INCOMING) if _is_stale(path, before)]
        for path in swept:
            path.unlink(missing_ok=True)
        return len(swept)

    @contextmanager
    def temporary_folder(self) -> Iterator[Path]:
        """Provide a temporary folder on the same file system."""
        parent = self._root / INCOMING
        parent.mkdir(mode=DIRECTORY_MODE, parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=parent, ignore_cleanup_errors=True) as folder:
            yield Path(folder)

    def keep(self, file: Path, *, folder: str) -> str:
        """Store a temporary file durably by hard-linking it under a random name; return its path.

        The temporary file is not removed.
        """
        kept = self._choose_new_path(folder)
        os.link(file, kept)
        kept.chmod(FILE_MODE)
        _sync(kept)
        self._sync_folders(kept)
        return str(kept.relative_to(self._root))

    def replace(self, path: str, file: Path) -> None:
        """Put a temporary file in the place of a stored one, durably and in one step."""
        file.chmod(FILE_MODE)
        _sync(file)
        self._sync_folders(file.replace(self.locate(path)))

    def locate(self, path: str) -> Path:
        """Return the absolute path of a file. Raises: ValueError for a path outside of the folder."""
        found = (self._root / path).resolve()
        if not found.is_relative_to(self._root):
            raise ValueError("a path outside of the media folder")
        return found

    def exists(self, path: str) -> bool:
        """Return whether a file is there."""
        return (self._root / path).is_file()

    def remove(self, path: str) -> None:
        """Remove a file."""
        self.locate(path).unlink(missing_ok=True)

    def _sync_folders(self, file: Path) -> None:
        """Write a file's folders to the disk, so that its name survives a crash."""
        for folder in file.relative_to(self._root).parents:
            _sync(self._root / folder, os.O_DIRECTORY)

    def _choose_new_path(self, folder: str) -> Path:
        """Return a random path that does not exist, in an existing folder."""
        name = uuid4().hex
        path = self._root / folder / name[:2] / name
        path.parent.mkdir(mode=DIRECTORY_MODE, parents=True, exist_ok=True)
        return path


def list_files_below(folder: Path, *, without: Collection[str] = ()) -> Iterator[Path]:
    """Yield the files below a folder, except those in its subfolders `without`.

    Files that are removed meanwhile are left out. Raises: OSError if a folder cannot be read.
    """
    for root, folders, names in os.walk(folder, onerror=_raise_unless_missing):
        left_out = without if Path(root) == folder else ()
        folders[:] = sorted(name for name in folders if name not in left_out)
        yield from (path for name in sorted(names) if (path := Path(root, name)).is_file())


def _raise_unless_missing(error: OSError) -> None:
    if not isinstance(error, FileNotFoundError):
        raise error


def _is_stale(path: Path, before: float) -> bool:
    try:
        return path.is_file() and path.stat().st_mtime < before
    except FileNotFoundError:
        # The file was removed since it was listed.
        return False


def describe_file(path: Path) -> ReceivedFile:
    """Return a file with its size and its hash."""
    with path.open("rb") as file:
        digest = hashlib.file_digest(file, "sha256")
        return ReceivedFile(path, file.tell(), digest.hexdigest())


def _sync(path: Path, flags: int = 0) -> None:
    """Write the content of a file or a folder to the disk."""
    descriptor = os.open(path, os.O_RDONLY | flags)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
