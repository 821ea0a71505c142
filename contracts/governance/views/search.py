"""The decisions that a desk's search finds."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec


class FoundDecisionKind(StrEnum):
    """The kind of a matter that a community decides."""

    TOPIC = "topic"  # 议题
    VOTE = "vote"  # 表决
    HEARING = "hearing"  # 听证
    ASSEMBLY = "assembly"  # 居民代表会议
    CONSULTATION = "consultation"  # 征求意见
    SMALL_HEARING = "small_hearing"  # 院落议事


class FoundDecision(msgspec.Struct, frozen=True, kw_only=True):
    """A matter that a community decides. A consultation has no `state`."""

    kind: FoundDecisionKind
    id: UUID
    community: str
    title: str
    state: str | None
    at: datetime
    election_id: UUID | None = None


class FoundDecisions(msgspec.Struct, frozen=True, kw_only=True):
    """Matters that match a search, newest first."""

    items: tuple[FoundDecision, ...]
