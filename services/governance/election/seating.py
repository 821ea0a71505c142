"""The command handler that adds those elected to their community's register."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, NotFound
from contracts.governance.commands.representatives import AddElectedRepresentatives
from contracts.governance.views.assemblies import RepresentativeRegister, Seat
from contracts.governance.views.elections import Office
from contracts.vocabulary import Role
from services.governance.assembly.register import add_members
from services.governance.assembly.register_handlers import load_register, save_register
from services.governance.authority import authorize_actor
from services.governance.vote.lifecycle import State
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote

# A run-off that elects nobody is rejected; those elected in the rounds before it still count.
_FINAL = (State.CERTIFIED, State.REJECTED)


def add_elected(message: AddElectedRepresentatives, uow: UnitOfWork) -> RepresentativeRegister:
    """登记当选代表: add the winners of a vote to the register of representatives.

    Raises: Forbidden, NotFound, Conflict, Invalid.
    """
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    last = Votes.find(uow.connection, [message.vote_id]).get(message.vote_id)
    if last is None or last.community not in uow.principal.communities:
        raise NotFound
    if last.election_id is not None:
        raise Conflict("the winners of this election join the register when they take office")
    if last.office is None or last.state not in _FINAL:
        raise Conflict("only a certified election adds to the register")
    register = load_register(by.community, uow)
    people = _list_elected(last, uow)
    seat = Seat.COMMITTEE if last.office is Office.COMMITTEE else Seat.REPRESENTATIVE
    added = add_members(register, people, seat, now=uow.now, vote_id=last.id)
    return save_register(added, uow, step="add_elected", by=by)


def _list_elected(vote: Vote, uow: UnitOfWork) -> list[UUID]:
    """Return the winners of a round and of the rounds before it, except those who have withdrawn."""
    codes = {*(vote.elected.elected if vote.elected else ())} - {*vote.withdrawn}
    own = [each.account for each in vote.candidates if each.code in codes]
    if vote.run_off_of is None:
        return own
    return [*_list_elected(Votes.find(uow.connection, [vote.run_off_of])[vote.run_off_of], uow), *own]


COMMANDS: tuple[CommandRoute, ...] = (command(AddElectedRepresentatives, add_elected),)
