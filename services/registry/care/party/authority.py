"""Permissions of Party members and secretaries."""

from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.registry.care.party.repository import list_secretaries
from services.registry.residents.people.errors import ProofNeeded


class SecretaryScope(NamedTuple):
    """The community or department of which the caller is Party secretary; both None for other callers."""

    community: str | None
    department: str | None


def find_secretary_scope(connection: Connection, principal: Principal) -> SecretaryScope:
    """Return the community or department of which the caller is Party secretary.

    The result is empty if the caller is no secretary, or now works for another unit.
    """
    named = list_secretaries(connection)

    def own(place: str, *roles: Role) -> str | None:
        code = principal.scope.get(place) if principal.has(*roles) else None
        return code if principal.account is not None and named.get(code or "") == principal.account else None

    return SecretaryScope(
        own("community", Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER), own("department", Role.DEPARTMENT)
    )


def require_member(principal: Principal) -> UUID:
    """Return the calling resident's id.

    Raises: Forbidden; ProofNeeded if they signed in with a shared phone.
    """
    if principal.account is None or not principal.has(Role.RESIDENT):
        raise Forbidden
    if not principal.is_proven:
        raise ProofNeeded
    return principal.account
