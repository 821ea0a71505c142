"""民主评议: an assembly's yearly appraisal of the committee's members (居委会组织法, article 37). Pure."""

from collections import Counter
from datetime import datetime

from msgspec.structs import asdict

from chassis.refusal import Invalid
from contracts.governance.commands.assemblies import MemberVotes, RecordAppraisal
from contracts.governance.views.assemblies import Appraisal, AppraisedMember
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.deciding import apply_row
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import Step, transition
from services.governance.authority import Actor
from services.wording import fit_text

_MAX_NAME_LENGTH, _MAX_REASON_LENGTH = 64, 500


def record_appraisal(assembly: Assembly, command: RecordAppraisal, *, by: Actor, now: datetime) -> Assembly:
    """Add a version of the appraisal; a correction needs a reason.

    Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(assembly.state, Step.APPRAISE, GuardInput(by=by.role, now=now, assembly=assembly))
    members = tuple(_validate_member_votes(each, present=assembly.present or 0) for each in command.members)
    if Counter(command.found_members) - Counter(each.name for each in members):
        raise Invalid("appraise every member of the committee who is in office", field="members")
    reason = fit_text(command.reason, "reason", 2, _MAX_REASON_LENGTH) if assembly.appraisals else None
    recorded = Appraisal(members=members, recorded_at=now, reason=reason)
    return apply_row(assembly, row, appraisals=(*assembly.appraisals, recorded))


def _validate_member_votes(member: MemberVotes, *, present: int) -> AppraisedMember:
    """Validate the votes on one member, given the number of people present."""
    if not 0 < member.competent + member.basically_competent + member.incompetent <= present:
        raise Invalid(
            "each member needs at least one vote, and no more than there are people present", field="members"
        )
    return AppraisedMember(**asdict(member) | {"name": fit_text(member.name, "name", 1, _MAX_NAME_LENGTH)})
