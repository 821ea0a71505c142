"""Ballots. Only the ballot itself is stored: no command, no hash, no answer, no timeline, no log."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands.votes import CastBallot
from contracts.governance.views.votes import BallotMode, BallotReceipt, Standing
from contracts.registry.events import RollEntry
from services.governance import metrics
from services.governance.authority import account_of
from services.governance.roll.repository import Electorate
from services.governance.vote.ballots import (
    Agreed,
    BallotBox,
    InBox,
    OpenBallots,
    Participations,
    Settled,
)
from services.governance.vote.casting import Cast, cast
from services.governance.vote.errors import BallotExists, UnknownVote
from services.governance.vote.mandate_repository import MandateStore
from services.governance.vote.repository import RunningVotes


def cast_ballot(command: CastBallot, uow: UnitOfWork) -> BallotReceipt:
    """投票. Raises: UnknownVote, BallotExists, and as `casting.cast`."""
    vote = uow.store(RunningVotes).get(command.vote_id)
    if vote is None:
        raise UnknownVote
    key = _key(command)
    before = uow.store(OpenBallots).get(key) or () if vote.mode is BallotMode.OPEN else ()
    entry = uow.store(Electorate).get(key)
    taken = cast(
        vote,
        entry,
        command,
        uow.principal,
        used=uow.store(Participations).get(key),
        before=before,
        givers=_givers(vote.id, entry, uow),
        now=uow.now,
    )
    if taken.standing is Standing.AGREED:
        uow.store(Settled).append(Agreed(*key, account_of(uow.principal)))
    _put(taken, vote.id, uow)
    if taken.named is not None:
        uow.store(OpenBallots).put(key, (*before, taken.named))
    uow.after_commit(metrics.BALLOTS.labels(vote.mode.value).inc)
    return BallotReceipt(vote_id=vote.id, entitlement_id=command.entitlement_id, standing=taken.standing)


def _put(taken: Cast, vote_id: UUID, uow: UnitOfWork) -> None:
    if taken.secret is not None:
        box = uow.store(BallotBox)
        if box.get(taken.secret.id) is not None:
            raise BallotExists
        box.put(taken.secret.id, InBox(vote_id, taken.secret))
    if taken.participation is not None:
        used = taken.participation
        uow.store(Participations).put((used.vote_id, used.entitlement_id), used)


def _givers(vote_id: UUID, entry: RollEntry | None, uow: UnitOfWork) -> frozenset[UUID]:
    """Return whose mandates the caller holds; none are needed for the caller's own entitlement."""
    account = account_of(uow.principal)
    if entry is None or account in entry.electors:
        return frozenset()
    mandates = uow.store(MandateStore).get(vote_id) or ()
    return frozenset(each.giver for each in mandates if each.holder == account)


def _key(command: CastBallot) -> tuple[UUID, UUID]:
    return (command.vote_id, command.entitlement_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(
        CastBallot,
        cast_ballot,
        kept=False,
        loads=(
            (RunningVotes, lambda command: command.vote_id),
            (Electorate, _key),
            (Participations, _key),
            (BallotBox, lambda command: command.ballot_id),
        ),
    ),
)
