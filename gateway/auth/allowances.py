"""What guests 访客 may send in a day, and how many of their requests are handled at a time (ADR 0053)."""

import hmac
import ipaddress
import math
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from hashlib import sha256
from typing import NamedTuple

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.refusal import Unavailable
from contracts.retention import get_period
from gateway.http.refusals import GuestFileLimit


class Limit(NamedTuple):
    """A daily limit, with separate maximums for one guest, one network address and all guests together."""

    name: str
    guest: int
    address: int
    district: int


# Mobile networks put many people behind one address.
REPORTS = Limit("reports", guest=5, address=30, district=1000)
# A whole estate may join an incident from one address.
JOINS = Limit("joins", guest=5, address=20_000, district=20_000)
SUPPORTS = Limit("supports", guest=10, address=30, district=2000)
FILES = Limit("files", guest=40, address=200, district=4000)
_KIB = 1024
KIBIBYTES = Limit("kibibytes", guest=200 * _KIB, address=400 * _KIB, district=4096 * _KIB)
# Larger files get half of the district's allowance, so that videos leave room for photos and voice reports.
SMALL_FILE_KIB = 2048
# A flood of dangers wakes the dispatchers once in this time.
ALARM_S = 300
_MAX_UPLOADS_PER_ADDRESS = 2
# A subscriber chooses freely among the addresses of such an IPv6 network.
_SUBSCRIBER_BITS = 64

_READ = sa.text("SELECT key, number FROM guest_counts WHERE key = ANY(:keys)")
_COUNT = sa.text(
    "INSERT INTO guest_counts AS counted (key, number) SELECT unnest(CAST(:keys AS bytea[])), :amount "
    "ON CONFLICT (key) DO UPDATE SET number = counted.number + excluded.number RETURNING key, number"
)
_DELETE_EXPIRED = sa.text("DELETE FROM guest_counts WHERE begun_at < now() - :kept")


def get_network(address: str) -> str:
    """Return the address by which limits are counted: an IPv4 address, or an IPv6 subscriber's network."""
    try:
        parsed = ipaddress.ip_address(address)
    except ValueError:
        return address
    if isinstance(parsed, ipaddress.IPv4Address):
        return address
    return str(parsed.ipv4_mapped or ipaddress.ip_network((parsed, _SUBSCRIBER_BITS), strict=False))


class Allowances:
    """Counts what guests send each day, to enforce their limits.

    The counts are stored in PostgreSQL, under keyed hashes that change every day and name no case.
    """

    def __init__(self, database: Database, key: str, *, at_once: int) -> None:
        self._database = database
        self._key = key.encode()
        self._at_once = at_once
        self._running: Counter[str] = Counter()
        self._lock = threading.Lock()

    def is_exceeded(self, limit: Limit, guest: str, address: str) -> bool:
        """Return whether the guest, the address or the district has reached this daily limit."""
        numbers = self._read(self._build_keys(limit, guest, address))
        return any(number >= most for number, most in zip(numbers, limit[1:], strict=True))

    def count(self, limit: Limit, guest: str, address: str) -> None:
        """Count one accepted request against the limit, for the guest, the address and the district."""
        self._add(self._build_keys(limit, guest, address))

    @contextmanager
    def reserve_file(self, guest: str, address: str, size_bytes: int) -> Iterator[None]:
        """Count a file and its size against the daily limits, and undo that if storing the file fails.

        The file is counted before it is stored, so that simultaneous uploads cannot each use the same
        remaining allowance.

        Raises: GuestFileLimit.
        """
        size_kib = math.ceil(size_bytes / _KIB)
        share = KIBIBYTES.district if size_kib <= SMALL_FILE_KIB else KIBIBYTES.district // 2
        with (
            self._reserve(FILES, guest, address, amount=1),
            self._reserve(KIBIBYTES._replace(district=share), guest, address, amount=size_kib),
        ):
            yield

    def has_alarmed(self) -> bool:
        """Return whether a danger reported beyond the limit has recently alerted the dispatchers."""
        return any(self._read([self._build_alarm_key()]))

    def count_alarm(self) -> None:
        """Record that a report of a danger was accepted although the limit was reached."""
        self._add([self._build_alarm_key()])

    @contextmanager
    def turn(self, address: str) -> Iterator[None]:
        """Hold one of this process's few slots for guests' requests during the block. Raises: Unavailable."""
        with self._lock:
            if self._running[address] >= _MAX_UPLOADS_PER_ADDRESS or self._running.total() >= self._at_once:
                raise Unavailable("many reports are arriving; try again")
            self._running[address] += 1
        try:
            yield
        finally:
            with self._lock:
                self._running -= Counter([address])

    def delete_expired(self) -> int:
        """Delete the counts of past days; return their number."""
        with self._database.autocommitting() as connection:
            return connection.execute(
                _DELETE_EXPIRED, {"kept": get_period("gateway", "guest_counts")}
            ).rowcount

    @contextmanager
    def _reserve(self, limit: Limit, guest: str, address: str, *, amount: int) -> Iterator[None]:
        """Add an amount to the counts, and subtract it again if the block fails. Raises: GuestFileLimit."""
        keys = self._build_keys(limit, guest, address)
        with self._database.engine.begin() as connection:
            rows = connection.execute(_COUNT, {"keys": sorted(keys), "amount": amount})
            totals = {bytes(key): number for key, number in rows}
            if any(totals[key] > most for key, most in zip(keys, limit[1:], strict=True)):
                raise GuestFileLimit
        try:
            yield
        except Exception:
            self._add(keys, -amount)
            raise

    def _build_keys(self, limit: Limit, guest: str, address: str) -> list[bytes]:
        day = to_local_day(datetime.now(UTC))
        return [self._hash(f"{day} {limit.name} {each}") for each in (guest, f"at {address}", "all")]

    def _build_alarm_key(self) -> bytes:
        return self._hash(f"alarm {time.time() // ALARM_S}")

    def _hash(self, text: str) -> bytes:
        return hmac.digest(self._key, f"guests {text}".encode(), sha256)

    def _read(self, keys: Sequence[bytes]) -> list[int]:
        with self._database.reading() as connection:
            found = {bytes(key): number for key, number in connection.execute(_READ, {"keys": list(keys)})}
        return [found.get(key, 0) for key in keys]

    def _add(self, keys: Sequence[bytes], amount: int = 1) -> None:
        with self._database.autocommitting() as connection:
            connection.execute(_COUNT, {"keys": sorted(keys), "amount": amount})
