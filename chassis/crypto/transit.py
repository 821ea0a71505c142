"""Compresses and encrypts files that are sent through the message broker.

Each file is encrypted with a new key pair, whose public key is prepended to it. Source: RFC 7748 (X25519),
RFC 5869 (HKDF), NIST SP 800-38D (AES-GCM).
"""

import zlib

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

_KEY_BYTES = 32
_PURPOSE = b"qiaotou file in transit"
# Every file has another key, so the nonce may be the same.
_NONCE = bytes(12)


class UnreadableFileError(ValueError):
    """A file was not encrypted for this recipient, was changed, or is too large."""


class Recipient:
    """The key pair of a file's recipient. The sender encrypts with `public`."""

    def __init__(self, secret: bytes | None = None) -> None:
        self._key = (
            X25519PrivateKey.generate() if secret is None else X25519PrivateKey.from_private_bytes(secret)
        )
        self.public = self._key.public_key().public_bytes_raw()

    def open(self, sealed: bytes, *, max_bytes: int) -> bytes:
        """Decrypt and decompress a file of at most `max_bytes` bytes. Raises: UnreadableFileError."""
        sender, content = sealed[:_KEY_BYTES], sealed[_KEY_BYTES:]
        try:
            shared = self._key.exchange(X25519PublicKey.from_public_bytes(sender))
            packed = _derive_cipher(shared, sender, self.public).decrypt(_NONCE, content, None)
            reader = zlib.decompressobj()
            found = reader.decompress(packed, max_bytes)
        except (InvalidTag, ValueError, zlib.error) as error:
            raise UnreadableFileError("not a file for this recipient") from error
        if not reader.eof:
            raise UnreadableFileError("the file is too large")
        return found


def seal_for(public: bytes, content: bytes) -> bytes:
    """Compress a file and encrypt it for a recipient's public key. Raises: ValueError for an invalid key."""
    key = X25519PrivateKey.generate()
    sender = key.public_key().public_bytes_raw()
    shared = key.exchange(X25519PublicKey.from_public_bytes(public))
    return sender + _derive_cipher(shared, sender, public).encrypt(_NONCE, zlib.compress(content), None)


def _derive_cipher(shared: bytes, sender: bytes, recipient: bytes) -> AESGCM:
    """Derive a file's cipher from the shared secret and both public keys."""
    derived = HKDF(SHA256(), length=32, salt=None, info=_PURPOSE + sender + recipient).derive(shared)
    return AESGCM(derived)
