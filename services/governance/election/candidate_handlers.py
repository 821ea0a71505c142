"""Command handlers for candidates and mandates."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.envelope import uuid7
from contracts.governance.commands.elections import (
    GiveMandate,
    NameCandidates,
    RevokeMandate,
    WithdrawCandidate,
)
from contracts.governance.events import MandateRecorded
from contracts.governance.views.votes import VoteReceipt
from services.governance.election import mandates, naming
from services.governance.reference.departures import refuse_dead
from services.governance.roll.repository import Entries
from services.governance.vote.box_repository import list_electors, outdate_lists
from services.governance.vote.departed import list_dead_candidates, list_standing, refuse_barred
from services.governance.vote.mandate_repository import (
    MandateStore,
    RevokedMandates,
    filter_electors,
    has_voted,
    list_co_electors,
)
from services.governance.vote.persistence import load, load_for_command, save
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote


def name_candidates(command: NameCandidates, uow: UnitOfWork) -> VoteReceipt:
    """公布候选人: publish the candidates.

    Raises: UnknownVote, and the refusals of `naming.name_candidates`.
    """
    vote = load_for_command(command, uow)
    earlier = vote.run_off_of or vote.repeats
    named = naming.name_candidates(
        vote,
        command,
        uow.principal,
        electors=list_accounts_on_roll(vote, uow),
        holders={each.holder for each in uow.store(MandateStore).get(vote.id) or ()},
        election=None if earlier is None else load(earlier, uow),
        now=uow.now,
    )
    refuse_dead_candidates(vote, named.vote, uow)
    return save(named, uow)


def give_mandate(command: GiveMandate, uow: UnitOfWork) -> VoteReceipt:
    """登记委托: record a mandate to vote by proxy.

    Raises: UnknownVote, and the refusals of `mandates.give_mandate`.
    """
    vote = load_for_command(command, uow)
    existing = uow.store(MandateStore).get(vote.id) or ()
    both = (command.giver, command.holder)
    electors = () if vote.roll_id is None else filter_electors(uow.connection, vote.roll_id, both)
    late = (
        list_electors(uow.connection, vote.roll_id, vote.destroyed) if vote.roll_id and vote.destroyed else ()
    )
    step, mandate = mandates.give_mandate(
        vote, command, uow.principal, existing=existing, electors=electors, late_givers=late, now=uow.now
    )
    refuse_barred(vote, [command.giver], uow, field="giver")
    refuse_barred(vote, [command.holder], uow, field="holder")
    uow.store(MandateStore).put(vote.id, (*existing, mandate))
    event = MandateRecorded(vote_id=vote.id, giver=command.giver, at=uow.now)
    uow.outbox.event(event, subject=f"mandate:{uuid7()}", sequence=1, ordering_key=str(vote.id))
    outdate_lists(vote, uow)
    return save(step, uow)


def revoke_mandate(command: RevokeMandate, uow: UnitOfWork) -> VoteReceipt:
    """撤回委托: revoke a mandate to vote by proxy.

    Raises: UnknownVote, and the refusals of `mandates.revoke_mandate`.
    """
    vote = load_for_command(command, uow)
    step = mandates.revoke_mandate(
        vote,
        command,
        uow.principal,
        existing=uow.store(MandateStore).get(vote.id) or (),
        used=has_voted(uow.connection, vote.id, command.giver),
        household=()
        if vote.roll_id is None
        else list_co_electors(uow.connection, vote.roll_id, command.giver),
        now=uow.now,
    )
    uow.store(RevokedMandates).append((vote.id, command.giver))
    outdate_lists(vote, uow)
    return save(step, uow)


def withdraw_candidate(command: WithdrawCandidate, uow: UnitOfWork) -> VoteReceipt:
    """候选人退出: withdraw a candidate.

    Raises: UnknownVote, and the refusals of `naming.withdraw_candidate`.
    """
    vote = load_for_command(command, uow)
    has_died = command.candidate in list_dead_candidates(uow.connection, vote)
    return save(naming.withdraw_candidate(vote, command, uow.principal, has_died=has_died, now=uow.now), uow)


def refuse_dead_candidates(before: Vote, after: Vote, uow: UnitOfWork) -> None:
    """Refuse new candidates who have died. A run-off takes over its candidates as they are.

    Raises: Conflict.
    """
    if before.run_off_of is None:
        refuse_dead(list_standing(after), uow, field="candidates")


def list_accounts_on_roll(vote: Vote, uow: UnitOfWork) -> frozenset[UUID]:
    """Return all electors on a vote's roll."""
    entries = [] if vote.roll_id is None else uow.store(Entries).list_all(vote.roll_id)
    return frozenset(account for entry in entries for account in entry.electors)


_OF_VOTE = (Votes, lambda command: command.vote_id)

COMMANDS: tuple[CommandRoute, ...] = (
    command(NameCandidates, name_candidates, loads=(_OF_VOTE,)),
    command(GiveMandate, give_mandate, loads=(_OF_VOTE,)),
    command(RevokeMandate, revoke_mandate, loads=(_OF_VOTE,)),
    command(WithdrawCandidate, withdraw_candidate, loads=(_OF_VOTE,)),
)
