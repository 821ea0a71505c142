"""Who sees a case: the one rule that every service applies to the `Restriction` which intake works out.

It stands twice, in Python for one case and in SQL for lists. Tests of intake and dispatch compare the two.
"""

from collections.abc import Set as AbstractSet
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import Condition, Expression, equals, is_one_of
from chassis.principal import Principal
from contracts.procedures import AUDIENCES, CENTRE, UNRESTRICTED, CaseAudience, Restriction
from contracts.vocabulary import Role

SEES_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
SEES_COMMUNITY = (Role.CLERK, Role.COMMITTEE)
_SEES_HIDDEN = AUDIENCES[CaseAudience.HIDDEN].sees


class AccessScope(msgspec.Struct, frozen=True, kw_only=True):
    """The facts of a case that decide who sees it.

    `is_call` is true if the hotline took the report. `is_kept_from_street` is true for the alarm of a watch,
    and for a case at a place that nobody has confirmed. Only intake can recognise those two kinds of case, so
    the gateway asks intake first.
    """

    grid: str | None
    community: str | None
    case_id: UUID | None = None
    reported_at: datetime | None = None
    reporter_id: UUID | None = None
    submitter_id: UUID | None = None
    departments: tuple[str, ...] = ()
    is_call: bool = False
    is_kept_from_street: bool = False
    restriction: Restriction = UNRESTRICTED


class Visibility(msgspec.Struct, frozen=True, kw_only=True):
    """The cases that a caller may see: none, unless a field grants them.

    `inherited` lists the dissolved communities whose cases have passed to `community`. `reporter_id` grants
    the cases that this account has reported or supports, `department` those that it handles, and `calls`
    those that the hotline has taken. `area` lists the places whose cases a street office may read; see
    `oversees`. Each case's restriction narrows all this by the caller's `roles`.

    Somebody else may be using a resident's session. Such a session opens a secret case only if it is in
    `secrets` and was reported after `secrets_after`; None sets no limit. A case is secret if a clerk may not
    read it. If the resident `shares_number`, it is secret if the family may not.
    """

    district: bool = False
    community: str | None = None
    inherited: tuple[str, ...] = ()
    grids: tuple[str, ...] = ()
    reporter_id: UUID | None = None
    department: str | None = None
    area: tuple[str, ...] = ()
    calls: bool = False
    roles: frozenset[str] = frozenset()
    secrets: tuple[UUID, ...] | None = None
    secrets_after: datetime | None = None
    shares_number: bool = False

    @property
    def confidential(self) -> bool:
        """Whether the caller may read confidential reports."""
        return self.district and not self.roles.isdisjoint(CENTRE)

    @property
    def is_limited(self) -> bool:
        """Whether some of a resident's own cases may be hidden, because somebody else may use the session."""
        return self.secrets is not None or self.secrets_after is not None

    def covers(self, community: str | None) -> bool:
        """Return whether the caller works for a whole community; None stands for the district."""
        return self.district or (community is not None and community == self.community)

    def narrow_to(self, roles: AbstractSet[str]) -> Visibility:
        """Return this visibility with only the access that the given `roles` grant, if the caller holds them.

        Access as a case's reporter, or as the department that handles it, is always kept.
        """
        held = self.roles & roles
        in_community = not held.isdisjoint(SEES_COMMUNITY)
        return replace(
            self,
            district=self.district and not held.isdisjoint(SEES_DISTRICT),
            community=self.community if in_community else None,
            inherited=self.inherited if in_community else (),
            grids=self.grids if Role.GRID_WORKER in held else (),
            area=self.area if Role.DEPARTMENT in held else (),
            calls=self.calls and Role.HOTLINE in held,
        )

    def is_kept_from_session(self, at: AccessScope) -> bool:
        """Return whether a case is hidden from its reporter, because somebody else may use the session."""
        is_listed = self.secrets is None or at.case_id in self.secrets
        is_new = self.secrets_after is None or bool(at.reported_at and at.reported_at > self.secrets_after)
        if is_listed and is_new:
            return False
        if self.shares_number:
            return at.restriction.is_kept_from_family
        return at.restriction.confidential or Role.CLERK not in at.restriction.rules.reads

    def oversees(self, at: AccessScope) -> bool:
        """Return whether a street office may read, but not act on, a case because it lies in its area."""
        return at.community in self.area and at.restriction.is_open_to_street and not at.is_kept_from_street

    def sees(self, at: AccessScope) -> bool:
        """Return whether the caller sees a case as its reporter or as staff."""
        if self.is_kept_from_session(at):
            return False
        if self.reporter_id is not None and self.reporter_id in (at.reporter_id, at.submitter_id):
            return True
        if at.restriction.is_hidden:
            own = self.narrow_to(_SEES_HIDDEN)
            is_accused = at.restriction.accuses(self.roles, self.department)
            return not is_accused and (own.district or (own.calls and at.is_call))
        return (
            self.covers(at.community)
            or at.community in self.inherited
            or at.grid in self.grids
            or (self.calls and at.is_call)
        )


class RestrictionColumns(NamedTuple):
    """The SQL expressions for a case's `Restriction` in a service's table. `is_hidden` is never NULL."""

    is_hidden: Condition
    is_rescue: Condition
    accused_role: Expression
    accused_department: Expression


def is_not_hidden_from(
    visibility: Visibility, case: RestrictionColumns, *, is_call: Condition, is_handler: Condition
) -> Condition:
    """Return the condition that a case is not hidden from the caller.

    A hidden case is open to its handlers, to the district staff who may see hidden cases, and to the hotline
    if it took the call, but not to anybody whom it accuses. In a rescue, even an accused handler sees it.

    `Visibility.sees` and `Restriction.excludes` have the same rule in Python.
    """
    own = visibility.narrow_to(_SEES_HIDDEN)
    department = visibility.department
    as_hotline = is_call if own.calls else sa.false()
    as_staff = sa.true() if own.district else as_hotline
    is_accused = sa.or_(
        is_one_of(case.accused_role, (each for each in Role if each in visibility.roles)),
        sa.false() if department is None else equals(case.accused_department, department),
    )
    return sa.or_(
        ~case.is_hidden,
        sa.and_(is_handler, case.is_rescue),
        sa.and_(sa.or_(as_staff, is_handler), is_accused.is_not(sa.true())),
    )


def get_visibility(principal: Principal) -> Visibility:
    """Return the cases that the caller may see."""
    return _build_visibility(principal.subject, principal.roles, tuple(principal.scope.items()))


# A list asks several times for each of its rows.
@lru_cache
def _build_visibility(subject: str, roles: frozenset[str], scope: tuple[tuple[str, str], ...]) -> Visibility:
    principal = Principal(subject=subject, roles=roles, scope=dict(scope))
    # Grant everything first; `narrow_to` then removes what the caller's roles do not give.
    everything = Visibility(
        district=True,
        community=principal.scope.get("community"),
        inherited=principal.communities[1:],
        grids=principal.grids,
        reporter_id=principal.account,
        department=principal.department if principal.has(Role.DEPARTMENT) else None,
        area=principal.area,
        calls=True,
        roles=principal.roles,
        secrets=principal.private_cases,
        secrets_after=principal.unconfirmed_since,
        shares_number=principal.shares_number,
    )
    return everything.narrow_to(principal.roles)


def adjust_roles(restriction: Restriction, principal: Principal) -> Principal:
    """Return the caller with the roles that apply to a restricted case.

    An accused caller has no roles. A caller who stands in for an accused role gains that role.
    """
    roles = restriction.roles_of(principal.roles, principal.scope.get("department"))
    return principal if roles == principal.roles else replace(principal, roles=roles)
