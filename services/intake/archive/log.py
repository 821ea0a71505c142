"""The archive's log: its leaves and signed head, as specified in docs/reference/publication.md. Pure."""

from datetime import UTC, datetime
from uuid import UUID

import msgspec

from chassis.crypto.merkle import Frontier, hash_leaf

MARK = b"\x03"
_canonical = msgspec.json.Encoder(order="sorted")


class Leaf(msgspec.Struct, frozen=True, kw_only=True):
    """A seal in the log; `index` counts from 0."""

    index: int
    case_id: UUID
    seal: str


class Head(msgspec.Struct, frozen=True, kw_only=True):
    """A signed head of the log: its size, root (hex) and time, and the signature (hex) over them."""

    district: str
    size: int
    root: str
    time: datetime
    signature: str


def hash_seal(case_id: UUID, seal: str) -> bytes:
    """Return the hash of a seal's leaf."""
    return hash_leaf(_canonical.encode({"case_id": case_id, "seal": seal}))


def append(frontier: Frontier, seals: list[tuple[UUID, str]]) -> tuple[Frontier, tuple[Leaf, ...]]:
    """Append seals to the log; return the new frontier and the new leaves."""
    leaves = []
    for case_id, seal in seals:
        leaves.append(Leaf(index=frontier.size, case_id=case_id, seal=seal))
        frontier = frontier.with_leaf(hash_seal(case_id, seal))
    return frontier, tuple(leaves)


def build_signed_content(district: str, frontier: Frontier, now: datetime) -> dict[str, object]:
    """Return the fields of a head that its signature covers."""
    return {
        "district": district,
        "root": frontier.root.hex(),
        "size": frontier.size,
        "time": format_time(now),
    }


def format_time(at: datetime) -> str:
    """Format a time for publication: RFC 3339 in UTC, with microseconds."""
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
