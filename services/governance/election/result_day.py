"""Tells registry the day of an election's result, from which the handover is due (居委会组织法, article 25).

A result is announced, recounted and voided by steps of a vote, which knows nothing of its election. A timer
therefore follows the rounds.
"""

from collections.abc import Sequence
from datetime import date

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.envelope import uuid7
from contracts.governance.events import ElectionResultChanged
from contracts.vocabulary import Post
from services.governance.election import repository
from services.governance.election.election import Election
from services.governance.election.rounds import follows_register, list_valid_rounds
from services.governance.vote.lifecycle import State
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote


def find_result_day(election: Election, held: Sequence[Vote]) -> date | None:
    """Return the day on which the first winner was announced; in a by-election, the director.

    A recount does not move that day, because that would delay the handover. An election that does not follow
    the register has no such day: its handover counts from taking office.
    """
    if election.called_off_for is not None or not follows_register(held):
        return None
    for vote in list_valid_rounds(held):
        if vote.published_at is None:
            return election.result_on if vote.state in (State.COUNTING, State.PRELIMINARY) else None
        if any(each.post is Post.DIRECTOR or not election.is_by_election for each in vote.winners):
            return election.result_on or to_local_day(vote.published_at)
    return None


def publish_result_day(election: Election, uow: UnitOfWork) -> None:
    """Publish an election's result day with its present election committee."""
    event = ElectionResultChanged(
        election_id=election.id,
        community=election.community,
        is_by_election=election.is_by_election,
        result_on=election.result_on,
        presiding=tuple(each.person_id for each in election.sitting),
    )
    uow.outbox.event(event, subject=f"result:{uuid7()}", sequence=1, ordering_key=str(election.id))


def follow_results(database: Database) -> None:
    """Store and publish each result day that has changed."""
    with database.snapshot() as connection:
        running = repository.list_unsettled(connection)
        found = Votes.find(connection, [key for each in running for key in each.rounds]) if running else {}
    for seen in running:
        day = find_result_day(seen, [found[key] for key in seen.rounds])
        if day != seen.result_on:
            with database.writing(Context.for_system()) as uow:
                store = uow.store(repository.Elections)
                # An election that has changed since it was read waits for the next run.
                if store.get(seen.id) == seen:
                    changed = replace(seen, result_on=day)
                    store.put(seen.id, changed)
                    publish_result_day(changed, uow)
