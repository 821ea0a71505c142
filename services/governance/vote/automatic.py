"""The steps that an automatic vote takes by itself after closing, because they need no input."""

from datetime import timedelta

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from contracts.vocabulary import Role
from services.governance.vote import counting, paper_repository, results
from services.governance.vote.lifecycle import By, State
from services.governance.vote.persistence import save
from services.governance.vote.result_handlers import count_stored_ballots
from services.governance.vote.vote import Vote

_STATES = (State.CLOSED, State.COUNTING, State.PRELIMINARY)
# A mobile box collects ballots until the close, and then has to come back.
_WAY_BACK = timedelta(hours=1)


def take_next_step(vote: Vote, uow: UnitOfWork) -> bool:
    """Begin the count, finish it or publish the result, and return whether a step was taken.

    Nothing happens while a paper ballot is outstanding. The usual guards apply, and the step is logged as the
    system's.
    """
    # The result of ballot boxes is announced in public, by whoever leads the vote.
    if not vote.automatic or vote.has_boxes or vote.state not in _STATES:
        return False
    papers = paper_repository.read_progress(uow.connection, vote.id)
    if papers.settled != papers.handed_in or _may_get_more_papers(vote, uow, handed_in=papers.handed_in):
        return False
    role = Role.COMMITTEE if vote.district_leads_since is None else Role.DISPATCHER
    committee = Principal(
        subject=vote.drafted_by, roles=frozenset({role}), scope={"community": vote.community}
    )
    if vote.state is State.CLOSED:
        step = counting.begin_count(vote, committee, now=uow.now)
    elif vote.state is State.COUNTING:
        step = count_stored_ballots(vote, committee, uow)
    else:
        step = results.publish_result(vote, committee, now=uow.now)
    save(step, uow, by=By.SYSTEM)
    return True


def _may_get_more_papers(vote: Vote, uow: UnitOfWork, *, handed_in: int) -> bool:
    """Return whether papers may still arrive: the vote has just closed, and some may not be back yet."""
    assert vote.closes_at is not None, "a vote that has closed has its times"
    if vote.state is not State.CLOSED or uow.now >= vote.closes_at + _WAY_BACK:
        return False
    handed_out = paper_repository.read_handed_out(uow.connection, vote.id)
    return handed_out is None or handed_out > handed_in
