"""The role in which a caller acts on a case, and who sees where it is. Pure."""

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.vocabulary import Role
from services.intake.case.model.errors import ForeignGrid
from services.intake.case.model.states import By, Step
from services.visibility import AccessScope, Visibility, adjust_roles, get_visibility

# The reporter's steps, which staff can take for a caller.
REPORTERS_STEPS = frozenset(
    {Step.ANSWER_QUESTION, Step.ADD_TEXT, Step.REMOVE_EVIDENCE, Step.WITHDRAW, Step.RESTORE, Step.UNMERGE}
)


def authorize(principal: Principal, roles: frozenset[By], at: AccessScope) -> By:
    """Return the role in which the caller may act on a case.

    Raises: ForeignGrid if the caller has the role at another place; Forbidden without any of the roles;
    NotFound if the case is hidden from the caller.
    """
    own = principal
    principal = adjust_roles(at.restriction, principal)
    held = [role for role in sorted(roles) if _has_role(principal, role, at)]
    for role in held:
        if _role_covers_place(principal, role, at):
            return role
    if at.restriction.is_hidden and not get_visibility(own).sees(at):
        raise NotFound
    if held:
        raise ForeignGrid(grid=at.grid)
    raise Forbidden


def _has_role(principal: Principal, role: By, at: AccessScope) -> bool:
    if role is By.REPORTER:
        return principal.account is not None and principal.account in (at.reporter_id, at.submitter_id)
    if role is By.DEPARTMENT:
        return principal.department_at(at.community) in at.departments
    return principal.has(role)


def _role_covers_place(principal: Principal, role: By, at: AccessScope) -> bool:
    """Return whether a case is in the grid or community to which the caller's role is limited."""
    if at.grid is None:
        return True
    if role is By.GRID_WORKER:
        return at.grid in principal.grids
    if role is By.CLERK:
        return principal.scope.get("community") == at.community
    return True


def is_staff_for(principal: Principal, at: AccessScope) -> bool:
    """Return whether the caller sees a case as staff, rather than as its reporter or on their behalf."""
    return msgspec.structs.replace(get_visibility(principal), reporter_id=None, calls=False).sees(at)


def restrict_to_own_cases(visibility: Visibility) -> Visibility:
    """Narrow a visibility to the cases that the caller has reported or supports."""
    return msgspec.structs.replace(visibility.narrow_to(set()), department=None)


def get_location_visibility(principal: Principal) -> Visibility:
    """Return the cases whose address and coordinates the caller may see."""
    roles = {Role.DISPATCHER, Role.CLERK, Role.GRID_WORKER, Role.HOTLINE, Role.DEPARTMENT}
    return msgspec.structs.replace(get_visibility(principal).narrow_to(roles), department=None)


def may_see_location(principal: Principal, at: AccessScope) -> bool:
    """Return whether the caller may see the address and coordinates of a case."""
    is_verifier = at.restriction.is_hidden and adjust_roles(at.restriction, principal).has(Role.INSPECTOR)
    return is_verifier or get_location_visibility(principal).sees(at)
