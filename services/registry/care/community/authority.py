"""Permission to maintain a community's directory, agreements and teams. Pure."""

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role


def require_own_community(principal: Principal) -> str:
    """Return the community in whose service centre the caller works. Raises: Forbidden."""
    community = principal.scope.get("community")
    if community is None or not principal.has(Role.CLERK):
        raise Forbidden
    return community
