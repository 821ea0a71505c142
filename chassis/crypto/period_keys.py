"""Keys that are destroyed after their period, so that old copies of encrypted data become unreadable.

The key of each period is a hash of the previous one. An old copy of the key file therefore opens all later
backups, while an earlier key cannot be derived from a later one. The file holds the oldest key that is still
needed.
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

from chassis.crypto.access_record import AccessRecord
from chassis.local_time import to_local_day

PERIOD = timedelta(days=29)
# Each period's key is kept during the next one, so that backups of the last four weeks can be restored. The
# rest is for encrypting everything again at the beginning of a period.
UNREADABLE_AFTER = 2 * PERIOD + timedelta(days=2)
_NEXT = b"qiaotou: the key of the next period"


class DestroyedKeyError(RuntimeError):
    """The key of an earlier period was destroyed."""


class KeyFile(msgspec.Struct, frozen=True, kw_only=True):
    """The content of the key file.

    `period` is the oldest period that is retained, and `key` is its key in hex. `settled` is the earliest
    period whose key may have encrypted stored data; 0 means unknown. `deleted` maps each deleted person to
    the time of deletion, so that a restored backup does not bring their data back. `erased` has the record of
    each erasure in a case, as JSON. These records are never removed, because a backup of any age can bring
    back the erased text of a case. `access` lets a restore take away the access that has ended.
    """

    period: int
    key: str
    settled: int = 0
    deleted: dict[UUID, datetime] = {}
    erased: dict[UUID, str] = {}
    access: AccessRecord = msgspec.field(default_factory=AccessRecord)

    @property
    def needed(self) -> int:
        """The earliest period whose key is needed to decrypt the stored data."""
        return max(self.period, self.settled)

    def derive_key(self, period: int) -> bytes:
        """Return the key of a period. Raises: DestroyedKeyError."""
        if period < self.period:
            raise DestroyedKeyError("the key of this period was destroyed")
        key = bytes.fromhex(self.key)
        for _ in range(period - self.period):
            key = sha256(_NEXT + key).digest()
        return key

    def has_same_keys(self, other: KeyFile) -> bool:
        """Return whether both files descend from the same first key."""
        period = max(self.period, other.period)
        return self.derive_key(period) == other.derive_key(period)

    def settle_in(self, period: int) -> KeyFile:
        """Return a copy that records that all data has been re-encrypted in `period`.

        The copy retains the previous period's key.
        """
        oldest = max(self.period, period - 1)
        key = self.derive_key(oldest).hex()
        return msgspec.structs.replace(self, period=oldest, key=key, settled=max(self.settled, period))

    def with_deleted(self, deleted: dict[UUID, datetime], *, now: datetime) -> KeyFile:
        """Return a copy with these deletions added.

        Deletions that are older than every backup that can still be decrypted are dropped.
        """
        merged = self.deleted | deleted
        return msgspec.structs.replace(
            self, deleted={each: at for each, at in merged.items() if now - at <= UNREADABLE_AFTER}
        )

    def encode(self) -> str:
        """Return the content of the file."""
        return msgspec.json.format(msgspec.json.encode(self)).decode() + "\n"


def compute_period(now: datetime) -> int:
    """Return the number of the key period that contains `now`."""
    return to_local_day(now).toordinal() // PERIOD.days


def generate_file() -> KeyFile:
    """Generate the key file of a new cell, with a random key."""
    return KeyFile(period=compute_period(datetime.now(UTC)), key=token_bytes(32).hex())


def read(path: Path) -> KeyFile:
    """Read a key file. Raises: OSError, msgspec.MsgspecError."""
    return msgspec.json.decode(path.read_bytes(), type=KeyFile)


class PeriodKeys:
    """The period keys of one process. `current` is the period used for encryption; it never decreases."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._file = read(path)
        self._reached = self._file.needed
        self._keys: dict[int, bytes] = {}

    @property
    def current(self) -> int:
        """The current period, by real time or by the cell clock, whichever is later."""
        return max(self._reached, compute_period(datetime.now(UTC)))

    @property
    def in_use(self) -> range:
        """The periods whose keys may have encrypted the stored data."""
        return range(self._file.needed, self.current + 1)

    @property
    def kept(self) -> range:
        """The periods whose keys have not been destroyed."""
        return range(self._file.period, self.current + 1)

    @property
    def is_settled(self) -> bool:
        """Whether all data from before the introduction of period keys has been re-encrypted."""
        return self._file.settled > 0

    @property
    def deleted(self) -> dict[UUID, datetime]:
        """The deletion time of each deleted person, whose data a restored backup must not bring back."""
        return self._file.deleted

    @property
    def erased(self) -> dict[UUID, str]:
        """The record of each erasure in a case, which a restore must repeat."""
        return self._file.erased

    def derive_key(self, period: int) -> bytes:
        """Return the key of a period. Raises: DestroyedKeyError."""
        if period not in self._keys:
            self._keys[period] = self._file.derive_key(period)
        return self._keys[period]

    def advance_to(self, now: datetime) -> None:
        """Advance the current period to the one that contains `now`, the time of the cell clock."""
        self._reached = max(self._reached, compute_period(now))

    def settle(self, period: int) -> bool:
        """Record that all data is re-encrypted with the key of `period`, and destroy the obsolete keys.

        Return whether the file has changed.
        """
        if period <= self._file.settled:
            return False
        self._update_file(lambda file: file.settle_in(period))
        return True

    def record_deleted(self, deleted: dict[UUID, datetime], *, now: datetime) -> None:
        """Record deleted persons in the key file."""
        self._update_file(lambda file: file.with_deleted(deleted, now=now))

    def record_erased(self, erasure_id: UUID, record: str) -> None:
        """Record an erasure in the key file."""
        self._update_file(
            lambda file: msgspec.structs.replace(file, erased={erasure_id: record} | file.erased)
        )

    def update_access(self, change: Callable[[AccessRecord], AccessRecord]) -> None:
        """Change the record of access in the key file."""
        self._update_file(lambda file: msgspec.structs.replace(file, access=change(file.access)))

    def _update_file(self, change: Callable[[KeyFile], KeyFile]) -> None:
        with _file_lock(self._path):
            known = read(self._path)
            self._file = change(known)
            if self._file != known:
                replace(self._path, self._file)
        self._keys.clear()


def replace(path: Path, file: KeyFile) -> None:
    """Write a key file atomically, readable only by its owner."""
    new = path.with_suffix(".new")
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as out:
        out.write(file.encode())
        out.flush()
        os.fsync(out.fileno())
    new.replace(path)


@contextmanager
def _file_lock(path: Path) -> Iterator[None]:
    """Hold an exclusive lock, so that only one process changes the key file at a time."""
    with path.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
