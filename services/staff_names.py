"""Encrypts the names of a place's staff for their way from registry to intake, with a key of these two.

A hash would not do, even with a key: equal surnames have equal hashes, and their frequency gives them away.
"""

from base64 import b64decode, b64encode
from functools import lru_cache

import msgspec
import structlog

from chassis.config import Settings
from chassis.crypto.sealing import ColumnRef, UnsealableError, Vault

log = structlog.get_logger()
MAX_CACHED_PLACES = 4096


class SealedStaff(msgspec.Struct, frozen=True, kw_only=True):
    """The encrypted names of the staff of the grid or community `code`."""

    code: str
    sealed_names: str


def seal_names(code: str, names: tuple[str, ...]) -> str:
    """Encrypt the names of a place's staff. Raises: ValueError if `QIAOTOU_STAFF_KEY` is not set."""
    return b64encode(load_shared_vault().seal("\n".join(names), _locate(code))).decode()


@lru_cache(maxsize=MAX_CACHED_PLACES)
def open_names(code: str, sealed: str) -> tuple[str, ...]:
    """Decrypt the names of a place's staff. With the wrong key there are none, so that no report fails."""
    try:
        return tuple(load_shared_vault().open(b64decode(sealed), _locate(code)).splitlines())
    except UnsealableError:
        log.warning("staff_names_unreadable", place=code)
        return ()


def load_shared_vault() -> Vault:
    """Return the vault with the key that registry and intake share."""
    return Vault({1: bytes.fromhex(Settings.from_env().staff_key)}, index_key=b"")


def _locate(code: str) -> ColumnRef:
    return ColumnRef("local_staff", code, "sealed_names")
