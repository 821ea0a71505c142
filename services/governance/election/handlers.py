"""One function a message about elections: load, decide, save. No SQL, no broker call."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands.elections import (
    GiveMandate,
    NameCandidates,
    RevokeMandate,
    WithdrawCandidate,
)
from contracts.governance.views.votes import VoteReceipt
from services.governance.election import mandates, naming
from services.governance.roll.repository import Entries
from services.governance.vote.mandate_repository import (
    MandateStore,
    RevokedMandates,
    electors_among,
    has_voted,
)
from services.governance.vote.persistence import keep, known, wanted
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote


def name_candidates(asked: NameCandidates, uow: UnitOfWork) -> VoteReceipt:
    """公布候选人. Raises: UnknownVote, and as `naming.name_candidates`."""
    vote = wanted(asked, uow)
    named = naming.name_candidates(
        vote,
        asked,
        uow.principal,
        electors=_electors(vote, uow),
        holders={each.holder for each in uow.store(MandateStore).get(vote.id) or ()},
        election=None if vote.run_off_of is None else known(vote.run_off_of, uow),
        now=uow.now,
    )
    return keep(named, uow)


def give_mandate(asked: GiveMandate, uow: UnitOfWork) -> VoteReceipt:
    """登记委托. Raises: UnknownVote, and as `mandates.give_mandate`."""
    vote = wanted(asked, uow)
    given = uow.store(MandateStore).get(vote.id) or ()
    both = (asked.giver, asked.holder)
    electors = () if vote.roll_id is None else electors_among(uow.connection, vote.roll_id, both)
    step, mandate = mandates.give_mandate(
        vote, asked, uow.principal, given=given, electors=electors, now=uow.now
    )
    uow.store(MandateStore).put(vote.id, (*given, mandate))
    return keep(step, uow)


def revoke_mandate(asked: RevokeMandate, uow: UnitOfWork) -> VoteReceipt:
    """撤回委托. Raises: UnknownVote, and as `mandates.revoke_mandate`."""
    vote = wanted(asked, uow)
    step = mandates.revoke_mandate(
        vote,
        asked,
        uow.principal,
        given=uow.store(MandateStore).get(vote.id) or (),
        used=has_voted(uow.connection, vote.id, asked.giver),
        now=uow.now,
    )
    uow.store(RevokedMandates).append((vote.id, asked.giver))
    return keep(step, uow)


def withdraw_candidate(asked: WithdrawCandidate, uow: UnitOfWork) -> VoteReceipt:
    """候选人退出. Raises: UnknownVote, and as `naming.withdraw_candidate`."""
    return keep(naming.withdraw_candidate(wanted(asked, uow), asked, uow.principal, now=uow.now), uow)


def _electors(vote: Vote, uow: UnitOfWork) -> frozenset[UUID]:
    entries = [] if vote.roll_id is None else uow.store(Entries).all_of(vote.roll_id)
    return frozenset(account for entry in entries for account in entry.electors)


_OF_VOTE = (Votes, lambda asked: asked.vote_id)

COMMANDS: tuple[CommandRoute, ...] = (
    command(NameCandidates, name_candidates, loads=(_OF_VOTE,)),
    command(GiveMandate, give_mandate, loads=(_OF_VOTE,)),
    command(RevokeMandate, revoke_mandate, loads=(_OF_VOTE,)),
    command(WithdrawCandidate, withdraw_candidate, loads=(_OF_VOTE,)),
)
