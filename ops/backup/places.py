"""The places that hold a repository or keys: a folder, a folder on an SFTP server, or an S3 bucket."""

import os
import posixpath
import re
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from ops.errors import OperatorError
from ops.program import get_base_environment
from ops.recovery import archive

_LOGIN = r"(?:(?P<user>\w[\w.-]*)@)?(?P<host>\w[\w.-]*)"
# Without the characters that sftp reads as quotes or patterns.
_PATH = r"[^\x00-\x1f\"'\\*?\[\]{}~]+"
_SFTP = (
    re.compile(rf"sftp://{_LOGIN}(?::(?P<port>\d{{1,5}}))?/*(?P<path>/{_PATH})"),
    re.compile(rf"sftp:{_LOGIN}:(?P<port>)(?P<path>(?!-){_PATH})"),
)
_S3 = re.compile(r"s3:(https?://)?\w[\w.-]*(:\d+)?/\w\S*")
_SFTP_S = 900
_LEVELS_UP = 12


@dataclass(frozen=True)
class Folder:
    """A folder of this machine, usually a mounted one. Its methods raise OperatorError."""

    path: Path

    def __str__(self) -> str:
        return str(self.path)

    def create(self) -> None:
        """Create the folder unless it exists."""
        with self._translate_errors():
            self.path.mkdir(mode=archive.DIRECTORY_MODE, parents=True, exist_ok=True)

    def list_names(self) -> set[str]:
        """Return the names of the folder's entries."""
        with self._translate_errors():
            return {each.name for each in self.path.iterdir()}

    def is_below(self, name: str) -> bool:
        """Return whether this folder, or a folder above it, holds a file of this name."""
        return any(os.access(each / name, os.F_OK) for each in (self.path, *self.path.parents))

    def get(self, names: Sequence[str], into: Path) -> None:
        """Copy files into a local folder."""
        with self._translate_errors():
            for name in names:
                archive.write(into / name, (self.path / name).read_bytes())

    def put(self, file: Path) -> None:
        """Store a file under its name, atomically."""
        new = self.path / get_temporary_name(file.name)
        with self._translate_errors():
            new.unlink(missing_ok=True)
            archive.write(new, file.read_bytes())
            new.replace(self.path / file.name)
            archive.sync_folder(self.path)

    def delete(self, name: str) -> None:
        """Delete a file, and what an interrupted `put` has left of it."""
        with self._translate_errors():
            for each in (name, get_temporary_name(name)):
                (self.path / each).unlink(missing_ok=True)

    @contextmanager
    def _translate_errors(self) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            raise OperatorError(
                f"{self} cannot be used: {error.strerror}. Check that it is mounted, writable and not full."
            ) from error


@dataclass(frozen=True)
class SftpFolder:
    """A folder on an SFTP server, with the methods of `Folder`. `options` are those of ssh."""

    address: str
    host: str
    path: PurePosixPath
    options: tuple[str, ...]

    def __str__(self) -> str:
        return self.address

    def create(self) -> None:
        """Create the folder unless it exists."""
        folders = (*reversed(self.path.parents), self.path)
        self._run(before=[f'-mkdir "{each}"' for each in folders if each.name])

    def list_names(self) -> set[str]:
        """Return the names of the folder's entries."""
        return set(self._run("ls -1a"))

    def is_below(self, name: str) -> bool:
        """Return whether this folder, or a folder above it, holds a file of this name."""
        return name in self._run(*(f"-ls -1 {name}", "-cd ..") * _LEVELS_UP)

    def get(self, names: Sequence[str], into: Path) -> None:
        """Copy files into a local folder."""
        self._run(*(f"get {name}" for name in names), local=into)

    def put(self, file: Path) -> None:
        """Store a file under its name and with its mode, atomically."""
        new = get_temporary_name(file.name)
        self._run(f"put -f {file.name} {new}", f"rename {new} {file.name}", local=file.parent)

    def delete(self, name: str) -> None:
        """Delete a file, and what an interrupted `put` has left of it."""
        if present := self.list_names() & {name, get_temporary_name(name)}:
            self._run(*(f"rm {each}" for each in present))

    def _run(self, *commands: str, before: Sequence[str] = (), local: Path | None = None) -> list[str]:
        """Run commands of sftp in the folder; those that begin with a hyphen may fail."""
        reason = "no answer"
        with suppress(subprocess.TimeoutExpired):
            done = subprocess.run(
                [shutil.which("sftp") or "sftp", "-b", "-", *self.options, self.host],
                input="\n".join([*before, f'cd "{self.path}"', *commands, ""]),
                capture_output=True,
                text=True,
                check=False,
                cwd=local,
                env=get_base_environment(),
                timeout=_SFTP_S,
            )
            if done.returncode == 0:
                return done.stdout.splitlines()
            reason = done.stderr.strip()[-600:]
        raise OperatorError(
            f"{self} cannot be used: {reason}\nCheck that the server runs, has room, and accepts this user's "
            "SSH key without a passphrase (ssh-copy-id, or --ssh-key FILE)."
        )


@dataclass(frozen=True)
class Bucket:
    """An S3 bucket, which only restic reads and writes."""

    address: str

    def __str__(self) -> str:
        return self.address


Place = Folder | SftpFolder | Bucket


def parse(address: str, ssh_options: Sequence[str] = ()) -> Place:
    """Return the place at an address. Raises: OperatorError."""
    for pattern in _SFTP:
        if found := pattern.fullmatch(address):
            login = [f"-o{name}={found[name]}" for name in ("user", "port") if found[name]]
            path = PurePosixPath(posixpath.normpath(found["path"]))
            return SftpFolder(address, found["host"], path, (*ssh_options, *login))
    if _S3.fullmatch(address):
        return Bucket(address)
    if not address or ":" in address.partition("/")[0]:
        # Not quoted, since it may contain a password.
        raise OperatorError(
            "An address is not understood. Write /FOLDER, sftp://USER@HOST:PORT/FOLDER or "
            "s3:https://HOST/BUCKET, without a password."
        )
    return Folder(Path(address).resolve())


def is_overlapping(one: Place, other: Place) -> bool:
    """Return whether the addresses show that one place lies in the other."""
    if isinstance(one, Bucket) or isinstance(other, Bucket):
        return False
    hosts = {each.host.lower() if isinstance(each, SftpFolder) else None for each in (one, other)}
    return len(hosts) == 1 and (one.path.is_relative_to(other.path) or other.path.is_relative_to(one.path))


def get_temporary_name(name: str) -> str:
    """Return the name of a file while it is being written."""
    return f".{name}.new"
