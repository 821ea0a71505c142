"""Authorization for cases: the role in which a caller acts, and which cases are visible. Pure."""

from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.procedures import CENTRE, UNRESTRICTED, Restriction
from contracts.vocabulary import Role
from services.intake.case.model.errors import ForeignGrid
from services.intake.case.model.states import By, Step
from services.intake.case.model.values import AccessScope
from services.restrictions import adjust_roles

COMMUNITY, DEPARTMENT = "community", "department"
_SEES_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_SEES_COMMUNITY = (Role.CLERK, Role.COMMITTEE)
# The reporter's steps, which staff can take for a caller.
REPORTERS_STEPS = frozenset(
    {Step.ANSWER_QUESTION, Step.ADD_TEXT, Step.REMOVE_EVIDENCE, Step.WITHDRAW, Step.RESTORE, Step.UNMERGE}
)


def authorize(principal: Principal, roles: frozenset[By], at: AccessScope) -> By:
    """Return the role in which the caller may act on a case.

    Raises: ForeignGrid if the caller has the role at another place; Forbidden without any of the roles;
    NotFound if the case is hidden from the caller.
    """
    own, principal = principal, adjust_roles(at.restriction, principal)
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
        return principal.scope.get(COMMUNITY) == at.community
    return True


class Visibility(msgspec.Struct, frozen=True, kw_only=True):
    """The set of cases that a caller may see; a case is visible if any field grants access to it.

    `district` grants all cases. `community` and `grids` grant the cases in those places. `reporter_id` grants
    the cases that this account has reported or supports. `department` grants the cases that this department
    leads, without their reporters. `inherited` lists the dissolved communities whose closed cases have passed
    to `community`. `calls` grants the cases that the hotline has taken.

    `confidential` is true if the caller may also read confidential reports. The procedures narrow all of
    this by the `roles` of the caller.
    """

    district: bool
    community: str | None
    grids: tuple[str, ...]
    reporter_id: UUID | None
    department: str | None
    inherited: tuple[str, ...] = ()
    confidential: bool = False
    calls: bool = False
    roles: frozenset[str] = frozenset()

    def covers(self, community: str | None) -> bool:
        """Return whether the caller works for a whole community; None stands for the district."""
        return self.district or (community is not None and community == self.community)

    def sees(self, at: AccessScope) -> bool:
        """Return whether a case is visible."""
        if self.reporter_id is not None and self.reporter_id in (at.reporter_id, at.submitter_id):
            return True
        if at.restriction.is_hidden:
            roles = at.restriction.roles_of(self.roles, self.department)
            return (self.district and not roles.isdisjoint(_SEES_DISTRICT)) or (
                self.calls and at.is_call and Role.HOTLINE in roles
            )
        return (
            self.district
            or (self.community is not None and self.community == at.community)
            or at.community in self.inherited
            or at.grid in self.grids
            or (self.calls and at.is_call)
        )


def get_visibility(principal: Principal) -> Visibility:
    """Return the cases that the caller may see."""
    return Visibility(
        district=principal.has(*_SEES_DISTRICT),
        community=principal.scope.get(COMMUNITY) if principal.has(*_SEES_COMMUNITY) else None,
        grids=principal.grids if principal.has(Role.GRID_WORKER) else (),
        reporter_id=principal.account,
        department=get_department(principal),
        inherited=principal.communities[1:] if principal.has(*_SEES_COMMUNITY) else (),
        confidential=principal.has(*CENTRE),
        roles=principal.roles,
        calls=principal.has(Role.HOTLINE),
    )


def is_staff_for(principal: Principal, at: AccessScope) -> bool:
    """Return whether the caller sees a case as staff, rather than as its reporter or on their behalf."""
    return msgspec.structs.replace(get_visibility(principal), reporter_id=None, calls=False).sees(at)


def restrict_to_own_cases(visibility: Visibility) -> Visibility:
    """Narrow a visibility to the cases that the caller has reported or supports."""
    return msgspec.structs.replace(
        visibility, district=False, community=None, grids=(), department=None, inherited=(), calls=False
    )


def get_department(principal: Principal) -> str | None:
    """Return the caller's department, or None if the caller has no department role."""
    return principal.scope.get(DEPARTMENT) if principal.has(Role.DEPARTMENT) else None


def get_location_visibility(principal: Principal) -> Visibility:
    """Return the cases whose address and coordinates the caller may see."""
    return Visibility(
        district=principal.has(Role.DISPATCHER),
        community=principal.scope.get(COMMUNITY) if principal.has(Role.CLERK) else None,
        grids=principal.grids if principal.has(Role.GRID_WORKER) else (),
        reporter_id=principal.account,
        department=None,
        inherited=principal.communities[1:] if principal.has(Role.CLERK) else (),
        calls=principal.has(Role.HOTLINE),
        roles=principal.roles,
    )


def may_see_location(principal: Principal, at: AccessScope) -> bool:
    """Return whether the caller may see the address and coordinates of a case."""
    is_verifier = at.restriction.is_hidden and adjust_roles(at.restriction, principal).has(Role.INSPECTOR)
    return is_verifier or get_location_visibility(principal).sees(at)


def keep_reading_roles(principal: Principal, restriction: Restriction = UNRESTRICTED) -> Principal:
    """Return a copy of the caller with only the roles that may read a case's text under `restriction`.

    The default restriction is that of an ordinary repair.
    """
    return msgspec.structs.replace(principal, roles=principal.roles & restriction.rules.reads)
