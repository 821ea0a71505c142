"""Permissions to see and maintain a community's personal records. Pure."""

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role

_KEEPERS = (Role.COMMITTEE, Role.CLERK)
_OVERSEERS = (Role.DISPATCHER, Role.INSPECTOR)


def require_managed_community(principal: Principal) -> str:
    """Return the community whose personal records the caller maintains. Raises: Forbidden."""
    community = principal.scope.get("community") if principal.has(*_KEEPERS) else None
    if community is None:
        raise Forbidden("only a residents' committee or a service centre keeps personal records")
    return community


def require_served_community(principal: Principal) -> str:
    """Return the community in whose service centre the caller works. Raises: Forbidden."""
    if not principal.has(Role.CLERK):
        raise Forbidden
    return require_managed_community(principal)


def require_import_community(principal: Principal, *, correct: bool) -> str | None:
    """Return the community that the caller imports files for; None for the whole district.

    An operator may add people in any community, but may neither read nor correct their records.

    Raises: Forbidden.
    """
    return None if principal.has(Role.OPERATOR) and not correct else require_managed_community(principal)


def may_view(principal: Principal, community: str | None) -> bool:
    """Return whether the caller may see the masked persons of a community. Raises: Forbidden."""
    if principal.has(*_OVERSEERS):
        return True
    return require_managed_community(principal) == community
