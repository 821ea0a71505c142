"""Destroys the online ballots of a vote with boxes if they are too few to stay secret."""

from uuid import UUID

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from contracts.governance.events import OnlineBallotsDestroyed
from services.governance.vote.ballot_box import destroy_unopened
from services.governance.vote.ballots import CancelledParticipations
from services.governance.vote.box_repository import list_electors, list_voted_online
from services.governance.vote.mandate_repository import MandateStore
from services.governance.vote.vote import Vote


def end_online_voting(vote: Vote, uow: UnitOfWork) -> Vote:
    """Destroy the online ballots if they are too few, and tell their voters. The caller saves the vote.

    In the returned vote, `destroyed` lists the entitlements whose ballots were destroyed. It is empty rather
    than None if there are none, which records that this check is done.
    """
    online = list_voted_online(uow.connection, vote.id)
    are_too_few = 0 < len(online) < vote.announced_minimum
    if not are_too_few:
        return replace(vote, destroyed=())
    assert vote.roll_id is not None, "a vote is announced with its roll"
    destroy_unopened(vote.id, uow)
    uow.store(CancelledParticipations).append(vote.id)
    electors = {*list_electors(uow.connection, vote.roll_id, online)}
    mandates = uow.store(MandateStore).get(vote.id) or ()
    proxies = {each.holder for each in mandates if each.giver in electors}
    event = OnlineBallotsDestroyed(vote_id=vote.id, persons=tuple(sorted(electors | proxies)), at=uow.now)
    uow.outbox.event(event, subject=f"destroyed:{vote.id}", sequence=1, ordering_key=str(vote.id))
    return replace(vote, destroyed=tuple(sorted(online)))


def list_struck_off(connection: Connection, vote: Vote) -> frozenset[UUID]:
    """Return the entitlements that have voted online, and so are left off the polling places' signing lists.

    If fewer have voted online than the announced minimum, the set is empty: their ballots are or will be
    destroyed, so they may vote on paper.
    """
    online = list_voted_online(connection, vote.id)
    return online if len(online) >= vote.announced_minimum else frozenset()
