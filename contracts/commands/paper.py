"""Commands on paper ballots, and what governance shows of them.

An entitlement has taken part as soon as its envelope is handed in. Afterwards two clerks enter every slip,
the second without seeing the first entry; a third resolves a difference. docs/reference/decisions.md says
what that protects.
"""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.governance import GovernanceCommand
from contracts.limits import described, limited, words


class PaperChannel(StrEnum):
    """The way in which a paper ballot was handed in."""

    PAPER = "paper"  # 纸质: brought in an envelope, or collected by the mobile box
    COUNTER = "counter"  # 窗口: filled in at the service centre


class SlipStage(StrEnum):
    """The state of a slip."""

    ENTERED_ONCE = "entered_once"  # 已录一次
    DISPUTED = "disputed"  # 两次不一致
    SETTLED = "settled"  # 已确定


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


class RecordHandOut(GovernanceCommand[HandOutReceipt]):
    """发出选票: record how many paper ballots were handed out in all, until the count ends.

    The number replaces an earlier one. Fewer than have come back are refused.
    """

    method: ClassVar[str] = "record_hand_out"
    command_id: UUID
    vote_id: UUID
    handed_out: Annotated[int, limited(minimum=0, maximum=1_000_000)]


class HandInPaper(GovernanceCommand[HandInReceipt]):
    """交票登记: register that an entitlement's envelope was handed in; it has taken part from then on."""

    method: ClassVar[str] = "hand_in_paper"
    command_id: UUID
    vote_id: UUID
    entitlement_id: UUID
    channel: PaperChannel


class CorrectHandIn(GovernanceCommand[HandInReceipt]):
    """更正交票: undo an envelope that was registered for the wrong household, before the count.

    With `instead`, the envelope is registered for the right one at once. The answer names the household whose
    envelope it is now, or the one that has no envelope any more. An open vote's slip is entered anew.
    """

    method: ClassVar[str] = "correct_hand_in"
    command_id: UUID
    vote_id: UUID
    entitlement_id: UUID
    instead: UUID | None = None
    reason: Annotated[str, words(2, 5_000)]


class SlipEntry(GovernanceCommand[SlipReceipt]):
    """The content of a slip as a clerk has read it.

    A slip of a secret vote has the `number` that was stamped on it after mixing, a slip of an open vote its
    `entitlement_id`.
    """

    command_id: UUID
    vote_id: UUID
    choice: Annotated[
        tuple[str, ...],
        limited(minItems=0, maxItems=50),
        described("Empty if the slip has no valid choice."),
    ]
    scan_sha256: Annotated[str, described("SHA-256 of the stored scan, in hex.")]
    number: Annotated[int | None, limited(minimum=1, maximum=2**31 - 1)] = None
    entitlement_id: UUID | None = None


class EnterSlip(SlipEntry):
    """录票: enter a slip, as the first clerk or, without seeing the first entry, as the second."""

    method: ClassVar[str] = "enter_slip"


class ResolveSlip(SlipEntry):
    """核定: decide, as a third clerk, on a slip that two clerks have read differently."""

    method: ClassVar[str] = "resolve_slip"


COMMANDS = (RecordHandOut, HandInPaper, CorrectHandIn, EnterSlip, ResolveSlip)


class Entered(msgspec.Struct, frozen=True, kw_only=True):
    """The entry of one of two clerks, shown if they differ."""

    choice: tuple[str, ...]
    scan_sha256: str


class SlipView(SlipReceipt, frozen=True, kw_only=True):
    """A slip in the list. `mine` says whether the caller has entered it.

    `entries` are shown only if they differ. After a recount, `misread` says that the slip says something else
    than was counted before; it is shown once the slip is settled again.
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


class Slips(msgspec.Struct, frozen=True, kw_only=True):
    """The slips of a vote that were entered, and the numbers of envelopes and of settled slips.

    `corrected` lists the envelopes that had been registered for somebody else. `invalid` counts the settled
    slips without a valid choice. `handed_out` is null until it is recorded.
    """

    vote_id: UUID
    handed_in: int
    settled: int
    items: tuple[SlipView, ...]
    corrected: tuple[CorrectedHandIn, ...] = ()
    invalid: int = 0
    handed_out: int | None = None
