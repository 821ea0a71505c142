"""A ballot, its leaf in the Merkle tree, and the voter's receipt. Pure.

The client generates the id (UUID version 4) and the nonce (32 random bytes) and computes the receipt itself,
so the voter knows what the published bundle must contain. See docs/reference/bundle.md.
"""

from typing import Any
from uuid import UUID

import msgspec
import rfc8785

from chassis.crypto import merkle


class Ballot(msgspec.Struct, frozen=True, kw_only=True):
    """The choice made with one entitlement; `nonce` is 64 hex digits.

    An open ballot names its entitlement and area; a secret one must not. An empty choice is a spoilt paper,
    which counts towards turnout but for no option.
    """

    id: UUID
    choice: tuple[str, ...]
    nonce: str
    entitlement_id: UUID | None = None
    area_hundredths_m2: int = 0


def encode_leaf(ballot: Ballot) -> bytes:
    """Return the published form of a ballot, which is also what is hashed: RFC 8785 JSON."""
    leaf: dict[str, Any] = {
        "ballot_id": str(ballot.id),
        "choice": list(ballot.choice),
        "nonce": ballot.nonce,
    }
    if ballot.entitlement_id is not None:
        leaf |= {
            "area_hundredths_m2": ballot.area_hundredths_m2,
            "entitlement_id": str(ballot.entitlement_id),
        }
    return rfc8785.dumps(leaf)


def compute_receipt(ballot: Ballot) -> str:
    """Return the receipt 回执, in hex: the leaf's hash by RFC 6962."""
    return merkle.hash_leaf(encode_leaf(ballot)).hex()
