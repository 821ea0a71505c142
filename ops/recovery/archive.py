"""Unpacks archives, copies folders, and makes files durable."""

import os
import pwd
import shutil
import tarfile
from contextlib import suppress
from pathlib import Path

from ops.errors import OperatorError

DIRECTORY_MODE, FILE_MODE = 0o700, 0o600


def unpack(archive: Path, folder: Path, *, user: str | None) -> None:
    """Extract an archive into a folder, with the files owned by `user`.

    Raises: OperatorError for unexpected content.
    """
    owner = None if user is None else pwd.getpwnam(user)
    made: list[Path] = [folder]
    folder.mkdir(mode=DIRECTORY_MODE, parents=True, exist_ok=True)
    root = folder.resolve()
    with tarfile.open(archive, mode="r|") as tar:
        for member in tar:
            path = root / member.name
            if not path.resolve().is_relative_to(root) or not (member.isfile() or member.isdir()):
                raise OperatorError(f"{archive.name} contains {member.name}, which no backup does.")
            made += _create_folders(path if member.isdir() else path.parent, root)
            if member.isfile():
                _extract_file(tar, member, path)
                made.append(path)
    if owner is not None:
        for path in made:
            os.chown(path, owner.pw_uid, owner.pw_gid)


def _create_folders(folder: Path, root: Path) -> list[Path]:
    """Create a folder and its missing parents; return those that were created."""
    made = []
    for each in (*reversed(folder.relative_to(root).parents), folder.relative_to(root)):
        path = root / each
        if not path.exists():
            path.mkdir(mode=DIRECTORY_MODE)
            made.append(path)
    return made


def _extract_file(tar: tarfile.TarFile, member: tarfile.TarInfo, path: Path) -> None:
    source = tar.extractfile(member)
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE)
    with os.fdopen(descriptor, "wb") as file:
        if source is not None:
            shutil.copyfileobj(source, file, 2**20)


def copy(source: Path, folder: Path, *, user: str | None, link: bool = False) -> None:
    """Copy a folder's content, owned by `user`. With `link`, use hard links where the disk allows it."""
    owner = (os.geteuid(), os.getegid()) if user is None else pwd.getpwnam(user)[2:4]
    for root, _, names in os.walk(source):
        into = folder / Path(root).relative_to(source)
        into.mkdir(mode=DIRECTORY_MODE, exist_ok=True)
        os.chown(into, *owner)
        for name in names:
            copy_file(Path(root, name), into / name, link=link)
            os.chown(into / name, *owner)


def copy_file(source: Path, path: Path, *, link: bool) -> None:
    """Copy a plain file; with `link`, as a hard link where the disk allows it. Raises: OperatorError."""
    if source.is_symlink() or not source.is_file():
        raise OperatorError(f"{source} is not a plain file, as all files of a backup are.")
    if link:
        with suppress(OSError):
            path.hardlink_to(source)
    if not path.exists():
        shutil.copyfile(source, path)
    path.chmod(FILE_MODE)


def write(path: Path, content: bytes) -> None:
    """Write a file that only its owner can read, and flush it to disk."""
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())


def sync_folder(folder: Path) -> None:
    """Make the entries of one folder durable."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
