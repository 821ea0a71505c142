"""Who is a member to whom, and who is a secretary."""

from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.registry.care.party.repository import secretaries
from services.registry.residents.people.errors import ProofNeeded


class Led(NamedTuple):
    """The community or the department whose Party organisation somebody leads; both None for anybody else."""

    community: str | None
    department: str | None


def led_by(connection: Connection, principal: Principal) -> Led:
    """Return what the caller leads. A secretary who has gone to work elsewhere leads nothing."""
    named = secretaries(connection)

    def own(place: str, *roles: Role) -> str | None:
        code = principal.scope.get(place) if principal.has(*roles) else None
        return code if principal.account is not None and named.get(code or "") == principal.account else None

    return Led(
        own("community", Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER), own("department", Role.DEPARTMENT)
    )


def member(principal: Principal) -> UUID:
    """Return the resident who is asking. Raises: Forbidden, ProofNeeded where others share the phone."""
    if principal.account is None or not principal.has(Role.RESIDENT):
        raise Forbidden
    if not principal.is_proven:
        raise ProofNeeded
    return principal.account
