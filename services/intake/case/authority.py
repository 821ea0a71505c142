"""Who may act on a case, in which role, and who may see what of it. Pure."""

from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.intake.case.errors import ForeignGrid
from services.intake.case.lifecycle import By, State, Step, roles_of

COMMUNITY, DEPARTMENT = "community", "department"
_SEES_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_SEES_COMMUNITY = (Role.CLERK, Role.COMMITTEE)
# Nobody of the community or of a department: a report may be about them.
_READS_CONFIDENTIAL = (Role.DISPATCHER, Role.INSPECTOR)
_RETURN_VISIT = frozenset(
    {Step.RECORD_ATTEMPT, Step.RECORD_SATISFIED, Step.RECORD_DISSATISFIED, Step.RECORD_UNREACHABLE}
)


class AccessScope(msgspec.Struct, frozen=True, kw_only=True):
    """The fields of a case that decide who may see it and act on it; `grid` is None where it is unknown."""

    grid: str | None
    community: str | None
    reporter_id: UUID | None = None
    departments: tuple[str, ...] = ()


def roles_for(step: Step, state: State, *, confidential: bool) -> frozenset[By]:
    """Return who may take a step; the return visit of a confidential case is not for the clerk."""
    roles = roles_of(step, state)
    if step not in _RETURN_VISIT:
        return roles
    return roles - {By.CLERK if confidential else By.DISPATCHER}


def acting(principal: Principal, roles: frozenset[By], at: AccessScope) -> By:
    """Return the role in which somebody may act here.

    Raises: ForeignGrid where the role would do at another place; Forbidden where none would.
    """
    held = [role for role in sorted(roles) if _holds(principal, role, at)]
    for role in held:
        if _in_scope(principal, role, at):
            return role
    if held:
        raise ForeignGrid(grid=at.grid)
    raise Forbidden


def _holds(principal: Principal, role: By, at: AccessScope) -> bool:
    if role is By.REPORTER:
        return at.reporter_id is not None and principal.account == at.reporter_id
    if role is By.DEPARTMENT:
        return department_of(principal) in at.departments
    return principal.has(role)


def _in_scope(principal: Principal, role: By, at: AccessScope) -> bool:
    if at.grid is None:
        return True
    if role is By.GRID_WORKER:
        return at.grid in principal.grids
    if role is By.CLERK:
        return principal.scope.get(COMMUNITY) == at.community
    return True


class Visibility(msgspec.Struct, frozen=True, kw_only=True):
    """Whose cases somebody sees: the whole district's, or those that any of the rest names.

    The cases that `department` leads are listed for it; it reads them without their reporter. Those
    that `reporter_id` supports are listed too: its own were merged into them. `inherited` are the
    communities that have ended and whose closed cases `community` keeps. With `confidential`, confidential
    reports are read too.
    """

    district: bool
    community: str | None
    grids: tuple[str, ...]
    reporter_id: UUID | None
    department: str | None
    inherited: tuple[str, ...] = ()
    confidential: bool = False

    def sees(self, at: AccessScope) -> bool:
        """Return whether a case is among them."""
        return (
            self.district
            or (self.community is not None and self.community == at.community)
            or at.community in self.inherited
            or at.grid in self.grids
            or (self.reporter_id is not None and self.reporter_id == at.reporter_id)
        )


def visibility_of(principal: Principal) -> Visibility:
    """Return whose cases somebody sees."""
    return Visibility(
        district=principal.has(*_SEES_DISTRICT),
        community=principal.scope.get(COMMUNITY) if principal.has(*_SEES_COMMUNITY) else None,
        grids=principal.grids if principal.has(Role.GRID_WORKER) else (),
        reporter_id=principal.account,
        department=department_of(principal),
        inherited=principal.communities[1:] if principal.has(*_SEES_COMMUNITY) else (),
        confidential=principal.has(*_READS_CONFIDENTIAL),
    )


def works_at(principal: Principal, at: AccessScope) -> bool:
    """Return whether somebody sees a case as staff of the district or of its place, not as its reporter."""
    return msgspec.structs.replace(visibility_of(principal), reporter_id=None).sees(at)


def own_part(visibility: Visibility) -> Visibility:
    """Return which cases somebody sees as their reporter or supporter only."""
    return msgspec.structs.replace(
        visibility, district=False, community=None, grids=(), department=None, inherited=()
    )


def department_of(principal: Principal) -> str | None:
    """Return the department that somebody speaks for, None for others."""
    return principal.scope.get(DEPARTMENT) if principal.has(Role.DEPARTMENT) else None


def places_known_to(principal: Principal) -> Visibility:
    """Return the cases whose address and point somebody may see."""
    return Visibility(
        district=principal.has(Role.DISPATCHER),
        community=principal.scope.get(COMMUNITY) if principal.has(Role.CLERK) else None,
        grids=principal.grids if principal.has(Role.GRID_WORKER) else (),
        reporter_id=principal.account,
        department=None,
        inherited=principal.communities[1:] if principal.has(Role.CLERK) else (),
    )


def knows_the_place(principal: Principal, at: AccessScope) -> bool:
    """Return whether somebody may see the address and point of a case."""
    return places_known_to(principal).sees(at)
