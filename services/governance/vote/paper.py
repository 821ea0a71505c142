"""Paper ballots: handed in, entered independently by two clerks, and resolved by a third. Pure.

The envelope shows who voted, and the slip shows the choice. In a secret vote the slips are taken out and
mixed before they are numbered, so nothing here links a slip to its envelope.
"""

import re
from datetime import datetime
from uuid import UUID, uuid5

import msgspec

from chassis.principal import Principal
from chassis.refusal import IllegalTransition, Invalid, Refusal
from contracts.governance.commands.paper import (
    CorrectHandIn,
    EnterSlip,
    HandInPaper,
    RecordHandOut,
    ResolveSlip,
    SlipEntry,
)
from contracts.governance.views.paper import SlipStage
from contracts.governance.views.votes import BallotMode
from contracts.registry.events import RollEntry
from contracts.vocabulary import Role
from services.governance.authority import authorize, require_account
from services.governance.vote.casting import Channel, Participation, check_choice, refuse_unless_open
from services.governance.vote.errors import (
    AnotherClerk,
    EnvelopesOpened,
    InvalidSlip,
    NotDisputed,
    NotHandedIn,
    NotOnRoll,
    Participated,
    SlipsMissing,
    SlipsNotTaken,
    TooManySlips,
)
from services.governance.vote.lifecycle import CASTING, VOTE, State
from services.governance.vote.vote import Vote

_SHA256 = re.compile(r"[0-9a-f]{64}")
_OVER = frozenset({State.CLOSED, State.COUNTING})
_UNCOUNTED = CASTING | {State.CLOSED}
# Ballots are printed and brought round before the vote opens.
_HANDED_OUT = CASTING | _OVER | {State.NOTICED}
_TAKEN_IN = {BallotMode.SECRET: _OVER, BallotMode.OPEN: _OVER | {State.OPEN, State.EXTENDED}}
# The next step for a slip that cannot be entered or resolved.
_NEXT = {
    SlipStage.ENTERED_ONCE: "two members of staff have to enter it first",
    SlipStage.DISPUTED: "a third member of staff has to resolve it",
    SlipStage.SETTLED: "it is settled; if it was misread, finish the count and recount",
}
_VOTED_TWICE = "this household has two ballots now; only the guidance centre can declare the vote void"


class LatePapersWaiting(Refusal):
    """Late envelopes await confirmation, and have to be mixed with the others."""

    code = "late_papers_waiting"


class CountedByBoxes(Refusal):
    """The vote has ballot boxes, whose totals are entered instead of envelopes and slips."""

    code = "counted_by_boxes"


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """The choice that one clerk has read from a slip."""

    by: UUID
    choice: tuple[str, ...]
    scan_sha256: str

    def agrees_with(self, other: Entry) -> bool:
        """Return whether both clerks have read the same choice, from the same scan if both had one."""
        scans = {self.scan_sha256, other.scan_sha256} - {""}
        return set(self.choice) == set(other.choice) and len(scans) <= 1


class Reading(msgspec.Struct, frozen=True, kw_only=True):
    """The clerks' entries for a slip in one count."""

    first: Entry
    second: Entry | None = None
    third: Entry | None = None

    @property
    def counted(self) -> Entry | None:
        """The valid entry: the first if the first two clerks agree, otherwise the third clerk's."""
        if self.second is not None and self.first.agrees_with(self.second):
            return self.first
        return self.third


class Slip(Reading, frozen=True, kw_only=True):
    """A paper ballot.

    A secret slip is identified by the number stamped on it after mixing, and an open slip by its entitlement.
    `reading` is the number of the count, which is 1 until a recount. `earlier` holds the clerks' entries from
    previous counts.
    """

    id: UUID
    vote_id: UUID
    number: int | None
    entitlement_id: UUID | None
    reading: int = 1
    earlier: tuple[Reading, ...] = ()

    @property
    def stage(self) -> SlipStage:
        """The slip's progress through double entry: entered once, disputed or settled."""
        if self.second is None:
            return SlipStage.ENTERED_ONCE
        return SlipStage.DISPUTED if self.counted is None else SlipStage.SETTLED

    @property
    def settled(self) -> bool:
        """Whether the slip's choice is final for this count."""
        return self.stage is SlipStage.SETTLED

    @property
    def misread(self) -> bool:
        """Whether the previous count recorded a different choice."""
        before = self.earlier[-1].counted if self.earlier else None
        now = self.counted
        return before is not None and now is not None and set(before.choice) != set(now.choice)

    @property
    def clerks(self) -> frozenset[UUID]:
        """The accounts of the clerks who have entered this slip."""
        return frozenset(each.by for each in (self.first, self.second, self.third) if each is not None)


def derive_slip_id(command: SlipEntry) -> UUID:
    """Derive a slip's id deterministically from its vote and its number or entitlement."""
    return uuid5(command.vote_id, f"slip {command.entitlement_id or command.number}")


def authorize_clerk(vote: Vote, principal: Principal) -> None:
    """Check that the caller is a clerk of the vote's community, and that the vote has no ballot boxes.

    With boxes, totals are entered instead of single papers.

    Raises: Forbidden, CountedByBoxes.
    """
    authorize(principal, vote.community, Role.CLERK)
    if vote.has_boxes:
        raise CountedByBoxes


def hand_out(vote: Vote, command: RecordHandOut, principal: Principal, *, handed_in: int) -> None:
    """发出选票: validate the number of ballots handed out.

    Raises: Forbidden, IllegalTransition; Invalid if more ballots than that have already been handed in.
    """
    authorize_clerk(vote, principal)
    if vote.state not in _HANDED_OUT:
        raise IllegalTransition(
            vote.state, "record_hand_out", life_cycle=VOTE.name, possible=VOTE.ways_on(vote.state)
        )
    if command.handed_out < handed_in:
        raise Invalid(f"{handed_in} have come back", field="handed_out")


def hand_in(
    vote: Vote,
    entry: RollEntry | None,
    command: HandInPaper,
    principal: Principal,
    *,
    used: Participation | None,
    now: datetime,
) -> Participation:
    """交票: register an envelope. An entitlement is used only once, across all channels.

    Raises: Forbidden, NotOpen, NotOnRoll, Participated.
    """
    authorize_clerk(vote, principal)
    refuse_unless_open(vote, now)
    if entry is None:
        raise NotOnRoll
    if used is not None:
        raise Participated("if another envelope was registered here by mistake, correct that first")
    return Participation(vote.id, command.entitlement_id, Channel(command.channel.value))


def correct_hand_in(
    vote: Vote,
    command: CorrectHandIn,
    principal: Principal,
    *,
    used: Participation | None,
    instead: RollEntry | None,
    instead_used: Participation | None,
    opened: bool,
) -> Participation | None:
    """更正交票: undo a hand-in before the count; return the participation that replaces it, if any.

    `opened` means that slips have been entered. Raises: Forbidden, IllegalTransition, NotHandedIn,
    EnvelopesOpened, NotOnRoll, Participated.
    """
    authorize_clerk(vote, principal)
    if vote.state not in _UNCOUNTED:
        possible = VOTE.ways_on(vote.state)
        raise IllegalTransition(vote.state, "correct_hand_in", life_cycle=VOTE.name, possible=possible)
    if used is None or used.channel is Channel.ONLINE:
        raise NotHandedIn
    if command.instead is None:
        if opened and vote.mode is BallotMode.SECRET:
            raise EnvelopesOpened
        return None
    if instead is None:
        raise NotOnRoll
    if instead_used is not None:
        mixed = opened and vote.mode is BallotMode.SECRET
        raise Participated(_VOTED_TWICE if mixed else "give the envelope back, and name no other household")
    return Participation(vote.id, command.instead, used.channel)


def enter(
    vote: Vote,
    slip: Slip | None,
    command: EnterSlip,
    principal: Principal,
    *,
    handed_in: int,
    used: Participation | None,
) -> Slip:
    """录票: record the first entry of a slip, or a second entry by another clerk.

    `handed_in` is the number of envelopes. For an open slip, `used` is the participation of its entitlement.
    Raises: Forbidden, SlipsNotTaken, InvalidSlip, UnknownOption, TooManySlips, NotHandedIn, AnotherClerk,
    NotDisputed.
    """
    entry = _validate_entry(vote, command, principal)
    _check_handed_in(command, handed_in=handed_in, used=used)
    if slip is None or slip.reading < vote.readings:
        return Slip(
            id=derive_slip_id(command),
            vote_id=vote.id,
            number=command.number,
            entitlement_id=command.entitlement_id,
            first=entry,
            reading=vote.readings,
            earlier=() if slip is None else (*slip.earlier, _get_current_reading(slip)),
        )
    if slip.second is not None:
        raise NotDisputed(_NEXT[slip.stage], stage=slip.stage.value)
    if entry.by in slip.clerks:
        raise AnotherClerk
    return msgspec.structs.replace(slip, second=entry)


def resolve(vote: Vote, slip: Slip | None, command: ResolveSlip, principal: Principal) -> Slip:
    """核定: a third clerk resolves a slip whose two entries differ.

    Raises: Forbidden, SlipsNotTaken, InvalidSlip, UnknownOption, NotDisputed, AnotherClerk.
    """
    entry = _validate_entry(vote, command, principal)
    if slip is None or slip.reading < vote.readings:
        raise NotDisputed(_NEXT[SlipStage.ENTERED_ONCE], stage="-" if slip is None else slip.stage.value)
    if slip.stage is not SlipStage.DISPUTED:
        raise NotDisputed(_NEXT[slip.stage], stage=slip.stage.value)
    if entry.by in slip.clerks:
        raise AnotherClerk
    return msgspec.structs.replace(slip, third=entry)


def refuse_to_open(vote: Vote, *, opened: bool) -> None:
    """Refuse to enter the first slip of a secret vote. Call this while late envelopes await confirmation.

    Raises: LatePapersWaiting.
    """
    if vote.mode is BallotMode.SECRET and not opened:
        raise LatePapersWaiting


def refuse_unfinished(*, handed_in: int, settled: int) -> None:
    """Refuse to end a count while an envelope has no settled slip. Raises: SlipsMissing."""
    if settled != handed_in:
        raise SlipsMissing(handed_in=handed_in, settled=settled)


def _get_current_reading(slip: Slip) -> Reading:
    return Reading(first=slip.first, second=slip.second, third=slip.third)


def _validate_entry(vote: Vote, command: SlipEntry, principal: Principal) -> Entry:
    """Authorize the clerk, validate the command, and return the clerk's entry for a slip."""
    authorize_clerk(vote, principal)
    if vote.state not in _TAKEN_IN[vote.mode]:
        possible = ", ".join(VOTE.ways_on(vote.state))
        raise SlipsNotTaken(state=vote.state.value, life_cycle=VOTE.name, possible=possible)
    named = command.entitlement_id is not None
    if named == (command.number is not None) or named != (vote.mode is BallotMode.OPEN):
        raise InvalidSlip(
            "an open ballot needs its household, a secret one only its number",
            field="entitlement_id" if vote.mode is BallotMode.OPEN else "number",
        )
    if command.scan_sha256 and not _SHA256.fullmatch(command.scan_sha256):
        raise InvalidSlip("64 hex digits", field="scan_sha256")
    if command.choice:
        check_choice(vote, command.choice)
    return Entry(by=require_account(principal), choice=command.choice, scan_sha256=command.scan_sha256)


def _check_handed_in(command: EnterSlip, *, handed_in: int, used: Participation | None) -> None:
    """Check that a slip belongs to an envelope that was handed in. Raises: TooManySlips, NotHandedIn."""
    if command.number is not None and not 1 <= command.number <= handed_in:
        raise TooManySlips(field="number", at_most=handed_in)
    if command.entitlement_id is not None and (used is None or used.channel is Channel.ONLINE):
        raise NotHandedIn
