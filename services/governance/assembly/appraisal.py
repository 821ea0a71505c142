"""民主评议: an assembly's yearly appraisal of the committee's members (居委会组织法, article 37). Pure."""

from collections import Counter
from datetime import datetime
from typing import Any

from msgspec import UNSET
from msgspec.structs import asdict

from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.governance.commands.assemblies import MemberVotes, RecordAppraisal
from contracts.governance.events import MembersAppraised
from contracts.governance.views.assemblies import Appraisal, AppraisedMember
from contracts.registry.views.committees import OfficeHolder
from contracts.vocabulary import Role
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.deciding import apply_row
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import Step, transition
from services.governance.authority import Actor
from services.wording import fit_text

_MAX_NAME_LENGTH, _MAX_REASON_LENGTH = 64, 500


def record_appraisal(assembly: Assembly, command: RecordAppraisal, *, by: Actor, now: datetime) -> Assembly:
    """Add a version of the appraisal; a correction needs a reason, and withdraws it if it has no members.

    Raises: IllegalTransition, Conflict, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(assembly.state, Step.APPRAISE, GuardInput(by=by.role, now=now, assembly=assembly))
    members = tuple(_validate_member_votes(each, present=assembly.present or 0) for each in command.members)
    if members or not assembly.appraisals:
        _check_names(members, _list_holders(assembly, command))
    reason = fit_text(command.reason, "reason", 2, _MAX_REASON_LENGTH) if assembly.appraisals else None
    by_district = UNSET if by.role in (Role.COMMITTEE, Role.CLERK) else by.role is Role.DISPATCHER
    recorded = Appraisal(members=members, recorded_at=now, reason=reason, by_district=by_district)
    return apply_row(assembly, row, appraisals=(*assembly.appraisals, recorded))


def build_event(assembly: Assembly, command: RecordAppraisal, *, by: Actor) -> MembersAppraised:
    """Build the event for the latest appraisal. Members with the same name are matched in order of post."""
    members = assembly.appraisals[-1].members
    unmatched = _list_holders(assembly, command)
    has_failed = {}
    for member in members:
        if holder := next((each for each in unmatched if each.name == member.name), None):
            unmatched.remove(holder)
            has_failed[holder.person_id] = bool(member.has_failed)
    return MembersAppraised(
        assembly_id=assembly.id,
        community=assembly.community,
        held_at=assembly.met_at,
        version=len(assembly.appraisals),
        members=tuple(has_failed),
        failed=tuple(key for key, failed in has_failed.items() if failed),
        is_withdrawn=not members,
        by=by.account_id,
    )


def _list_holders(assembly: Assembly, command: RecordAppraisal) -> list[OfficeHolder]:
    """Return the members who had taken office by the day of the assembly."""
    return [each for each in command.found_holders or () if each.first_day <= to_local_day(assembly.met_at)]


def _check_names(members: tuple[AppraisedMember, ...], holders: list[OfficeHolder]) -> None:
    """Check that every member in office has exactly one row. Raises: Invalid."""
    named, known = Counter(each.name for each in members), Counter(each.name for each in holders)
    missing = Counter(each.name for each in holders if each.is_serving) - named
    if not members or missing:
        raise Invalid("appraise every member of the committee who is in office", field="members")
    if any(named[name] > number for name, number in known.items()):
        raise Invalid("name each member of the committee once", field="members")


def _validate_member_votes(member: MemberVotes, *, present: int) -> AppraisedMember:
    """Validate the votes on one member, who fails by the majority of those present (articles 27 and 29)."""
    if not 0 < member.competent + member.basically_competent + member.incompetent <= present:
        raise Invalid(
            "each member needs at least one vote, and no more than there are people present", field="members"
        )
    name = fit_text(member.name, "name", 1, _MAX_NAME_LENGTH)
    fields: dict[str, Any] = asdict(member) | {"name": name}
    return AppraisedMember(**fields, has_failed=2 * member.incompetent > present or UNSET)
