"""Late envelopes: one clerk registers them with a reason, and another confirms them. Pure.

They count only once they are confirmed, so that no clerk can add ballots to a closed vote alone.
"""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Invalid, NotFound, Refusal
from contracts.governance.commands.paper import DecideLatePapers, RegisterLatePapers
from contracts.governance.views.paper import LateStage
from contracts.governance.views.votes import BallotMode
from services.governance.authority import require_account
from services.governance.errors import AlreadyResolved
from services.governance.vote.errors import AnotherClerk, NotOnRoll, Participated
from services.governance.vote.lifecycle import State
from services.governance.vote.paper import authorize_clerk
from services.governance.vote.vote import MAX_TEXT_LENGTH, MIN_TEXT_LENGTH, Vote
from services.wording import fit_text

# Fewer envelopes than this, opened after the others, would show the clerks how their voters chose.
MIN_OPENED_SEPARATELY = 10


class LatePapersNotTaken(Refusal):
    """The vote is still running, or its count has gone too far for these envelopes."""

    code = "late_papers_not_taken"


class UnknownBatch(NotFound):
    """This vote has no such late envelopes."""


class Batch(msgspec.Struct, frozen=True, kw_only=True):
    """Late envelopes that share one reason, such as those of a mobile box 流动票箱.

    `after_opening` is true if slips had already been entered when the envelopes were registered.
    """

    id: UUID
    vote_id: UUID
    entitlement_ids: tuple[UUID, ...]
    reason: str
    after_opening: bool
    registered_by: UUID
    registered_at: datetime
    stage: LateStage = LateStage.WAITING
    decided_by: UUID | None = None
    decided_at: datetime | None = None


def register(
    vote: Vote,
    command: RegisterLatePapers,
    principal: Principal,
    *,
    on_roll: Collection[UUID],
    taken: Collection[UUID],
    opened: bool,
    now: datetime,
) -> Batch:
    """补登信封: register late envelopes.

    `taken` are the entitlements that have voted or await confirmation; `opened` means that slips have been
    entered. Raises: Forbidden, LatePapersNotTaken, Invalid, NotOnRoll, Participated.
    """
    authorize_clerk(vote, principal)
    _refuse_unless_uncounted(vote)
    envelopes = command.entitlement_ids
    if not envelopes or len(set(envelopes)) != len(envelopes):
        raise Invalid("list each envelope once", field="entitlement_ids")
    for each in envelopes:
        if each not in on_roll:
            raise NotOnRoll(entitlement_id=str(each))
    _refuse_taken(envelopes, taken)
    if opened and vote.mode is BallotMode.SECRET and len(envelopes) < MIN_OPENED_SEPARATELY:
        raise LatePapersNotTaken(
            "the other envelopes are open, so fewer than ten would not stay secret; keep them sealed"
        )
    return Batch(
        id=command.command_id,
        vote_id=vote.id,
        entitlement_ids=envelopes,
        reason=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        after_opening=opened,
        registered_by=require_account(principal),
        registered_at=now,
    )


def decide(
    vote: Vote,
    batch: Batch | None,
    command: DecideLatePapers,
    principal: Principal,
    *,
    taken: Collection[UUID],
    now: datetime,
) -> Batch:
    """确认补登: confirm or decline late envelopes.

    Any clerk may decline them, but the clerk who registered them may not confirm them. `taken` are the
    entitlements that have voted. Raises: Forbidden, UnknownBatch, AlreadyResolved, LatePapersNotTaken,
    AnotherClerk, Participated.
    """
    authorize_clerk(vote, principal)
    account = require_account(principal)
    if batch is None or batch.vote_id != vote.id:
        raise UnknownBatch
    if batch.stage is not LateStage.WAITING:
        raise AlreadyResolved
    if command.confirmed:
        _refuse_unless_uncounted(vote)
        if account == batch.registered_by:
            raise AnotherClerk
        _refuse_taken(batch.entitlement_ids, taken)
    stage = LateStage.CONFIRMED if command.confirmed else LateStage.DECLINED
    return msgspec.structs.replace(batch, stage=stage, decided_by=account, decided_at=now)


def _refuse_unless_uncounted(vote: Vote) -> None:
    """Refuse unless the vote is closed and has never been counted.

    Late envelopes are not taken during a recount, because the result is already known.
    """
    if vote.counted_at is not None or vote.state is State.VOIDED:
        raise LatePapersNotTaken("the vote has been counted or declared void; keep the envelopes sealed")
    if vote.state not in (State.CLOSED, State.COUNTING):
        raise LatePapersNotTaken("voting has not ended; register envelopes in the usual way while it is open")


def _refuse_taken(envelopes: Collection[UUID], taken: Collection[UUID]) -> None:
    for each in envelopes:
        if each in taken:
            raise Participated("register the other envelopes without this one", entitlement_id=str(each))
