"""Commands on paper ballots.

An entitlement has taken part as soon as its envelope is handed in. Afterwards two clerks enter every slip,
the second without seeing the first entry; a third resolves a difference. docs/user/ballot-secrecy.md says
what that protects.
"""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.paper import (
    HandInReceipt,
    HandOutReceipt,
    LatePapersReceipt,
    PaperChannel,
    SlipReceipt,
)
from contracts.limits import described, limited, words


class RecordHandOut(GovernanceCommand[HandOutReceipt]):
    """发出选票: record the total number of paper ballots handed out, at any time before the count ends.

    The number replaces any earlier number. The command is refused if more ballots than that have already been
    handed in.
    """

    method: ClassVar[str] = "record_hand_out"
    command_id: UUID
    vote_id: UUID
    handed_out: Annotated[int, limited(minimum=0, maximum=1_000_000)]


class HandInPaper(GovernanceCommand[HandInReceipt]):
    """交票登记: register that an entitlement's envelope was handed in, which counts as participation."""

    method: ClassVar[str] = "hand_in_paper"
    command_id: UUID
    vote_id: UUID
    entitlement_id: UUID
    channel: PaperChannel


class CorrectHandIn(GovernanceCommand[HandInReceipt]):
    """更正交票: before the count, undo the registration of an envelope for the wrong household.

    If `instead` is given, the envelope is registered for that entitlement at once, and the answer names its
    household. Otherwise the answer names the household that no longer has an envelope. In an open vote, the
    slip must be entered again.
    """

    method: ClassVar[str] = "correct_hand_in"
    command_id: UUID
    vote_id: UUID
    entitlement_id: UUID
    instead: UUID | None = None
    reason: Annotated[str, words(2, 5_000)]


class RegisterLatePapers(GovernanceCommand[LatePapersReceipt]):
    """补登信封: between the close and the first result, register envelopes that were cast in time.

    The envelopes are valid only once another clerk has confirmed them. The count cannot be finished while
    they await confirmation. After the first slip of a secret vote has been entered, only batches of ten or
    more are accepted. A refusal names the `entitlement_id` that it is about.
    """

    method: ClassVar[str] = "register_late_papers"
    command_id: UUID
    vote_id: UUID
    entitlement_ids: Annotated[tuple[UUID, ...], limited(minItems=1, maxItems=500)]
    reason: Annotated[str, words(2, 5_000)]


class DecideLatePapers(GovernanceCommand[LatePapersReceipt]):
    """确认补登: confirm or decline a batch of envelopes that was registered after the vote closed.

    You can confirm only a batch that another clerk has registered, but can decline any pending batch.
    """

    method: ClassVar[str] = "decide_late_papers"
    command_id: UUID
    vote_id: UUID
    batch_id: UUID
    confirmed: bool


class SlipEntry(GovernanceCommand[SlipReceipt]):
    """The content of a slip as a clerk has read it.

    A slip of a secret vote has the `number` that was stamped on it after mixing, and a slip of an open vote
    has its `entitlement_id`.
    """

    command_id: UUID
    vote_id: UUID
    choice: Annotated[
        tuple[str, ...],
        limited(minItems=0, maxItems=50),
        described("Empty if the slip has no valid choice."),
    ]
    scan_sha256: Annotated[str, described("SHA-256 of the stored scan, in hex; empty without a scan.")] = ""
    number: Annotated[int | None, limited(minimum=1, maximum=2**31 - 1)] = None
    entitlement_id: UUID | None = None


class EnterSlip(SlipEntry):
    """录票: enter what a paper ballot says.

    Two clerks enter each slip. The second clerk does not see the first clerk's entry.
    """

    method: ClassVar[str] = "enter_slip"


class ResolveSlip(SlipEntry):
    """核定: decide, as a third clerk, on a slip that two clerks have read differently."""

    method: ClassVar[str] = "resolve_slip"
