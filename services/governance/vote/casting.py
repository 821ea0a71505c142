"""Casting a ballot. Pure."""

import re
from collections.abc import Collection, Sequence
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.governance.commands.votes import CastBallot
from contracts.governance.views.votes import BallotMode, Standing
from contracts.registry.events import RollEntry
from contracts.registry.views.phones import BEFORE_ROLL
from contracts.vocabulary import RollKind
from services.governance.authority import require_account
from services.governance.vote.ballot import Ballot
from services.governance.vote.errors import (
    InvalidBallot,
    NotOnRoll,
    NotOpen,
    Participated,
    ProofNeeded,
    UnknownOption,
)
from services.governance.vote.lifecycle import CASTING
from services.governance.vote.vote import Vote

_NONCE = re.compile(r"[0-9a-f]{64}")
_RANDOM = 4


class Channel(StrEnum):
    """The channel by which somebody took part."""

    ONLINE = "online"  # 线上
    PAPER = "paper"  # 纸质
    COUNTER = "counter"  # 窗口


class Participation(msgspec.Struct, frozen=True):
    """The record that an entitlement has been used. Neither the time nor the elector is stored."""

    vote_id: UUID
    entitlement_id: UUID
    channel: Channel


class OpenBallot(msgspec.Struct, frozen=True, kw_only=True):
    """An open ballot 记名票.

    `conflicting` is true for a co-owner's ballot that contradicts the first ballot for the same entitlement.
    """

    ballot: Ballot
    vote_id: UUID
    cast_by: UUID
    cast_at: datetime
    conflicting: bool = False


class CastOutcome(NamedTuple):
    """The records to store for a cast ballot; a secret ballot has no link to its entitlement."""

    standing: Standing
    participation: Participation | None
    secret: Ballot | None = None
    named: OpenBallot | None = None


def cast(
    vote: Vote,
    entry: RollEntry | None,
    command: CastBallot,
    principal: Principal,
    *,
    used: Participation | None,
    before: Sequence[OpenBallot],
    givers: Collection[UUID] = (),
    now: datetime,
) -> CastOutcome:
    """投票: accept a ballot from an elector of the entitlement, or from that elector's proxy.

    The vote must be open by the database's clock. `givers` holds the electors who have given the caller a
    mandate. `used` is the entitlement's existing participation, if any. `before` holds the open ballots
    already cast for the entitlement.

    Raises: Forbidden, NotOpen, ProofNeeded, NotOnRoll, InvalidBallot, UnknownOption, Participated.
    """
    account = require_account(principal)
    refuse_unless_open(vote, now)
    # A ballot that was sent in time may have waited for the lock while the others were destroyed.
    if vote.has_boxes and (
        vote.online_until is None or vote.online_until <= now or vote.destroyed is not None
    ):
        raise NotOpen("ballots are cast on paper now; go to your polling place")
    if not principal.is_proven:
        raise ProofNeeded
    if entry is None or not {account, *givers} & set(entry.electors):
        raise NotOnRoll
    check_ballot(vote, command)
    participation = Participation(vote.id, command.entitlement_id, Channel.ONLINE)
    if vote.mode is BallotMode.SECRET:
        if used is not None:
            raise Participated
        ballot = Ballot(id=command.ballot_id, choice=command.choice, nonce=command.nonce)
        return CastOutcome(Standing.COUNTED, participation, secret=ballot)
    return _cast_open(vote, entry, command, account, used=used, before=before, now=now)


def is_number_too_new(since: datetime, *, frozen_at: datetime) -> bool:
    """Return whether an unconfirmed phone number was entered too recently to be used for voting online."""
    return since >= frozen_at - BEFORE_ROLL


def _resolves_disagreement(command: CastBallot, account: UUID, before: Sequence[OpenBallot]) -> bool:
    """Return whether a co-owner in a disagreement is switching to the other co-owner's choice."""
    others = [each for each in before if each.cast_by != account]
    # Two ballots contradict each other, and one of them is the caller's.
    return len(before) == 2 and len(others) == 1 and {*others[0].ballot.choice} == {*command.choice}  # noqa: PLR2004


def refuse_unless_open(vote: Vote, now: datetime) -> None:
    """Refuse a ballot before opening and after closing, even if the timer is late. Raises: NotOpen."""
    opens_at, closes_at = vote.opens_at, vote.closes_at
    if opens_at is None or closes_at is None:
        raise NotOpen("no voting time has been announced yet")
    if vote.state not in CASTING or not opens_at <= now < closes_at:
        raise NotOpen(opens_at=opens_at.isoformat(), closes_at=closes_at.isoformat())


def check_ballot(vote: Vote, command: CastBallot) -> None:
    """Check a ballot's id, nonce and choice. Raises: InvalidBallot, UnknownOption."""
    if command.ballot_id.version != _RANDOM:
        raise InvalidBallot("a random UUID, version 4", field="ballot_id")
    if not _NONCE.fullmatch(command.nonce):
        raise InvalidBallot("32 random bytes, as 64 hex digits", field="nonce")
    check_choice(vote, command.choice)


def check_choice(vote: Vote, choice: tuple[str, ...]) -> None:
    """Check that a choice is valid for this vote. Raises: UnknownOption."""
    if not 1 <= len(choice) <= vote.seats or len(set(choice)) != len(choice):
        raise UnknownOption(f"choose 1 to {vote.seats}, each only once", field="choice")
    if not set(choice) <= set(vote.options):
        raise UnknownOption(f"one of {', '.join(vote.options)}", field="choice")
    if any(len({*choice} & {*each.options}) > each.seats for each in vote.sections):
        raise UnknownOption("choose no more names for a post than it has seats", field="choice")


def _cast_open(
    vote: Vote,
    entry: RollEntry,
    command: CastBallot,
    account: UUID,
    *,
    used: Participation | None,
    before: Sequence[OpenBallot],
    now: datetime,
) -> CastOutcome:
    """Accept an open ballot; a second ballot is allowed only from an owner who contradicts the first.

    If either co-owner then switches to the other's choice, only the ballot of the co-owner who did not switch
    is counted.
    """
    # A co-owner's ballot may have arrived after the participation was read. Inserting that again fails, and
    # the transaction is retried with both.
    participation = Participation(vote.id, entry.entitlement_id, Channel.ONLINE) if used is None else None
    if _resolves_disagreement(command, account, before):
        return CastOutcome(Standing.AGREED, participation)
    conflicting = bool(before)
    if (used is not None or conflicting) and not (
        len(before) == 1
        and (used is None or used.channel is Channel.ONLINE)
        and before[0].cast_by != account
        # A proxy contradicts nobody. Owners can contradict their proxy, or a forged mandate would bind them.
        and account in entry.electors
        and (before[0].cast_by in entry.electors or vote.roll_kind is RollKind.OWNERS)
        and set(before[0].ballot.choice) != set(command.choice)
    ):
        raise Participated
    named = OpenBallot(
        ballot=Ballot(
            id=command.ballot_id,
            choice=command.choice,
            nonce=command.nonce,
            entitlement_id=entry.entitlement_id,
            area_hundredths_m2=entry.area_hundredths_m2,
        ),
        vote_id=vote.id,
        cast_by=account,
        cast_at=now,
        conflicting=conflicting,
    )
    standing = Standing.QUARANTINED if conflicting else Standing.COUNTED
    return CastOutcome(standing, participation, named=named)


class Mandate(msgspec.Struct, frozen=True, kw_only=True):
    """An absent elector's authorization for another to vote; `sha256` (hex) is the hash of its scan.

    Both names are published in the list of mandates.
    """

    giver: UUID
    holder: UUID
    giver_name: str
    holder_name: str
    sha256: str
