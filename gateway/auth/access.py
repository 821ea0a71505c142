"""Access to routes. The owning service also checks whether the caller may use the object itself."""

from typing import NamedTuple

from contracts.vocabulary import Role


class Access(NamedTuple):
    """The access rule of a route: public, any signed-in caller, or certain roles."""

    signed_in: bool
    roles: frozenset[str] | None = None

    def allows(self, roles: frozenset[str]) -> bool:
        """Return whether a signed-in caller with these roles may use the route."""
        return self.roles is None or not self.roles.isdisjoint(roles)


def only(*roles: Role) -> Access:
    """Return an access rule that admits only callers with one of these roles."""
    return Access(signed_in=True, roles=frozenset(str(role) for role in roles))


PUBLIC = Access(signed_in=False)
SIGNED_IN = Access(signed_in=True)
DISPATCHER = only(Role.DISPATCHER)
# An inspector stands in where the dispatchers are accused.
CENTRE = only(Role.DISPATCHER, Role.INSPECTOR)
DEPARTMENT = only(Role.DEPARTMENT)
# Those who handle orders: departments, and for a community's own work its staff.
HANDLERS = only(Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE)
COMMITTEE = only(Role.COMMITTEE)
CLERK = only(Role.CLERK)
RESIDENT = only(Role.RESIDENT)
GRID_WORKER = only(Role.GRID_WORKER)
OPERATOR = only(Role.OPERATOR)
ARCHIVIST = only(Role.ARCHIVIST)
# Roles that work for the whole district.
DISTRICT = only(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
