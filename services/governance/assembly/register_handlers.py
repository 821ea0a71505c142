"""Command handlers for a community's register of representatives."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden
from contracts.governance.commands import representatives as commands
from contracts.governance.views.assemblies import RepresentativeRegister
from contracts.todos import TO_CORRECT_SLIP
from contracts.vocabulary import Role
from services.governance.assembly.departed import build_register_view
from services.governance.assembly.errors import NotAnAdultResident
from services.governance.assembly.register import (
    Register,
    add_members,
    derive_register_id,
    remove_member,
    set_leaving,
)
from services.governance.assembly.repository import Registers
from services.governance.authority import Actor, authorize_actor
from services.governance.record import Record, RecordEntry
from services.governance.reference.departures import filter_able
from services.governance.reference.reorganisations import refuse_if_ended


def load_register(community: str, uow: UnitOfWork) -> Register:
    """Lock a community's register, which may be empty."""
    return uow.store(Registers).get(community) or Register(community=community)


def add_representative(message: commands.AddRepresentative, uow: UnitOfWork) -> RepresentativeRegister:
    """登记居民代表: add a resident. Raises: Forbidden, NotAnAdultResident, Invalid."""
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    if all(each.person_id != message.person_id for each in message.found_adults):
        raise NotAnAdultResident
    added = add_members(
        load_register(by.community, uow), (message.person_id,), message.seat, now=uow.now, by=by.account_id
    )
    return save_register(added, uow, step="add", by=by)


def remove_representative(message: commands.RemoveRepresentative, uow: UnitOfWork) -> RepresentativeRegister:
    """移出名册: remove a member, or ask a second person to confirm the removal.

    No confirmation is needed to undo one's own recent entry, or if the member has died or was deleted.

    Raises: Forbidden.
    """
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    register = load_register(by.community, uow)
    person_id = message.person_id
    if entry := next((each for each in register.members if each.person_id == person_id), None):
        is_own_recent_entry = (
            entry.added_by == by.account_id
            and not entry.vote_id
            and uow.now < entry.added_at + TO_CORRECT_SLIP
        )
        if not is_own_recent_entry and filter_able([person_id], uow):
            leaving = set_leaving(
                register, person_id, entry.leaving_by or by.account_id, entry.leaving_since or uow.now
            )
            return save_register(leaving, uow, step="record_removal", by=by)
    return save_register(remove_member(register, person_id, now=uow.now), uow, step="remove", by=by)


def decide_removals(message: commands.DecideRemovals, uow: UnitOfWork) -> RepresentativeRegister:
    """确认移出: confirm or reject removals that somebody else has recorded. Raises: Forbidden, Conflict."""
    by = authorize_actor(uow.principal, Role.COMMITTEE, Role.CLERK)
    register = load_register(by.community, uow)
    asked_by = {each.person_id: each.leaving_by for each in register.members}
    for person_id in message.person_ids:
        if not asked_by.get(person_id):
            raise Conflict("nothing waits to be confirmed for this post; reload the page")
        if message.confirmed and asked_by[person_id] == by.account_id:
            raise Forbidden("a second person confirms this; ask a colleague")
        if message.confirmed:
            register = remove_member(register, person_id, now=uow.now)
        else:
            register = set_leaving(register, person_id)  # clears the request
    return save_register(register, uow, step="remove" if message.confirmed else "keep", by=by)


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
    command(commands.DecideRemovals, decide_removals),
)
