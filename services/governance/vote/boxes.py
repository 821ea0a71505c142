"""The ballot boxes of a vote and their signing lists. Pure.

Each elector is on exactly one list. The first box lists everybody who is on no other list and has not voted
online.
"""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from itertools import zip_longest
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Conflict, Invalid, NotFound
from contracts.governance.commands.boxes import MAX_BOXES, PlanBoxes, PlannedBox
from contracts.governance.views.boxes import BoxKind, BoxStage, SheetFigures
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import Evidence
from services.governance.vote.lifecycle import CASTING, State
from services.governance.vote.vote import MIN_TEXT_LENGTH, Vote
from services.wording import fit_text

MAX_NAME_LENGTH = 60
# A ballot that was sent in the last second of online voting is stored by then.
_LAST_BALLOT = timedelta(minutes=1)
_EVE = timedelta(days=1)
_MOBILE_BOX = "流动票箱"


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """One person's entry of a tally sheet. `leads` is true if they are on the leading committee."""

    by: UUID
    at: datetime
    leads: bool
    figures: SheetFigures
    evidence: tuple[Evidence, ...] = ()


class BoxReading(msgspec.Struct, frozen=True, kw_only=True):
    """One count of a box: every entry that was made, and the figures on which two people's entries agree."""

    entries: tuple[Entry, ...] = ()
    settled: SheetFigures | None = None

    @property
    def latest(self) -> dict[UUID, Entry]:
        """Each person's latest entry."""
        return {each.by: each for each in self.entries}

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """The photos of the signed sheet."""
        return tuple(dict.fromkeys(photo for each in self.entries for photo in each.evidence))


class ReplacedReading(msgspec.Struct, frozen=True, kw_only=True):
    """A count of a box, and the decision that replaced it."""

    reading: BoxReading
    at: datetime
    by: UUID
    reason: str


class Box(msgspec.Struct, frozen=True, kw_only=True):
    """A ballot box. `entitlements` is its signing list, except for the first box, whose list is implied."""

    number: int
    name: str
    kind: BoxKind
    places: tuple[str, ...] = ()
    named: tuple[UUID, ...] = ()
    entitlements: tuple[UUID, ...] = ()
    mixed_into: int | None = None
    reading: BoxReading = BoxReading()
    replaced: tuple[ReplacedReading, ...] = ()

    @property
    def stage(self) -> BoxStage:
        """The stage that the count of the box has reached."""
        if self.mixed_into is not None:
            return BoxStage.MIXED
        if self.reading.settled is not None:
            return BoxStage.SETTLED
        by_people = {0: BoxStage.SEALED, 1: BoxStage.ENTERED_ONCE}
        return by_people.get(len(self.reading.latest), BoxStage.DISPUTED)

    @property
    def is_unopened(self) -> bool:
        """Whether nobody has counted the box or emptied it into another."""
        return self.stage is BoxStage.SEALED and not self.replaced


class Polling(msgspec.Struct, frozen=True, kw_only=True):
    """The boxes of a vote, for one of its rolls. `edition` counts the changes of the signing lists."""

    vote_id: UUID
    roll_id: UUID
    edition: int
    boxes: tuple[Box, ...]

    @property
    def counted(self) -> tuple[Box, ...]:
        """The boxes that have a tally sheet of their own."""
        return tuple(each for each in self.boxes if each.mixed_into is None)

    @property
    def sheets(self) -> tuple[SheetFigures, ...]:
        """The figures of the settled boxes."""
        return tuple(each.reading.settled for each in self.counted if each.reading.settled is not None)

    def get_box(self, number: int) -> Box:
        """Return a box by its number. Raises: NotFound."""
        if not 1 <= number <= len(self.boxes):
            raise NotFound("this vote has no such ballot box")
        return self.boxes[number - 1]

    def replace_box(self, box: Box) -> Polling:
        """Return the boxes with one of them replaced."""
        return replace(self, boxes=tuple(box if each.number == box.number else each for each in self.boxes))

    def list_counted_together(self, box: Box) -> tuple[int, ...]:
        """Return the numbers of a box and of those that were emptied into it."""
        return tuple(each.number for each in self.boxes if box.number in (each.number, each.mixed_into))

    def find_box_number(self, entitlement: UUID) -> int:
        """Return the number of the box at which an entitlement votes on paper."""
        return next((each.number for each in self.boxes if entitlement in each.entitlements), 1)

    def count_listed(self, roll_count: int, online: frozenset[UUID]) -> dict[int, int]:
        """Return the length of each box's list, without those who have voted `online`."""
        sizes = {each.number: len({*each.entitlements} - online) for each in self.boxes}
        return sizes | {1: roll_count - len(online) - sum(sizes.values())}

    def list_entitlements(self, box: Box, roll: frozenset[UUID], online: frozenset[UUID]) -> frozenset[UUID]:
        """Return the entitlements on a box's signing list."""
        elsewhere = {each for other in self.boxes if other is not box for each in other.entitlements}
        return frozenset((roll if box.number == 1 else {*box.entitlements}) - elsewhere - online)


def compute_lists_final_at(vote: Vote) -> datetime | None:
    """Return when online voting ends and the signing lists become final; None before the notice is given."""
    if vote.polls_open_at is None:
        return None
    return vote.drafted_at if vote.online_until is None else vote.online_until + _LAST_BALLOT


def can_plan(vote: Vote, now: datetime) -> bool:
    """Return whether a vote's boxes can be set or changed now."""
    is_before_polls = vote.state in CASTING and vote.polls_open_at is not None and now < vote.polls_open_at
    return vote.mode is BallotMode.SECRET and (vote.state is State.ROLL_FROZEN or is_before_polls)


def plan(vote: Vote, command: PlanBoxes, roll: frozenset[UUID], *, edition: int, now: datetime) -> Polling:
    """设置票箱: return the boxes with their lists; `roll` holds the vote's entitlements.

    Raises: Conflict, Invalid, TextTooShort, TextTooLong.
    """
    if vote.mode is not BallotMode.SECRET:
        raise Conflict("only a secret vote has ballot boxes; use envelopes")
    if vote.roll_id is None or not can_plan(vote, now):
        raise Conflict("ballot boxes are set up before the notice, and changed until the polls open")
    if vote.has_boxes and not command.boxes:
        raise Invalid("the notice has announced ballot boxes; keep at least one", field="boxes")
    _check_boxes(command.boxes, roll)
    lists = _build_lists(command.boxes, command.found_entitlements, roll)
    boxes = tuple(
        Box(
            number=number,
            name=fit_text(each.name, "name", MIN_TEXT_LENGTH, MAX_NAME_LENGTH),
            kind=each.kind,
            places=each.places,
            named=tuple(dict.fromkeys(each.named)),
            entitlements=() if number == 1 else tuple(sorted(listed)),
        )
        for number, (each, listed) in enumerate(zip(command.boxes, lists, strict=True), start=1)
    )
    if len({each.name for each in boxes}) < len(boxes):
        raise Invalid("two boxes have the same name; rename one", field="boxes")
    return Polling(vote_id=vote.id, roll_id=vote.roll_id, edition=edition, boxes=boxes)


def check_late_change(vote: Vote, before: Polling, after: Polling, *, now: datetime) -> None:
    """In the last day before the polls, refuse to remove a box or to change the places that it serves.

    Raises: Conflict.
    """
    if vote.polls_open_at is None or now < vote.polls_open_at - _EVE:
        return
    old, new = ({each.number: {*each.places} for each in one.boxes if each.places} for one in (before, after))
    if old != new or len(after.boxes) < len(before.boxes):
        raise Conflict(
            "on the last day before the polls, only add mobile boxes, rename, or move single electors"
        )


def assign_to_mobile_box(vote: Vote, polling: Polling, entitlement: UUID, *, now: datetime) -> Polling:
    """登记上门投票: move an elector whose online ballot was destroyed to the list of a mobile box.

    A mobile box is added if the vote has none. Raises: Conflict, Invalid.
    """
    if entitlement not in (vote.destroyed or ()):
        raise Conflict("this elector's online ballot was not destroyed; ask the committee for the mobile box")
    if not can_plan(vote, now):
        raise Conflict("the polls are open, and the signing lists are fixed")
    former = polling.get_box(polling.find_box_number(entitlement))
    if former.kind is BoxKind.MOBILE:
        return polling
    if all(each.kind is not BoxKind.MOBILE for each in polling.boxes):
        if len(polling.boxes) >= MAX_BOXES:
            raise Invalid(field="boxes", reason="too_many")
        added = Box(number=len(polling.boxes) + 1, name=_MOBILE_BOX, kind=BoxKind.MOBILE)
        polling = replace(polling, boxes=(*polling.boxes, added))
    mobile = next(each for each in polling.boxes if each.kind is BoxKind.MOBILE)
    former_without = replace(
        former,
        named=tuple(each for each in former.named if each != entitlement),
        entitlements=tuple(each for each in former.entitlements if each != entitlement),
    )
    mobile_with = replace(
        mobile, named=(*mobile.named, entitlement), entitlements=(*mobile.entitlements, entitlement)
    )
    return replace(polling.replace_box(former_without).replace_box(mobile_with), edition=polling.edition + 1)


def _check_boxes(boxes: Sequence[PlannedBox], roll: frozenset[UUID]) -> None:
    if len(boxes) > MAX_BOXES:
        raise Invalid(field="boxes", reason="too_many")
    if boxes and boxes[0].kind is not BoxKind.POLLING_PLACE:
        raise Invalid("the first box takes everybody else, so make it a polling place", field="boxes")
    if not all({*each.named} <= roll for each in boxes):
        raise Invalid("somebody on a list is not on the roll; choose them again", field="boxes")


def _build_lists(
    boxes: Sequence[PlannedBox], at_places: Sequence[Collection[UUID]], roll: frozenset[UUID]
) -> list[set[UUID]]:
    """Return each box's entitlements: those assigned to it by name, and the unassigned ones at its places."""
    named = [{*each.named} for each in boxes]
    living = [{*each} & roll for each in at_places]
    all_named = set[UUID]().union(*named)
    if len(all_named) < sum(map(len, named)):
        raise Invalid("somebody is named for two boxes; take them off one", field="boxes")
    if len(set[UUID]().union(*living)) < sum(map(len, living)):
        raise Invalid("the places of two boxes overlap; give each building to one box", field="boxes")
    return [own | (near - all_named) for own, near in zip_longest(named, living, fillvalue=set[UUID]())]


def mix(polling: Polling, number: int, into: int | None) -> Polling:
    """并箱: record that an unopened box is emptied into another, or undo that. Raises: NotFound, Conflict."""
    box = polling.get_box(number)
    if into is None:
        if box.mixed_into is not None and polling.get_box(box.mixed_into).stage is not BoxStage.SEALED:
            raise Conflict("the mixed boxes have been entered; recount them first")
        return polling.replace_box(replace(box, mixed_into=None))
    if into == number or not all(each.stage is BoxStage.SEALED for each in (box, polling.get_box(into))):
        raise Conflict("choose two boxes that nobody has entered yet")
    for each in polling.list_counted_together(box):
        polling = polling.replace_box(replace(polling.get_box(each), mixed_into=into))
    return polling


def reopen(box: Box, *, by: UUID, reason: str, now: datetime) -> Box:
    """重新计票: archive a box's count, so that it must be entered again."""
    replaced = ReplacedReading(reading=box.reading, at=now, by=by, reason=reason)
    return replace(box, reading=BoxReading(), replaced=(*box.replaced, replaced))


def copy_unopened(polling: Polling, vote_id: UUID) -> Polling:
    """Return the same boxes and lists for the next round of an election."""
    boxes = tuple(replace(each, mixed_into=None, reading=BoxReading(), replaced=()) for each in polling.boxes)
    return replace(polling, vote_id=vote_id, edition=1, boxes=boxes)
