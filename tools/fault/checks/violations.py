"""The violations that checks report, and how they are counted."""

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

import msgspec

EXAMPLES = 10


class Kind(StrEnum):
    """The kinds of violation, defined in docs/developer/faults.md."""

    LOST = "lost"  # 丢失
    DOUBLED = "doubled"  # 重复
    DISORDERED = "disordered"  # 乱序
    FALSE_201 = "false_201"  # 虚假的 201
    FALSE_REFUSAL = "false_refusals"  # 虚假的拒绝


class Violation(NamedTuple):
    """A violation: its kind and description."""

    kind: Kind
    words: str


class ViolationCount(msgspec.Struct, frozen=True):
    """The number of violations of a kind, and descriptions of the first ten."""

    count: int = 0
    examples: tuple[str, ...] = ()


def count_by_kind(violations: Iterable[Violation]) -> dict[Kind, ViolationCount]:
    """Return the count for each kind."""
    words: dict[Kind, list[str]] = {kind: [] for kind in Kind}
    for violation in violations:
        words[violation.kind].append(violation.words)
    return {kind: ViolationCount(len(found), tuple(found[:EXAMPLES])) for kind, found in words.items()}
