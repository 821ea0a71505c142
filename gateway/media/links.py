"""Signed links to files, which are valid for ten minutes.

A link opens a variant of a file without a session, because pictures and players in a page cannot send a
token. Only callers who may see a case get links to its evidence.
"""

import base64
import binascii
import hmac
import secrets
import struct
from datetime import UTC, datetime, timedelta
from uuid import UUID

from chassis.refusal import NotFound
from gateway.http.refusals import LinkExpired
from gateway.media.serving import Variant

LIFETIME = timedelta(minutes=10)
MIN_KEY_CHARACTERS = 32
# Part of each signature, so that one for another purpose is not valid for a link.
_PURPOSE = b"qiaotou.file.v1"
# Media id, variant, expiry in seconds since 1970.
_CLAIMS = struct.Struct(">16sBQ")
_SIGNATURE_BYTES = 32
_VARIANTS = (Variant.SHOWN, Variant.POSTER)


class Links:
    """Signs and verifies file links with the cell's key."""

    def __init__(self, key: str) -> None:
        if len(key) < MIN_KEY_CHARACTERS:
            raise ValueError(f"QIAOTOU_FILE_KEY has at least {MIN_KEY_CHARACTERS} characters")
        self._key = key.encode()

    def token(self, media_id: UUID, variant: Variant, *, expires_at: datetime) -> str:
        """Return the token of a link that expires at `expires_at`, rounded down to seconds."""
        claims = _CLAIMS.pack(media_id.bytes, _VARIANTS.index(variant), int(expires_at.timestamp()))
        return base64.urlsafe_b64encode(claims + self._signature(claims)).decode()

    def read(self, token: str, *, now: datetime) -> tuple[UUID, Variant, datetime]:
        """Return the file, the variant and the expiry of a token. Raises: NotFound, LinkExpired."""
        try:
            signed = base64.b64decode(token.encode("ascii"), altchars=b"-_", validate=True)
        except (UnicodeEncodeError, binascii.Error) as error:
            raise NotFound from error
        claims, signature = signed[:-_SIGNATURE_BYTES], signed[-_SIGNATURE_BYTES:]
        if not hmac.compare_digest(signature, self._signature(claims)):
            raise NotFound
        name, variant, until_s = _CLAIMS.unpack(claims)
        expires_at = datetime.fromtimestamp(until_s, UTC)
        if now >= expires_at:
            raise LinkExpired
        return UUID(bytes=name), _VARIANTS[variant], expires_at

    def _signature(self, claims: bytes) -> bytes:
        return hmac.digest(self._key, _PURPOSE + claims, "sha256")


def generate_key() -> str:
    """Return a random key, for a gateway without a configured one."""
    return secrets.token_urlsafe(MIN_KEY_CHARACTERS)
