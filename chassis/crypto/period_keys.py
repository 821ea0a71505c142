"""Keys that last for a period and are then destroyed, so that no copy of what they encrypted can be read.

The key of each period is a hash of the one before. So an old copy of the file opens all later backups, and
nobody can make an earlier key from a later one. The file has the oldest key that is still needed.
"""

import fcntl
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path
from secrets import token_bytes
from uuid import UUID

import msgspec

from chassis.local_time import local_day

PERIOD = timedelta(days=29)
# Each period's key is kept during the next one, so that backups of the last four weeks can be restored. The
# rest is for encrypting everything again at the beginning of a period.
UNREADABLE_AFTER = 2 * PERIOD + timedelta(days=2)
_NEXT = b"qiaotou: the key of the next period"


class DestroyedKeyError(RuntimeError):
    """The key of an earlier period was destroyed."""


class KeyFile(msgspec.Struct, frozen=True, kw_only=True):
    """The key (hex) of `period`, the oldest one that is kept.

    Everything is encrypted with the keys of the period `settled` or of later ones; 0 if that is not
    known.
    `deleted` are the persons whose data a restored backup must not bring back, with the time of the deletion.
    """

    period: int
    key: str
    settled: int = 0
    deleted: dict[UUID, datetime] = {}

    @property
    def needed(self) -> int:
        """The first period whose key is needed for what is stored now."""
        return max(self.period, self.settled)

    def key_of(self, period: int) -> bytes:
        """Return the key of a period. Raises: DestroyedKeyError."""
        if period < self.period:
            raise DestroyedKeyError("the key of this period was destroyed")
        key = bytes.fromhex(self.key)
        for _ in range(period - self.period):
            key = sha256(_NEXT + key).digest()
        return key

    def settled_in(self, period: int) -> "KeyFile":
        """Return the file once everything is encrypted with the key of `period`; the one before stays."""
        oldest = max(self.period, period - 1)
        key = self.key_of(oldest).hex()
        return msgspec.structs.replace(self, period=oldest, key=key, settled=max(self.settled, period))

    def with_deleted(self, deleted: dict[UUID, datetime], *, now: datetime) -> "KeyFile":
        """Return the file with further deletions, without those that no backup can undo any more."""
        known = self.deleted | deleted
        return msgspec.structs.replace(
            self, deleted={each: at for each, at in known.items() if now - at <= UNREADABLE_AFTER}
        )

    def encode(self) -> str:
        """Return the content of the file."""
        return msgspec.json.format(msgspec.json.encode(self)).decode() + "\n"


def period_of(now: datetime) -> int:
    """Return the number of the period that a moment lies in."""
    return local_day(now).toordinal() // PERIOD.days


def new_file() -> KeyFile:
    """Return a file with the first key of a cell."""
    return KeyFile(period=period_of(datetime.now(UTC)), key=token_bytes(32).hex())


def read(path: Path) -> KeyFile:
    """Read a file. Raises: OSError, msgspec.MsgspecError."""
    return msgspec.json.decode(path.read_bytes(), type=KeyFile)


class PeriodKeys:
    """The keys of one process. `current` is the period whose key encrypts; it never goes back."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._file = read(path)
        self._reached = self._file.needed
        self._keys: dict[int, bytes] = {}

    @property
    def current(self) -> int:
        """The present period, by real time or by the cell clock, whichever is later."""
        return max(self._reached, period_of(datetime.now(UTC)))

    @property
    def in_use(self) -> range:
        """The periods whose keys may have been used for what is stored."""
        return range(self._file.needed, self.current + 1)

    @property
    def kept(self) -> range:
        """The periods whose keys are kept."""
        return range(self._file.period, self.current + 1)

    @property
    def is_settled(self) -> bool:
        """Whether nothing can be left from before there were periods."""
        return self._file.settled > 0

    @property
    def deleted(self) -> dict[UUID, datetime]:
        """Who must not come back with a backup."""
        return self._file.deleted

    def key_of(self, period: int) -> bytes:
        """Return the key of a period. Raises: DestroyedKeyError."""
        if period not in self._keys:
            self._keys[period] = self._file.key_of(period)
        return self._keys[period]

    def reach(self, now: datetime) -> None:
        """Follow the cell clock."""
        self._reached = max(self._reached, period_of(now))

    def settle(self, period: int) -> bool:
        """Destroy the keys that nothing needs, now that everything is encrypted with that of `period`.

        Return whether the file has changed.
        """
        if period <= self._file.settled:
            return False
        self._change(lambda file: file.settled_in(period))
        return True

    def note_deleted(self, deleted: dict[UUID, datetime], *, now: datetime) -> None:
        """Remember who was deleted."""
        self._change(lambda file: file.with_deleted(deleted, now=now))

    def _change(self, change: Callable[[KeyFile], KeyFile]) -> None:
        with _locked(self._path):
            self._file = change(read(self._path))
            replace(self._path, self._file)
        self._keys.clear()


def replace(path: Path, file: KeyFile) -> None:
    """Write a file for its owner alone, as a whole or not at all."""
    new = path.with_suffix(".new")
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as out:
        out.write(file.encode())
        out.flush()
        os.fsync(out.fileno())
    new.replace(path)


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    """Let one process at a time change a file."""
    with path.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
