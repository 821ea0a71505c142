"""Encrypted columns: AES-256-GCM with versioned keys, searchable by a keyed hash.

An encrypted value consists of a header that identifies its key, a random nonce (twelve bytes) and the
ciphertext with its tag. The header is the key version (two bytes). If a period key is mixed in, it is zero,
the period and the version (two bytes each). Table, row and column are authenticated with the value, so a
value that is copied elsewhere cannot be decrypted there. Source: NIST SP 800-38D.
"""

import hmac
import re
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from secrets import token_bytes
from uuid import UUID

import msgspec
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from chassis.crypto.period_keys import DestroyedKeyError, PeriodKeys
from chassis.crypto.transit import Recipient, UnreadableFileError

# The length of the hashes by which values are found.
HASH_BYTES = 32
_NUMBER_BYTES, _NONCE_BYTES = 2, 12
_OF_PERIOD = bytes(_NUMBER_BYTES)
_KEYS = re.compile(r"[1-9][0-9]{0,4}:[0-9a-f]{64}(,[1-9][0-9]{0,4}:[0-9a-f]{64})*")
_INDEX_KEY = re.compile(r"[0-9a-f]{64}")
_MAX_VERSION = 2**16 - 1


class NoSealingKeysError(RuntimeError):
    """`QIAOTOU_SEALING_KEYS` or `QIAOTOU_INDEX_KEY` is missing or malformed."""


class UnsealableError(RuntimeError):
    """A value cannot be decrypted: it was changed or moved, or its key is unknown."""


class ColumnRef(msgspec.Struct, frozen=True):
    """The table, row and column in which an encrypted value is stored."""

    table: str
    row: UUID | str
    column: str

    @property
    def data(self) -> bytes:
        """The associated data that is authenticated with the value."""
        return f"{self.table}\0{self.row}\0{self.column}".encode()


class Vault:
    """Encrypts and decrypts column values. Encryption uses the newest key version and the current period."""

    def __init__(
        self, keys: Mapping[int, bytes], *, index_key: bytes, periods: PeriodKeys | None = None
    ) -> None:
        self._keys = keys
        self._index_key = index_key
        self._ciphers: dict[bytes, AESGCM] = {}
        self._index_keys: dict[int, bytes] = {}
        self.version = max(keys)
        self.periods = periods

    @classmethod
    def parse(cls, keys: str, index_key: str, period_keys: str = "") -> Vault:
        """Parse `1:<64 hex>,2:<64 hex>` and 64 hex digits; `period_keys` is the path of a file, if any.

        Raises: NoSealingKeysError.
        """
        if not _KEYS.fullmatch(keys) or not _INDEX_KEY.fullmatch(index_key):
            raise NoSealingKeysError("QIAOTOU_SEALING_KEYS and QIAOTOU_INDEX_KEY are missing or malformed")
        pairs = [each.split(":") for each in keys.split(",")]
        by_version = {int(version): bytes.fromhex(key) for version, key in pairs}
        if len(by_version) != len(pairs) or max(by_version) > _MAX_VERSION:
            raise NoSealingKeysError(
                "the versions in QIAOTOU_SEALING_KEYS must be distinct and at most 65535"
            )
        try:
            periods = PeriodKeys(Path(period_keys)) if period_keys else None
        except (OSError, ValueError) as error:
            raise NoSealingKeysError(f"{period_keys} (QIAOTOU_PERIOD_KEYS) cannot be read") from error
        return cls(by_version, index_key=bytes.fromhex(index_key), periods=periods)

    @property
    def header(self) -> bytes:
        """The header of newly encrypted values; a value with any other header has an older key."""
        version = _encode_number(self.version)
        return (
            version if self.periods is None else _OF_PERIOD + _encode_number(self.periods.current) + version
        )

    @property
    def oldest_header(self) -> bytes:
        """The lowest header of a retained period.

        A value whose header sorts before this one cannot be decrypted, because its key was destroyed.
        """
        return _OF_PERIOD + _encode_number(0 if self.periods is None else self.periods.kept.start)

    def advance_period(self, now: datetime) -> int:
        """Advance to the key period of `now` and return the current period; 0 without period keys."""
        if self.periods is None:
            return 0
        self.periods.advance_to(now)
        return self.periods.current

    def settle(self, period: int) -> None:
        """Record that all data is re-encrypted with the key of `period`, and destroy the obsolete keys."""
        if self.periods is not None and self.periods.settle(period):
            self._ciphers.clear()
            self._index_keys.clear()

    def seal(self, text: str, column_ref: ColumnRef) -> bytes:
        """Encrypt a value that is stored at `column_ref`."""
        header = self.header
        nonce = token_bytes(_NONCE_BYTES)
        return header + nonce + self._get_cipher(header).encrypt(nonce, text.encode(), column_ref.data)

    def open(self, sealed: bytes, column_ref: ColumnRef) -> str:
        """Decrypt a value that was stored at `column_ref`. Raises: UnsealableError."""
        start = 3 * _NUMBER_BYTES if sealed.startswith(_OF_PERIOD) else _NUMBER_BYTES
        header, end = sealed[:start], start + _NONCE_BYTES
        try:
            cipher = self._get_cipher(header)
            return cipher.decrypt(sealed[start:end], sealed[end:], column_ref.data).decode()
        except (InvalidTag, ValueError) as error:
            raise UnsealableError("the value was changed or moved") from error

    def _get_cipher(self, header: bytes) -> AESGCM:
        """Return the cipher of a header. Raises: UnsealableError."""
        found = self._ciphers.get(header)
        if found is None:
            found = self._ciphers[header] = AESGCM(self._derive_key(header))
        return found

    def _derive_key(self, header: bytes) -> bytes:
        """Return the encryption key that a header identifies. Raises: UnsealableError."""
        key = self._keys.get(int.from_bytes(header[-_NUMBER_BYTES:]))
        if key is None:
            raise UnsealableError("the version of the key is unknown")
        if len(header) == _NUMBER_BYTES:
            return key
        if self.periods is None:
            raise UnsealableError("the keys of the periods are unknown")
        try:
            of_period = self.periods.derive_key(int.from_bytes(header[_NUMBER_BYTES:-_NUMBER_BYTES]))
        except DestroyedKeyError as error:
            raise UnsealableError("the key was destroyed") from error
        return hmac.digest(key, of_period, sha256)

    def index(self, text: str, *, column: str) -> bytes:
        """Return the blind index of a value: a keyed hash for lookups that does not reveal the value."""
        return _hash_with_key(self._index_key, text, column)

    def compute_person_index(self, text: str, *, column: str) -> bytes:
        """Return the blind index to store for personal data; its key expires with the period."""
        periods = self.periods
        key = self._index_key if periods is None else self._derive_index_key(periods, periods.current)
        return _hash_with_key(key, text, column)

    def list_person_indexes(self, text: str, *, column: str) -> tuple[bytes, ...]:
        """Return every blind index under which a personal value may be stored, newest first."""
        if self.periods is None:
            return (self.index(text, column=column),)
        keys = [self._derive_index_key(self.periods, period) for period in reversed(self.periods.in_use)]
        if not self.periods.is_settled:
            keys.append(self._index_key)
        return tuple(_hash_with_key(key, text, column) for key in keys)

    def _derive_index_key(self, periods: PeriodKeys, period: int) -> bytes:
        of_period = periods.derive_key(period)
        if period not in self._index_keys:
            self._index_keys[period] = hmac.digest(self._index_key, of_period, sha256)
        return self._index_keys[period]

    def recipient(self) -> Recipient:
        """Return the key pair for files sent to this vault; all its processes derive the same one."""
        return self._list_recipients()[0]

    def open_file(self, sealed: bytes, *, max_bytes: int) -> bytes:
        """Decrypt a file of at most `max_bytes` bytes, trying the keys of earlier periods too.

        Raises: UnreadableFileError.
        """
        first, *earlier = self._list_recipients()
        try:
            return first.open(sealed, max_bytes=max_bytes)
        except UnreadableFileError:
            for each in earlier:
                with suppress(UnreadableFileError):
                    return each.open(sealed, max_bytes=max_bytes)
            raise

    def _list_recipients(self) -> list[Recipient]:
        """Return the key pairs that a received file may be encrypted for, newest first."""
        keys = [self._index_key]
        if self.periods is not None:
            keys = [
                *(self._derive_index_key(self.periods, each) for each in reversed(self.periods.kept)),
                *keys,
            ]
        return [Recipient(hmac.digest(key, b"\0transit", sha256)) for key in keys]


def _hash_with_key(key: bytes, text: str, column: str) -> bytes:
    return hmac.digest(key, column.encode() + b"\0" + text.encode(), sha256)


def _encode_number(number: int) -> bytes:
    return number.to_bytes(_NUMBER_BYTES)


def read_version(sealed: bytes) -> int:
    """Return the version of the key that a value was encrypted with."""
    start = 2 * _NUMBER_BYTES if sealed.startswith(_OF_PERIOD) else 0
    return int.from_bytes(sealed[start : start + _NUMBER_BYTES])
