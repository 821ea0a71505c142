"""A hash chain: the hash of each entry covers the entry before it. Pure."""

from collections.abc import Iterable, Sequence
from hashlib import sha256
from typing import Protocol


class ChainEntry(Protocol):
    """An entry of a hash chain, as read from the database."""

    @property
    def hash(self) -> bytes:
        """The stored hash of the entry."""

    @property
    def stands(self) -> bool:
        """Whether the entry is intact, meaning that its content still matches its hash."""


def hash_entry(last: bytes, text: str) -> bytes:
    """Return the hash of an entry, given its text and the hash `last` of the previous entry."""
    return sha256(last + text.encode()).digest()


def find_unknown_hashes(entries: Iterable[ChainEntry], recorded: Sequence[str]) -> list[str]:
    """Return the previously recorded hashes (hex) that match no intact entry.

    Anyone with write access to the database could rewrite a whole chain consistently, but the new chain would
    have other hashes. Comparing with hashes that were recorded earlier reveals that.
    """
    intact = {each.hash.hex() for each in entries if each.stands}
    return [each for each in recorded if each.strip().lower() not in intact]
