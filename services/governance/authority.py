"""Who may act in a community. Pure."""

from typing import NamedTuple, TypeVar
from uuid import UUID

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role

R = TypeVar("R", bound=str)

_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_PLACED = (Role.COMMITTEE, Role.CLERK, Role.RESIDENT)


class Actor(NamedTuple):
    """Somebody who takes a step in a community, and the role in which they do."""

    account_id: UUID
    role: Role
    community: str


def account_of(principal: Principal) -> UUID:
    """Return the account that is asking. Raises: Forbidden where a part of the system is."""
    try:
        return UUID(principal.subject)
    except ValueError as error:
        raise Forbidden("only an account may do this") from error


def community_of(principal: Principal, *roles: str) -> str:
    """Return the community in which somebody holds one of these roles. Raises: Forbidden."""
    community = principal.scope.get("community")
    if community is None or not principal.has(*roles):
        raise Forbidden
    return community


def acting_in(principal: Principal, community: str, *roles: R) -> R:
    """Return the role in which somebody acts in a community: their own, or for the guidance centre any.

    The staff of an heir act in the communities that have ended, too.
    Raises: Forbidden.
    """
    at_home = community in principal.communities
    for role in sorted(roles):
        if principal.has(role) and (at_home or role == Role.DISPATCHER):
            return role
    raise Forbidden("you may not do this in this community")


def actor(principal: Principal, *roles: Role, community: str | None = None) -> Actor:
    """Return who acts in a community, the caller's own where none is named. Raises: Forbidden."""
    place = community or community_of(principal, *roles)
    return Actor(account_of(principal), acting_in(principal, place, *roles), place)


def sees(principal: Principal, community: str) -> bool:
    """Return whether somebody may see what is not public yet in a community."""
    at_home = principal.has(*_PLACED) and community in principal.communities
    return at_home or principal.has(*_DISTRICT)
