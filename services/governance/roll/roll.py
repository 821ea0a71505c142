"""The roll of a vote, which arrives in chunks and is checked against its own totals. Pure."""

from collections.abc import Iterable
from datetime import date, datetime
from uuid import UUID

import msgspec

from chassis.crypto.merkle import Frontier, hash_leaf
from contracts.governance.events import RollRequested
from contracts.governance.views.rules import DecisionRule, Electorate
from contracts.registry.events import RollAnswered, RollEntry
from contracts.roll import encode_leaves, sum_area
from contracts.vocabulary import RollKind


class Roll(msgspec.Struct, frozen=True, kw_only=True):
    """The electorate of a vote as of a given day. Areas are in 0.01 m2, and the Merkle root is in hex.

    `received` is the number of chunks that have arrived. `fault` names the total that does not match the
    entries, if any.
    """

    id: UUID
    vote_id: UUID
    place: str
    kind: RollKind
    as_of: date
    requested_at: datetime
    chunks: int | None = None
    received: int = 0
    count: int | None = None
    area_hundredths_m2: int | None = None
    root: str | None = None
    fault: str | None = None
    answered_at: datetime | None = None
    frozen_at: datetime | None = None

    @property
    def complete(self) -> bool:
        """Whether all chunks have arrived and the totals match."""
        return self.chunks is not None and self.received == self.chunks and self.fault is None


def build_request(roll: Roll, places: tuple[str, ...] = ()) -> RollRequested:
    """Return the event that requests the roll from registry, limited to `places` if there are any."""
    return RollRequested(
        roll_id=roll.id,
        vote_id=roll.vote_id,
        place=roll.place,
        kind=roll.kind,
        as_of=roll.as_of,
        at=roll.requested_at,
        places=places,
    )


def describe_electorate(rule: DecisionRule) -> str:
    """Describe the electorate of a rule, for an error message."""
    if rule.electorates == (Electorate.REPRESENTATIVES,):
        return "for representatives, who decide in an assembly"
    return f"for {', '.join(rule.electorates)}"


def is_expected(roll: Roll, answer: RollAnswered) -> bool:
    """Return whether a chunk is the next that this roll expects; other chunks are ignored as late."""
    return answer.chunk == roll.received + 1 and (roll.chunks is None or answer.chunk <= roll.chunks)


def add_chunk(roll: Roll, answer: RollAnswered, entries: Iterable[RollEntry], *, now: datetime) -> Roll:
    """Return the roll updated with another chunk; `entries` holds all entries received so far.

    After the last chunk the totals are verified. A mismatch is stored, not raised, since no caller is
    waiting.
    """
    received = msgspec.structs.replace(
        roll,
        chunks=answer.chunks,
        received=roll.received + 1,
        count=answer.count,
        area_hundredths_m2=answer.area_hundredths_m2,
        root=answer.root,
    )
    if received.received < answer.chunks:
        return received
    return msgspec.structs.replace(
        received, fault=find_mismatch(received, entries, as_of=answer.as_of), answered_at=now
    )


def find_mismatch(roll: Roll, entries: Iterable[RollEntry], *, as_of: date | None = None) -> str | None:
    """Return the name of the first total that does not match the entries, or None."""
    found = list(entries)
    checks = {
        "as_of": as_of is None or as_of == roll.as_of,
        "chunks": roll.received == roll.chunks,
        "count": len(found) == len({each.entitlement_id for each in found}) == roll.count,
        "area_hundredths_m2": sum_area(found) == roll.area_hundredths_m2,
        "root": compute_root(found) == roll.root,
    }
    return next((name for name, holds in checks.items() if not holds), None)


def compute_root(entries: Iterable[RollEntry]) -> str:
    """Return the RFC 6962 tree hash of a roll, in hex."""
    tree = Frontier()
    for leaf in encode_leaves(entries):
        tree = tree.with_leaf(hash_leaf(leaf))
    return tree.root.hex()
