"""Command handlers for a community's register of representatives."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands import representatives as commands
from contracts.governance.views.assemblies import RepresentativeRegister
from contracts.vocabulary import Role
from services.governance.assembly.departed import build_register_view
from services.governance.assembly.errors import NotAnAdultResident
from services.governance.assembly.register import Register, add_members, derive_register_id, remove_member
from services.governance.assembly.repository import Registers
from services.governance.authority import Actor, authorize_actor
from services.governance.record import Record, RecordEntry
from services.governance.reference.reorganisations import refuse_if_ended


def load_register(community: str, uow: UnitOfWork) -> Register:
    """Lock a community's register, which may be empty."""
    return uow.store(Registers).get(community) or Register(community=community)


def add_representative(message: commands.AddRepresentative, uow: UnitOfWork) -> RepresentativeRegister:
    """登记居民代表: add a resident. Raises: Forbidden, NotAnAdultResident, Invalid."""
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    if all(each.person_id != message.person_id for each in message.found_adults):
        raise NotAnAdultResident
    added = add_members(load_register(by.community, uow), (message.person_id,), message.seat, now=uow.now)
    return save_register(added, uow, step="add", by=by)


def remove_representative(message: commands.RemoveRepresentative, uow: UnitOfWork) -> RepresentativeRegister:
    """移出名册: remove a member. Raises: Forbidden."""
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    removed = remove_member(load_register(by.community, uow), message.person_id, now=uow.now)
    return save_register(removed, uow, step="remove", by=by)


def save_register(register: Register, uow: UnitOfWork, *, step: str, by: Actor) -> RepresentativeRegister:
    """Save a register and log the step in the civic record. Raises: Forbidden."""
    refuse_if_ended(by.community, uow)
    uow.store(Registers).put(register.community, register)
    about = derive_register_id(register.community)
    uow.store(Record).append(RecordEntry(about, uow.now, step, "kept", by.role, by.account_id))
    return build_register_view(uow.connection, register)


COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.AddRepresentative, add_representative),
    command(commands.RemoveRepresentative, remove_representative),
)
