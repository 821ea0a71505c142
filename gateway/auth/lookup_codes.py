"""Lookup codes 查询码: the secrets of guests who leave no phone number, and of cases from a shared phone.

Nothing is stored. A guest's account id is a hash of the code; staff can see that id, so a code has 80 random
bits. A case's code is a keyed hash of its id.
"""

import hmac
import re
import secrets
import unicodedata
from hashlib import sha256
from itertools import batched
from uuid import UUID

# Crockford's base 32, which has no letters that look like digits.
_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_LOOK_ALIKES = str.maketrans("OIL", "011")
_GROUPS, _GROUP = 4, 4


def generate_code() -> str:
    """Return a code such as `7K2M-9QXD-40BA-TR6E`."""
    return _format(secrets.token_bytes(_GROUPS * _GROUP))


def derive_account_id(code: str) -> UUID:
    """Return the account id of a code, however it was typed."""
    return UUID(bytes=sha256(f"lookup code {normalize(code)}".encode()).digest()[:16], version=4)


def normalize(code: str) -> str:
    """Return a typed code without spaces, hyphens, small letters and look-alikes."""
    return re.sub("[^0-9A-Z]", "", unicodedata.normalize("NFKC", code).upper()).translate(_LOOK_ALIKES)


class CaseCodes:
    """Derives the codes by which somebody who shares a phone number opens a private case on another device.

    A code depends on the cell's key and on `last_sign_out`, so it changes when its owner signs out
    everywhere.
    """

    def __init__(self, key: str) -> None:
        self._key = key.encode()

    def derive(self, case_id: UUID, last_sign_out: int) -> str:
        """Return the code of a case."""
        return _format(hmac.digest(self._key, f"case code {case_id} {last_sign_out}".encode(), "sha256"))

    def opens(self, code: str, case_id: UUID, last_sign_out: int) -> bool:
        """Return whether a typed code is that of a case."""
        return hmac.compare_digest(normalize(code), normalize(self.derive(case_id, last_sign_out)))


def _format(bits: bytes) -> str:
    letters = (_ALPHABET[each % len(_ALPHABET)] for each in bits[: _GROUPS * _GROUP])
    return "-".join(map("".join, batched(letters, _GROUP, strict=True)))
