"""The hash of a roll 名册, which registry computes and governance checks.

A leaf is the canonical JSON (RFC 8785) of an entry. Its electors are hashed, so that it can be published.
Leaves are in the order of their entitlement ids; their RFC 6962 tree hash is the root of the roll.
"""

from collections.abc import Iterable
from hashlib import sha256

import rfc8785

from contracts.registry.events import RollEntry

MAX_ENTRIES = 500


def encode_leaf(entry: RollEntry) -> bytes:
    """Return the published form of an entry: its id, its area, and the hash of its electors."""
    entitlement = str(entry.entitlement_id)
    electors = {"electors": sorted(map(str, entry.electors)), "entitlement_id": entitlement}
    return rfc8785.dumps(
        {
            "area_hundredths_m2": entry.area_hundredths_m2,
            "electors": sha256(rfc8785.dumps(electors)).hexdigest(),
            "entitlement_id": entitlement,
        }
    )


def sort_entries(entries: Iterable[RollEntry]) -> tuple[RollEntry, ...]:
    """Return the entries in the order in which they are hashed and sent: by the text of their ids."""
    return tuple(sorted(entries, key=lambda entry: str(entry.entitlement_id)))


def encode_leaves(entries: Iterable[RollEntry]) -> list[bytes]:
    """Return the leaves of a roll, in order."""
    return [encode_leaf(entry) for entry in sort_entries(entries)]


def sum_area(entries: Iterable[RollEntry]) -> int:
    """Return the area of a whole roll, in 0.01 m2."""
    return sum(entry.area_hundredths_m2 for entry in entries)
