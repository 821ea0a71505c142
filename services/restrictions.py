"""The roles with which a caller acts on a restricted case. Pure."""

from msgspec.structs import replace

from chassis.principal import Principal
from contracts.procedures import Restriction


def adjust_roles(restriction: Restriction, principal: Principal) -> Principal:
    """Return the caller with the roles that apply to a restricted case.

    An accused caller has no roles. A caller who stands in for an accused role gains that role.
    """
    roles = restriction.roles_of(principal.roles, principal.scope.get("department"))
    return principal if roles == principal.roles else replace(principal, roles=roles)
