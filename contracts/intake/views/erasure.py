"""What is on record about erasures in cases."""

from datetime import datetime
from enum import StrEnum
from typing import Literal
from uuid import UUID

import msgspec

# Stands for each erased character, so that all others keep their positions.
BLACK = "█"


class ErasureCause(StrEnum):
    """The reason for an erasure. It is a fixed list, because a typed reason could repeat the erased data."""

    REQUESTED = "requested"  # 本人要求
    THIRD_PARTY = "third_party"  # 涉及他人隐私
    MISTAKE = "mistake"  # 误传误写
    PERSON_DELETED = "person_deleted"
    FILE_REMOVED = "file_removed"


class ErasureState(StrEnum):
    """The state of an erasure."""

    PROPOSED = "proposed"
    DECLINED = "declined"
    QUEUED = "queued"
    DONE = "done"


class Mark(msgspec.Struct, frozen=True, kw_only=True):
    """The blacked-out spans of a stored text of `length` characters, each as a start and an exclusive end."""

    location: str
    length: int
    spans: tuple[tuple[int, int], ...]


class ErasureFacts(msgspec.Struct, frozen=True, kw_only=True):
    """Who made an erasure in a case, when and why. `media_id` is the erased file, if any."""

    erasure_id: UUID
    case_id: UUID
    cause: ErasureCause
    at: datetime
    proposed_by: UUID | None = None
    decided_by: UUID | None = None
    media_id: UUID | None = None


class ErasureRecord(ErasureFacts, frozen=True, kw_only=True):
    """The data needed to repeat an erasure after a restore. It does not contain what was erased."""

    marks: tuple[Mark, ...] = ()

    @property
    def is_empty(self) -> bool:
        """Whether there was nothing to erase."""
        return not self.marks and self.media_id is None


class ErasureView(ErasureFacts, frozen=True, kw_only=True):
    """An erasure, proposed or decided.

    `passage` is present only while the erasure is a proposal, and only if the caller may confirm or decline
    it.
    """

    number: str
    state: ErasureState
    passage: str | None
    may_confirm: bool
    may_decline: bool


class Erasures(msgspec.Struct, frozen=True, kw_only=True):
    """Erasures, oldest first. `staff` maps the accounts that they mention to names."""

    items: tuple[ErasureView, ...]
    may_propose: bool = False
    staff: dict[str, str] = {}


class ErasureReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id and the state of an erasure."""

    erasure_id: UUID
    state: ErasureState


class ErasedDocument(msgspec.Struct, frozen=True, kw_only=True):
    """A sealed document that was erased in whole or part; `position` is its index in the seal."""

    position: int
    document: Literal["text", "evidence", "entry"]
    erased_at: datetime
