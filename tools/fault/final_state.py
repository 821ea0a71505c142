"""The final state of a fault run as the public API shows it.

It is saved beside the histories, so that a run can be checked again without its cell.
"""

from collections.abc import Iterable
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

import msgspec

FINAL = "final.jsonl"
TAIL_LENGTH = 80


class Line(msgspec.Struct, frozen=True, kw_only=True):
    """One line of a case's timeline. `late` marks a fact that arrived too late to have any effect."""

    position: int
    at: datetime
    kind: str
    step: str
    state: str
    cycle: int
    late: bool
    detail: dict[str, str]


class FinalCase(msgspec.Struct, frozen=True, kw_only=True, tag="case", tag_field="what"):
    """A case as the API shows it at the end of a run.

    `tail` is the end of the case's text, which contains the name of the operation that reported it. `life` is
    the timeline. `listed` is true if the case appears in the list of cases.
    """

    case_id: str
    number: str
    state: str
    version: int
    tail: str
    seal: str | None
    life: tuple[Line, ...]
    listed: bool = True


class FinalOrder(msgspec.Struct, frozen=True, kw_only=True, tag="order", tag_field="what"):
    """A work order; a `sandbox` order has no case."""

    order_id: str
    case_id: str
    cycle: int
    state: str
    department: str
    signed_at: datetime | None
    completed_at: datetime | None
    result_id: str | None
    sandbox: bool = False


class FinalLeaf(msgspec.Struct, frozen=True, kw_only=True, tag="leaf", tag_field="what"):
    """A seal in the archive's log, at `index` from 0."""

    index: int
    case_id: str
    seal: str


class FinalState(NamedTuple):
    """Everything that was read from the API."""

    cases: tuple[FinalCase, ...] = ()
    orders: tuple[FinalOrder, ...] = ()
    leaves: tuple[FinalLeaf, ...] = ()


def save(folder: Path, state: FinalState) -> None:
    """Save a state, one JSON line for each object."""
    records: Iterable[msgspec.Struct] = (*state.cases, *state.orders, *state.leaves)
    with (folder / FINAL).open("wb") as file:
        file.writelines(msgspec.json.encode(each) + b"\n" for each in records)


def load(folder: Path) -> FinalState:
    """Return the saved state."""
    decoder = msgspec.json.Decoder(FinalCase | FinalOrder | FinalLeaf)
    with (folder / FINAL).open("rb") as file:
        records = [decoder.decode(line) for line in file]
    return FinalState(
        tuple(each for each in records if isinstance(each, FinalCase)),
        tuple(each for each in records if isinstance(each, FinalOrder)),
        tuple(each for each in records if isinstance(each, FinalLeaf)),
    )
