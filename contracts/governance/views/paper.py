"""Views of paper ballots."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec


class PaperChannel(StrEnum):
    """The way in which a paper ballot was handed in."""

    PAPER = "paper"  # 纸质: brought in an envelope, or collected by the mobile box
    COUNTER = "counter"  # 窗口: filled in at the service centre


class SlipStage(StrEnum):
    """The state of a slip."""

    ENTERED_ONCE = "entered_once"  # 已录一次
    DISPUTED = "disputed"  # 两次不一致
    SETTLED = "settled"  # 已确定


class LateStage(StrEnum):
    """The state of envelopes that were registered after the close."""

    WAITING = "waiting"  # 待确认
    CONFIRMED = "confirmed"  # 已确认
    DECLINED = "declined"  # 未予确认


class HandInReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The entitlement whose envelope was handed in."""

    vote_id: UUID
    entitlement_id: UUID
    channel: PaperChannel


class SlipReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A slip and its state."""

    vote_id: UUID
    number: int | None
    entitlement_id: UUID | None
    stage: SlipStage


class HandOutReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """How many paper ballots of a vote were handed out."""

    vote_id: UUID
    handed_out: int


class Entered(msgspec.Struct, frozen=True, kw_only=True):
    """One clerk's entry of a slip, shown when the two entries differ."""

    choice: tuple[str, ...]
    scan_sha256: str


class SlipView(SlipReceipt, frozen=True, kw_only=True):
    """A paper ballot slip in a list. `mine` says whether the caller has entered the slip.

    `entries` holds the two clerks' entries, and is shown only if they differ. After a recount, `misread` is
    true if the slip was read differently in the earlier count; this is shown once the slip is settled again.
    """

    mine: bool
    entries: tuple[Entered, ...]
    misread: bool = False


class CorrectedHandIn(msgspec.Struct, frozen=True, kw_only=True):
    """An envelope that had been registered for the wrong entitlement."""

    entitlement_id: UUID
    instead: UUID | None
    reason: str
    at: datetime


class LatePapersReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """Late envelopes that were registered together, and their state."""

    vote_id: UUID
    batch_id: UUID
    stage: LateStage


class LatePapers(LatePapersReceipt, frozen=True, kw_only=True):
    """A batch of ballot envelopes that a clerk registered after the vote had closed.

    `mine` is true if the caller registered the batch. `after_opening` is true if clerks had already begun to
    enter the vote's paper ballots when the batch was registered.
    """

    entitlement_ids: tuple[UUID, ...]
    reason: str
    registered_at: datetime
    decided_at: datetime | None
    after_opening: bool
    mine: bool


class Slips(msgspec.Struct, frozen=True, kw_only=True):
    """The slips of a vote that were entered, and the numbers of envelopes and of settled slips.

    `corrected` lists the envelopes that had been registered for somebody else. `invalid` counts the settled
    slips without a valid choice. `handed_out` is null until it is recorded. `envelopes` are the entitlements
    that have voted on paper in an open vote. `late` lists the envelopes that were registered after the close;
    `handed_in` counts them only once they are confirmed.
    """

    vote_id: UUID
    handed_in: int
    settled: int
    items: tuple[SlipView, ...]
    corrected: tuple[CorrectedHandIn, ...] = ()
    invalid: int = 0
    handed_out: int | None = None
    envelopes: tuple[UUID, ...] = ()
    late: tuple[LatePapers, ...] = ()
