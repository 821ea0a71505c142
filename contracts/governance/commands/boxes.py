"""Commands on the ballot boxes 票箱 of a secret vote."""

from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.commands.votes import VoteCommand
from contracts.governance.views.boxes import BoxKind, BoxReceipt
from contracts.limits import Code, described, limited, words
from contracts.registry.views.electors import PublishedPerson
from contracts.vocabulary import Evidence, Post

MAX_BOXES = 40
BoxNumber = Annotated[int, limited(minimum=1, maximum=MAX_BOXES)]
_Papers = Annotated[int, limited(minimum=0, maximum=1_000_000)]


class PlannedBox(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A ballot box and who votes there. Electors in `named` are on its list regardless of where they live."""

    name: Annotated[str, words(2, 60, more=": where the box stands, or its round")]
    kind: BoxKind
    places: Annotated[
        tuple[Code, ...], limited(maxItems=200), described("Grids, estates, buildings or doorways.")
    ] = ()
    named: Annotated[tuple[UUID, ...], limited(maxItems=1_000), described("Entitlements of the roll.")] = ()


class PlanBoxes(VoteCommand):
    """设置票箱: set the ballot boxes of a secret vote.

    This is possible after the roll is frozen and until the polls open. The first box is a polling place, and
    takes everybody who is on no other list. Whether a vote has boxes at all is fixed by its notice.
    """

    method: ClassVar[str] = "plan_boxes"
    worked_out: ClassVar[tuple[str, ...]] = ("found_entitlements",)
    boxes: Annotated[tuple[PlannedBox, ...], limited(maxItems=MAX_BOXES)]
    # For each box, the entitlements at its places.
    found_entitlements: tuple[tuple[UUID, ...], ...] = ()


class AssignToMobileBox(VoteCommand):
    """登记上门投票: move an elector whose online ballot was destroyed to the list of the first mobile box.

    This is possible until the polls open. A vote that has no mobile box gets one.
    """

    method: ClassVar[str] = "assign_to_mobile_box"
    entitlement_id: UUID


class BoxCommand(GovernanceCommand[BoxReceipt]):
    """The base class of commands on one box."""

    command_id: UUID
    vote_id: UUID
    box: BoxNumber


class OptionVotes(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The votes for an answer or a candidate."""

    option: Code
    votes: _Papers


class WriteIn(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The votes for an elector whom voters have written in for a post."""

    post: Post
    person_id: UUID
    votes: Annotated[int, limited(minimum=1, maximum=1_000_000)]


class EnterBoxTotals(BoxCommand):
    """录入票箱: enter the totals of a box from its signed tally sheet, with a photo of the sheet.

    The box is settled when two people have entered the same figures; neither sees the other's figures. Until
    then, you can replace your own entry. The first entry begins the count.
    """

    method: ClassVar[str] = "enter_box_totals"
    worked_out: ClassVar[tuple[str, ...]] = ("found_persons",)
    issued: Annotated[_Papers, described("Papers handed out, by the signing list.")]
    returned: Annotated[_Papers, described("Papers found in the box, invalid and blank ones included.")]
    invalid: _Papers
    blank: _Papers
    votes: Annotated[tuple[OptionVotes, ...], limited(minItems=1, maxItems=50), described("Every option.")]
    write_ins: Annotated[tuple[WriteIn, ...], limited(maxItems=100)] = ()
    evidence: tuple[Evidence, ...] = ()
    found_persons: tuple[PublishedPerson, ...] = ()


class MixBoxes(BoxCommand):
    """并箱: record that a box is emptied into another before either is counted.

    Omit `into` to undo a mixing that was recorded by mistake.
    """

    method: ClassVar[str] = "mix_boxes"
    into: BoxNumber | None = None


class RecountBox(BoxCommand):
    """重新计票: count one box again. Its earlier totals stay on record, and the reason is published.

    A result that was announced is withdrawn until two people have entered the box's totals again.
    """

    method: ClassVar[str] = "recount_box"
    reason: Annotated[str, words(2, 5_000)]


class AnnounceResult(VoteCommand):
    """当场宣布结果: finish the count and publish the result in one step."""

    method: ClassVar[str] = "announce_result"
