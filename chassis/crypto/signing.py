"""Ed25519 signatures over RFC 8785 JSON, made with the cell's own key."""

from collections.abc import Mapping
from functools import cache
from typing import Any

import rfc8785
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from chassis.config import Settings

# What cells signed before a district could be named; those that never were go on with it.
_FORMER_DISTRICT = "140303"


class NoSigningKeyError(RuntimeError):
    """`QIAOTOU_SIGNING_KEY` is not 32 bytes in hex."""


class SigningKey:
    """The signing key of one district's cell.

    `mark` is a domain separator: it prevents one kind of signed content from being passed off as another.
    """

    def __init__(self, seed: str, *, district: str) -> None:
        self.district = district
        try:
            self._key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(seed))
        except ValueError as error:
            raise NoSigningKeyError from error

    @property
    def public(self) -> str:
        """The public key, in hex."""
        return self._key.public_key().public_bytes_raw().hex()

    def choose_district_code(self, named: str | None) -> str:
        """Return the district code to sign: the one in the settings if there is one, otherwise `named`."""
        return self.district or named or _FORMER_DISTRICT

    def sign(self, mark: bytes, content: Mapping[str, Any]) -> str:
        """Return the signature (hex) over `mark` and the canonical JSON of `content`."""
        return self._key.sign(mark + rfc8785.dumps(dict(content))).hex()


@cache
def load_signing_key() -> SigningKey:
    """Return the key of this process. Raises: NoSigningKeyError."""
    settings = Settings.from_env()
    return SigningKey(settings.signing_key, district=settings.district)
