"""居务监督委员会: records the supervisors whom an assembly has chosen (居委会组织法, article 36)."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.registry.commands.committees import DecideSupervisors, RecordSupervisors
from contracts.registry.views.committees import ChoosingAssembly, CommitteeReceipt
from contracts.todos import TO_CORRECT_SLIP
from contracts.vocabulary import Role
from services.registry.committees.authority import DISTRICT, may_confirm_supervisors
from services.registry.committees.committee import Committee, Supervisors
from services.registry.committees.news import replace_supervisors
from services.registry.committees.reads import Incumbents, load_names
from services.registry.committees.repository import Committees


def record_supervisors(message: RecordSupervisors, uow: UnitOfWork) -> CommitteeReceipt:
    """登记居务监督委员会: replace a community's supervisors. Raises: Forbidden, Invalid, Conflict."""
    assembly, principal = message.found_assembly, uow.principal
    if assembly is None or not assembly.has_passed:
        raise Invalid("choose an assembly that has ended and has passed the choice", field="assembly_id")
    is_district = principal.has(Role.DISPATCHER)
    if not (
        is_district
        or (principal.has(Role.COMMITTEE) and principal.scope.get("community") == assembly.community)
    ):
        raise Forbidden
    committee = uow.store(Committees).lock_by_community(assembly.community)
    if committee.is_before_term(assembly.held_at):
        raise Invalid(
            "supervisors end with the committee's term; choose an assembly that met after the election",
            field="assembly_id",
        )
    if not is_district:
        _check_may_replace(committee.supervisors, message, assembly)
    _check_members(message, {*assembly.on_committee, *_list_serving_persons(committee, uow)})
    chosen = Supervisors(
        members=message.members,
        assembly_id=message.assembly_id,
        held_at=assembly.held_at,
        recorded_by=require_account_id(principal),
        recorded_at=uow.now,
        entered=tuple(each for each in message.members if each not in committee.supervising),
    )
    uow.store(Committees).write(_replace_or_wait(committee, chosen, uow))
    return CommitteeReceipt(community=committee.community)


def decide_supervisors(message: DecideSupervisors, uow: UnitOfWork) -> CommitteeReceipt:
    """确认更换: confirm or reject a community's new list of supervisors. Raises: Forbidden, Conflict."""
    if not uow.principal.has(*DISTRICT):
        raise Forbidden
    committee = uow.store(Committees).lock_by_community(message.community)
    present = committee.supervisors
    if present is None or present.waiting is None:
        raise Conflict("no list of supervisors waits to be confirmed; reload the page")
    if not message.confirmed:
        committee = replace(committee, supervisors=replace(present, waiting=None))
    elif may_confirm_supervisors(uow.principal, present.waiting):
        committee = replace_supervisors(committee, replace(present.waiting, entered=()), uow)
    else:
        raise Forbidden("a second person confirms this; ask a colleague")
    uow.store(Committees).write(committee)
    return CommitteeReceipt(community=committee.community)


def _replace_or_wait(committee: Committee, chosen: Supervisors, uow: UnitOfWork) -> Committee:
    """Put a list of supervisors in force, or keep it for a second person to confirm.

    It needs confirming if it removes a living supervisor or changes the chair, unless the caller is only
    correcting their own recent entries.

    Raises: Conflict.
    """
    present = committee.supervisors
    if present is None:
        return replace_supervisors(committee, chosen, uow)
    if present.waiting is not None:
        raise Conflict("another list of supervisors waits; ask the district to confirm or drop it first")
    is_recent = present.recorded_at is not None and uow.now < present.recorded_at + TO_CORRECT_SLIP
    own_recent_entries = present.entered if is_recent and present.recorded_by == chosen.recorded_by else ()
    living = load_names(uow.connection, present.members).keys()
    protected = living - own_recent_entries
    removed = protected - set(chosen.members)
    # The chair is the first member of a list.
    replaced_chair = protected.intersection(present.members[:1]) - {chosen.members[0]}
    if removed or replaced_chair:
        return replace(committee, supervisors=replace(present, waiting=chosen))
    if own_recent_entries:
        # A correction keeps the first entry's time, so that it does not prolong the time for corrections.
        chosen = replace(
            chosen, recorded_at=present.recorded_at, entered=(*own_recent_entries, *chosen.entered)
        )
    return replace_supervisors(committee, chosen, uow)


def _check_may_replace(
    present: Supervisors | None, message: RecordSupervisors, assembly: ChoosingAssembly
) -> None:
    """Check that a residents' committee does not replace its supervisors without a new assembly.

    Raises: Invalid.
    """
    if present is None or assembly.held_at > present.held_at:
        return
    if message.assembly_id != present.assembly_id or assembly.is_certified:
        raise Invalid(
            "only a later assembly replaces the supervisory committee; ask the district to correct a mistake",
            field="assembly_id",
        )


def _list_serving_persons(committee: Committee, uow: UnitOfWork) -> set[UUID]:
    return {each.person_id for _, each in Incumbents(uow.connection, [committee]).list_serving(committee)}


def _check_members(message: RecordSupervisors, on_committee: set[UUID]) -> None:
    """Check that the members are distinct electors outside the residents' committee. Raises: Invalid."""
    members = set(message.members)
    if len(members) < len(message.members) or not members <= {
        each.person_id for each in message.found_persons
    }:
        raise Invalid("name adults of this community, each once", field="members")
    if members & on_committee:
        raise Invalid(
            "a member of the residents' committee cannot supervise it; choose somebody else", field="members"
        )


COMMANDS: tuple[CommandRoute, ...] = (
    command(RecordSupervisors, record_supervisors),
    command(DecideSupervisors, decide_supervisors),
)
