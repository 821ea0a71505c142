"""The draw for the seats of a hearing, which anyone can reproduce. Pure.

The seed uses public facts only: the hearing's id, the ids of all registrations, and a public value. The
notice says which value will be used, but the value becomes known only after registration has closed.
"""

from collections.abc import Sequence
from hashlib import sha256
from typing import NamedTuple
from uuid import UUID

from services.governance.hearing.hearing import REPRESENTING, Registration


class DrawResult(NamedTuple):
    """The seed (hex), and the panel in seat order."""

    seed: str
    panel: tuple[UUID, ...]


def compute_seed(hearing_id: UUID, public_value: str, registrations: Sequence[UUID]) -> str:
    """Return the SHA-256 (hex) of the hearing's id, the value and the sorted ids, one per line."""
    lines = [str(hearing_id), public_value, *sorted(map(str, registrations))]
    return sha256("\n".join(lines).encode()).hexdigest()


def draw(hearing_id: UUID, registrations: Sequence[Registration], *, seats: int, value: str) -> DrawResult:
    """Draw the panel: a third from interested parties and the public, the rest from all registrations.

    Registrations are drawn in the order of the SHA-256 of `seed:id`.
    """
    seed = compute_seed(hearing_id, value.strip(), [each.id for each in registrations])
    order = sorted(registrations, key=lambda each: sha256(f"{seed}:{each.id}".encode()).hexdigest())
    size = min(seats, len(order))
    reserved = [each for each in order if each.capacity in REPRESENTING][: -(-size // 3)]
    panel = [*reserved, *(each for each in order if each not in reserved)][:size]
    return DrawResult(seed, tuple(each.id for each in panel))
