"""Lookup codes 查询码: the secrets of guests who leave no phone number.

Nothing is stored: the guest's account id is a hash of the code. Staff can see that id, so a code has 80
random bits.
"""

import re
import secrets
import unicodedata
from hashlib import sha256
from uuid import UUID

# Crockford's base 32, which has no letters that look like digits.
_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_LOOK_ALIKES = str.maketrans("OIL", "011")
_GROUPS, _GROUP = 4, 4


def generate_code() -> str:
    """Return a code such as `7K2M-9QXD-40BA-TR6E`."""
    return "-".join("".join(secrets.choice(_ALPHABET) for _ in range(_GROUP)) for _ in range(_GROUPS))


def derive_account_id(code: str) -> UUID:
    """Return the account id of a code, however it was typed."""
    plain = re.sub("[^0-9A-Z]", "", unicodedata.normalize("NFKC", code).upper()).translate(_LOOK_ALIKES)
    return UUID(bytes=sha256(f"lookup code {plain}".encode()).digest()[:16], version=4)
