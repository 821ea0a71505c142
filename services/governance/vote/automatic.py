"""The steps that ask nothing, taken for a committee whose draft has asked for it."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from contracts.vocabulary import Role
from services.governance.vote import counting, paper_repository, results
from services.governance.vote.lifecycle import By, State
from services.governance.vote.persistence import save
from services.governance.vote.result_handlers import count
from services.governance.vote.vote import Vote

_STATES = (State.CLOSED, State.COUNTING, State.PRELIMINARY)


def take_next_step(vote: Vote, uow: UnitOfWork) -> bool:
    """Begin the count, end it or publish it, unless a slip is outstanding; return whether a step was taken.

    The guards are those of the committee's own commands; the timeline names the system.
    """
    if not vote.automatic or vote.state not in _STATES:
        return False
    papers = paper_repository.progress(uow.connection, vote.id)
    if papers.settled != papers.handed_in:
        return False
    committee = Principal(
        subject=vote.drafted_by, roles=frozenset({Role.COMMITTEE}), scope={"community": vote.community}
    )
    if vote.state is State.CLOSED:
        step = counting.begin_count(vote, committee, now=uow.now)
    elif vote.state is State.COUNTING:
        step = count(vote, committee, uow)
    else:
        step = results.publish_result(vote, committee, now=uow.now)
    save(step, uow, by=By.SYSTEM)
    return True
