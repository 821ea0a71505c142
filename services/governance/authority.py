"""Authorization within a community. Pure."""

from typing import NamedTuple
from uuid import UUID

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role

_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_PLACED = (Role.COMMITTEE, Role.CLERK, Role.RESIDENT)


class Actor(NamedTuple):
    """The account that takes a step, with its role and community."""

    account_id: UUID
    role: Role
    community: str


def require_account(principal: Principal) -> UUID:
    """Return the caller's account id. Raises: Forbidden if the caller is a system component."""
    try:
        return UUID(principal.subject)
    except ValueError as error:
        raise Forbidden("only an account may do this") from error


def require_community(principal: Principal, *roles: str) -> str:
    """Return the community in which the caller has one of these roles. Raises: Forbidden."""
    community = principal.scope.get("community")
    if community is None or not principal.has(*roles):
        raise Forbidden
    return community


def authorize[R: str](principal: Principal, community: str, *roles: R) -> R:
    """Return the role in which the caller may act in a community. Raises: Forbidden.

    Dispatchers may act in any community. Other roles may act in their own community, and in any dissolved
    community that their community has taken over.
    """
    at_home = community in principal.communities
    for role in sorted(roles):
        if principal.has(role) and (at_home or role == Role.DISPATCHER):
            return role
    raise Forbidden("you may not do this in this community")


def authorize_actor(principal: Principal, *roles: Role, community: str | None = None) -> Actor:
    """Authorize the caller in a community, by default their own, and return them as an `Actor`.

    Raises: Forbidden.
    """
    place = community or require_community(principal, *roles)
    return Actor(require_account(principal), authorize(principal, place, *roles), place)


def may_see_unpublished(principal: Principal, community: str) -> bool:
    """Return whether the caller may see a community's unpublished matters."""
    at_home = principal.has(*_PLACED) and community in principal.communities
    return at_home or principal.has(*_DISTRICT)
