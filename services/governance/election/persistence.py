"""Loading and saving an election with its rounds, shared by all handlers."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict, NotFound
from contracts.governance.commands.committee_elections import ElectionCommand
from contracts.governance.events import ElectionCommitteeChanged
from contracts.governance.views.committee_elections import ElectionReceipt
from contracts.vocabulary import Role
from services.governance.authority import Actor, require_account
from services.governance.election.election import Election
from services.governance.election.repository import Elections
from services.governance.election.result_day import publish_result_day
from services.governance.live_notices import notify_pages
from services.governance.record import Record, RecordEntry
from services.governance.vote import persistence as votes
from services.governance.vote.vote import Vote


def load(message: ElectionCommand, uow: UnitOfWork) -> tuple[Election, list[Vote]]:
    """Lock an election that is not over, and its rounds. Raises: NotFound, Conflict."""
    election = uow.store(Elections).get(message.election_id)
    if election is None:
        raise NotFound
    if election.is_over:
        raise Conflict("this election is over")
    return election, [votes.load(each, uow) for each in election.rounds]


def identify_actor(election: Election, uow: UnitOfWork) -> Actor:
    """Return the caller's account and role in an election, for the civic record."""
    role = next(
        (each for each in (Role.DISPATCHER, Role.COMMITTEE) if uow.principal.has(each)), Role.RESIDENT
    )
    return Actor(require_account(uow.principal), role, election.community)


def save(election: Election, message: ElectionCommand, uow: UnitOfWork) -> ElectionReceipt:
    """Save an election and log the command.

    If its committee has changed, update its rounds and notify registry.
    """
    before = uow.store(Elections).get(election.id)
    by = identify_actor(election, uow)
    election = replace(election, version=election.version + 1)
    uow.store(Elections).put(election.id, election)
    uow.store(Record).append(
        RecordEntry(election.id, uow.now, message.method, "kept", by.role, by.account_id)
    )
    notify_pages(election.id, uow, community=election.community, version=election.version)
    if before is None or before.presiding != election.presiding:
        _propagate_committee(
            election, {each.person_id for each in before.presiding} if before else set(), uow
        )
        if election.result_on is not None and not election.is_over:
            publish_result_day(election, uow)
    last = election.rounds[-1] if election.rounds else None
    return ElectionReceipt(election_id=election.id, vote_id=last, version=election.version)


def _propagate_committee(election: Election, earlier: set[UUID], uow: UnitOfWork) -> None:
    """Copy the election committee to every round, and publish the change; `earlier` holds the old members."""
    for each in election.rounds:
        vote = replace(votes.load(each, uow), presiding=election.presiding)
        votes.save_without_step(vote, uow, action="change_presiding")
    members = tuple(each.person_id for each in election.presiding)
    event = ElectionCommitteeChanged(
        election_id=election.id,
        community=election.community,
        members=members,
        joined=tuple(each for each in members if each not in earlier),
        at=uow.now,
    )
    subject = f"election:{election.id}:{election.version}"
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=str(election.id))
