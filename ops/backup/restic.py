"""A restic repository. Reading takes no lock, so it writes nothing and works where the target is full."""

import os
import re
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from ops.backup.places import Bucket, Place, SftpFolder
from ops.backup.snapshots import Snapshot
from ops.errors import OperatorError
from ops.program import get_base_environment

# Deleting backups needs room for a lock and a new index. This file holds that room.
RESERVE, RESERVE_BYTES = "qiaotou-reserve", 64 * 2**20
_TAG = "qiaotou"
_INCOMPLETE = 3
_SKIPPED = re.compile(r"^error:|, skipping$|cannot be accessed")
# The cell erases media while they are backed up.
_ERASED = re.compile(r"\bmedia/[^:]*: no such file")
# SFTP has no code for a full disk, only one for any other failure.
_FULL = re.compile(
    r"no space left|quota|SSH_FX_FAILURE|write .*: Failure|minimum free|storage.?full", re.IGNORECASE
)


class S3Access(msgspec.Struct, frozen=True):
    """The access key of a bucket, and options of restic such as `region=cn-north-1`."""

    key_id: str
    secret: str
    options: tuple[str, ...] = ()


def is_out_of_space(error: OperatorError) -> bool:
    """Return whether an error of the repository suggests that it is full."""
    return bool(_FULL.search(str(error)))


class Repository:
    """Runs restic on one repository. Its methods raise OperatorError."""

    def __init__(self, place: Place, password: str, s3: S3Access | None, *, cache: Path) -> None:
        self.place = place
        self._options = ["--quiet", f"--cache-dir={cache}"]
        # Other users of the machine see the arguments of every process.
        self._variables = {"RESTIC_REPOSITORY": str(place), "RESTIC_PASSWORD": password, "TZ": "UTC"}
        if isinstance(place, SftpFolder):
            self._variables["RESTIC_REPOSITORY"] = f"sftp:{place.host}:{place.path}"
            ssh = shlex.join(["ssh", *place.options, place.host, "-s", "sftp"])
            self._options.append(f"--option=sftp.command={ssh}")
        elif isinstance(place, Bucket):
            # Without a key, restic would look for one on the network.
            if s3 is None or not (s3.key_id and s3.secret):
                raise OperatorError(
                    "A bucket needs its access key. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for this "
                    "one command."
                )
            self._variables |= {"AWS_ACCESS_KEY_ID": s3.key_id, "AWS_SECRET_ACCESS_KEY": s3.secret}
            self._options += [f"--option=s3.{each}" for each in s3.options]

    def create(self) -> None:
        """Create the repository, unless it exists and the password opens it."""
        opened = self._call("cat", "config", "--no-lock")
        if "wrong password" in opened.stderr:
            raise OperatorError(
                f"{self.place} holds backups with another password. Name the place of their keys, or an "
                "empty repository."
            )
        if opened.returncode != 0:
            self._run("init")

    def list_snapshots(self) -> list[Snapshot]:
        """Return the backups, the oldest first."""
        listed = self._run("snapshots", "--no-lock", "--json", f"--tag={_TAG}")
        return sorted(msgspec.json.decode(listed, type=list[Snapshot]))

    def add(self, folder: Path, paths: Sequence[str], *, at: datetime) -> list[str]:
        """Back up paths below a folder; return a message for each that restic has skipped."""
        # Named, so that media are not read again after the cell or the machine was renamed.
        parent = [f"--parent={each.id}" for each in self.list_snapshots()[-1:]]
        self._run("unlock")
        time = f"--time={at.astimezone(UTC):%Y-%m-%d %H:%M:%S}"
        done = self._call("backup", f"--tag={_TAG}", time, *parent, "--", *paths, cwd=folder)
        if done.returncode not in (0, _INCOMPLETE):
            raise self._build_error(done)
        skipped = [line for line in done.stderr.splitlines() if _SKIPPED.search(line)]
        if done.returncode == _INCOMPLETE and not skipped:
            raise self._build_error(done)
        return [line for line in skipped if not _ERASED.search(line)]

    def remove(self, snapshots: Sequence[Snapshot], *, is_full: bool = False) -> None:
        """Delete backups and all data that no other backup needs, so that erased photos do not remain."""
        if is_full and not isinstance(self.place, Bucket):
            self.place.delete(RESERVE)
        self._run("unlock")
        if snapshots:
            self._run("forget", *(each.id for each in snapshots))
        if is_full:
            # Deletes whole files only, which makes room for rewriting the others.
            self._run("prune", "--max-repack-size=0")
        self._run("prune", "--max-unused=0")

    def reserve_room(self) -> None:
        """Write the reserve file unless it exists. Deleting it later makes room in a full repository."""
        if not isinstance(self.place, Bucket) and RESERVE not in self.place.list_names():
            with tempfile.TemporaryDirectory() as folder:
                # Random, since a file system may compress.
                Path(folder, RESERVE).write_bytes(os.urandom(RESERVE_BYTES))
                self.place.put(Path(folder, RESERVE))

    def check(self) -> None:
        """Check that the repository has every part of every backup."""
        self._run("check", "--no-lock")

    def measure_bytes(self, snapshot: Snapshot) -> int:
        """Return the size of a backup's files."""
        return int(msgspec.json.decode(self._run("stats", "--no-lock", "--json", snapshot.id))["total_size"])

    def download(self, snapshot: Snapshot, folder: Path) -> None:
        """Write a backup's files into a folder; restic checks the hash of each piece."""
        self._run("restore", "--no-lock", snapshot.id, f"--target={folder}")

    def _run(self, *arguments: str) -> str:
        done = self._call(*arguments)
        if done.returncode != 0:
            raise self._build_error(done)
        return done.stdout

    def _call(self, *arguments: str, cwd: Path | None = None) -> subprocess.CompletedProcess[str]:
        program = shutil.which("restic")
        if program is None:
            raise OperatorError("restic is not installed: sudo apt-get install restic")
        return subprocess.run(
            [program, *self._options, *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            check=False,
            cwd=cwd,
            env=get_base_environment() | self._variables,
        )

    def _build_error(self, done: subprocess.CompletedProcess[str]) -> OperatorError:
        # Some errors end in a stack trace of Go.
        lines = [
            each
            for each in done.stderr.splitlines()
            if not each.startswith(("\t", "github.com/", "main.", "runtime."))
        ]
        return OperatorError(
            "\n".join([f"restic failed at {self.place}:", *lines[-8:], "See docs/runbook/backup-old.md."])
        )
