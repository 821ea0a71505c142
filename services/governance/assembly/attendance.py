"""Signing in at an assembly by name 签到. Pure."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.assemblies import CorrectEntitled, SignInAttendee
from contracts.governance.views.assemblies import AssemblyMember
from contracts.governance.views.rules import Electorate
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.deciding import apply_row
from services.governance.assembly.entitlement import set_number_entitled
from services.governance.assembly.errors import NotAnAdultResident
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import Step, transition
from services.governance.authority import Actor


class SignIn(msgspec.Struct, frozen=True, kw_only=True):
    """A person's sign-in at one sitting.

    A cancelled sign-in is kept, with `present` false. `household` is set only in an assembly of households.
    """

    assembly_id: UUID
    sitting: int
    person_id: UUID
    household: str | None
    present: bool
    at: datetime
    by: UUID


def sign_in(
    assembly: Assembly, command: SignInAttendee, present: Sequence[SignIn], *, by: Actor, now: datetime
) -> tuple[Assembly, SignIn | None]:
    """签到: sign a person in, or cancel their sign-in.

    `present` holds the current sign-ins. Returns the assembly and the changed sign-in, which is None if
    nothing changes.

    Raises: IllegalTransition, Conflict, Invalid, NotAnAdultResident.
    """
    row = transition(assembly.state, Step.SIGN_IN, GuardInput(by=by.role, now=now, assembly=assembly))
    before = next((each for each in present if each.person_id == command.person_id), None)
    if command.present == (before is not None):
        return assembly, None
    if before is None:
        entry = SignIn(
            assembly_id=assembly.id,
            sitting=assembly.sitting,
            person_id=command.person_id,
            household=_check_may_sign_in(assembly, command, present),
            present=True,
            at=now,
            by=by.account_id,
        )
    else:
        entry = replace(before, present=False, at=now, by=by.account_id)
    change = 1 if entry.present else -1
    attending = (assembly.present or 0) + change
    if attending > assembly.number_entitled:
        raise Conflict("everybody who is entitled is counted as present already; correct the numbers")
    return apply_row(assembly, row, present=attending, signed_in=assembly.signed_in + change), entry


def _check_may_sign_in(assembly: Assembly, command: SignInAttendee, present: Iterable[SignIn]) -> str | None:
    """Check that a person may sign in. In an assembly of households, return their household."""
    if assembly.entitled is None or assembly.entitled.registered is None:
        raise Conflict("this assembly has no register; type the number present")
    if assembly.members:
        if all(each.person_id != command.person_id for each in assembly.members):
            raise Invalid(
                "they were not in the register at the notice; add them, then correct the number entitled"
            )
        return None
    home = next(
        (each.household for each in command.found_adults if each.person_id == command.person_id), None
    )
    if home is None:
        raise NotAnAdultResident
    if assembly.entitled.electorate is not Electorate.HOUSEHOLDS:
        return None
    if any(each.household == home for each in present):
        raise Conflict("somebody of this household has signed in already; a household counts once")
    return home


def correct_entitled(
    assembly: Assembly,
    command: CorrectEntitled,
    members: Sequence[AssemblyMember],
    present: Sequence[SignIn],
    *,
    by: Actor,
    now: datetime,
) -> tuple[Assembly, list[SignIn]]:
    """更正应到人数: recalculate the number entitled to attend.

    Returns the assembly, and the sign-ins that are cancelled because they are no longer valid.

    Raises: IllegalTransition, Invalid, and the refusals of `entitle`.
    """
    row = transition(
        assembly.state, Step.CORRECT_ENTITLED, GuardInput(by=by.role, now=now, assembly=assembly)
    )
    before = assembly.entitled
    if before is not None and not command.electorate:
        command = replace(command, electorate=before.electorate)
    counted = set_number_entitled(assembly, command, members)
    assert counted.entitled is not None, "it has just been counted"
    gone = {each.person_id for each in assembly.members} - {each.person_id for each in counted.members}
    is_alike = before is not None and before.electorate is counted.entitled.electorate
    lapsed = [each for each in present if not is_alike or each.person_id in gone]
    staying = len(present) - len(lapsed)
    if staying > counted.number_entitled:
        raise Invalid("more have signed in by name; take back their sign-ins first", field="counts")
    earlier = () if before is None else before.earlier
    if counted.number_entitled != assembly.number_entitled:
        earlier = (*earlier, assembly.number_entitled)
    entitled = replace(counted.entitled, earlier=earlier)
    corrected = apply_row(counted, row, entitled=entitled, present=staying or None, signed_in=staying)
    return corrected, [replace(each, present=False, at=now, by=by.account_id) for each in lapsed]
