"""The handler for casting a ballot. It stores only the ballot: no command, hash, reply or log."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands.votes import CastBallot
from contracts.governance.views.votes import BallotMode, BallotReceipt, Standing
from contracts.registry.events import RollEntry
from services.governance import metrics
from services.governance.authority import require_account
from services.governance.reference.departures import refuse_dead
from services.governance.roll.repository import Electorate
from services.governance.vote.ballot_box import put_sealed
from services.governance.vote.ballots import CoOwnerAgreement, CoOwnerAgreements, OpenBallots, Participations
from services.governance.vote.casting import CastOutcome, cast
from services.governance.vote.departed import refuse_barred
from services.governance.vote.errors import PhoneUnconfirmed, UnknownVote
from services.governance.vote.mandate_repository import MandateStore
from services.governance.vote.reads import is_paper_only
from services.governance.vote.repository import RunningVotes
from services.governance.vote.vote import Vote


def cast_ballot(command: CastBallot, uow: UnitOfWork) -> BallotReceipt:
    """投票: cast a ballot.

    Raises: UnknownVote, PhoneUnconfirmed, Conflict for the dead, and as `casting.cast` and `put_sealed`.
    """
    vote = uow.store(RunningVotes).get(command.vote_id)
    if vote is None:
        raise UnknownVote
    if is_paper_only(uow.connection, vote, uow.principal):
        raise PhoneUnconfirmed
    key = _get_entitlement_key(command)
    before = uow.store(OpenBallots).get(key) or () if vote.mode is BallotMode.OPEN else ()
    entry = uow.store(Electorate).get(key)
    givers = _list_mandate_givers(vote.id, entry, uow)
    outcome = cast(
        vote,
        entry,
        command,
        uow.principal,
        used=uow.store(Participations).get(key),
        before=before,
        givers=givers,
        now=uow.now,
    )
    assert entry is not None, "the ballot was accepted"
    refuse_dead([uow.principal.account], uow)
    if for_whom := givers.intersection(entry.electors):
        refuse_barred(vote, [require_account(uow.principal)], uow)
        # A household's ballot needs only one giver who is still there.
        refuse_barred(vote, for_whom, uow)
    if outcome.standing is Standing.AGREED:
        uow.store(CoOwnerAgreements).append(CoOwnerAgreement(*key, require_account(uow.principal)))
    _save_ballot(outcome, vote, uow)
    if outcome.named is not None:
        uow.store(OpenBallots).put(key, (*before, outcome.named))
    uow.after_commit(metrics.BALLOTS.labels(vote.mode.value).inc)
    return BallotReceipt(vote_id=vote.id, entitlement_id=command.entitlement_id, standing=outcome.standing)


def _save_ballot(outcome: CastOutcome, vote: Vote, uow: UnitOfWork) -> None:
    if outcome.secret is not None:
        put_sealed(outcome.secret, vote, uow)
    if outcome.participation is not None:
        used = outcome.participation
        uow.store(Participations).put((used.vote_id, used.entitlement_id), used)


def _list_mandate_givers(vote_id: UUID, entry: RollEntry | None, uow: UnitOfWork) -> frozenset[UUID]:
    """Return the electors whose mandates the caller holds; empty for the caller's own entitlement."""
    account = require_account(uow.principal)
    if entry is None or account in entry.electors:
        return frozenset()
    mandates = uow.store(MandateStore).get(vote_id) or ()
    return frozenset(each.giver for each in mandates if each.holder == account)


def _get_entitlement_key(command: CastBallot) -> tuple[UUID, UUID]:
    return (command.vote_id, command.entitlement_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(
        CastBallot,
        cast_ballot,
        kept=False,
        loads=(
            (RunningVotes, lambda command: command.vote_id),
            (Electorate, _get_entitlement_key),
            (Participations, _get_entitlement_key),
        ),
    ),
)
