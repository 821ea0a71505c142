"""An append-only Merkle tree as defined in RFC 6962, section 2.1. Pure."""

from hashlib import sha256
from typing import Self

import msgspec

_LEAF, _NODE = b"\x00", b"\x01"


def hash_leaf(data: bytes) -> bytes:
    """Return the hash of a leaf."""
    return sha256(_LEAF + data).digest()


def hash_node(left: bytes, right: bytes) -> bytes:
    """Return the hash of a node with two children."""
    return sha256(_NODE + left + right).digest()


class Frontier(msgspec.Struct, frozen=True):
    """The state needed to append to a tree: its size and its complete subtrees' roots, largest first."""

    size: int = 0
    peaks: tuple[bytes, ...] = ()

    def with_leaf(self, leaf: bytes) -> Self:
        """Return a new frontier with the leaf hash `leaf` appended."""
        peaks = list(self.peaks)
        node = leaf
        size = self.size
        while size % 2:
            node = hash_node(peaks.pop(), node)
            size //= 2
        return type(self)(self.size + 1, (*peaks, node))

    @property
    def root(self) -> bytes:
        """The root hash; for an empty tree, the hash of no data."""
        if not self.peaks:
            return sha256(b"").digest()
        *larger, root = self.peaks
        for peak in reversed(larger):
            root = hash_node(peak, root)
        return root
