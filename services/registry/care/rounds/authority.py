"""Permissions for households, which their grid workers and the community's clerks look after. Pure."""

from typing import NamedTuple
from uuid import UUID

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.registry.care.rounds.entry import Entry


class Carer(NamedTuple):
    """The account that looks after a household, and the role in which it does so."""

    account_id: UUID
    role: Role


def find_carer(principal: Principal, *, community: str | None, grid: str | None) -> Carer | None:
    """Return the caller as a carer for this grid, or None if they do not look after it."""
    if principal.account is None:
        return None
    if principal.has(Role.GRID_WORKER) and grid in principal.grids:
        return Carer(principal.account, Role.GRID_WORKER)
    if principal.has(Role.CLERK) and community is not None and principal.scope.get("community") == community:
        return Carer(principal.account, Role.CLERK)
    return None


def list_worked_grids(principal: Principal) -> tuple[str, ...]:
    """Return the grids that the caller covers as grid worker or stand-in, their own first."""
    return principal.grids if principal.has(Role.GRID_WORKER) else ()


def may_read_confidential(principal: Principal, *, grid: str, author: UUID) -> bool:
    """Return whether the caller is a confidential entry's author or a grid worker of its grid."""
    return principal.account == author or grid in list_worked_grids(principal)


def may_correct(principal: Principal, entry: Entry) -> bool:
    """Return whether the caller is the entry's author or the main grid worker of its grid."""
    return principal.account == entry.written_by or entry.grid in list_worked_grids(principal)[:1]


def require_carer(principal: Principal) -> None:
    """Check that the caller is a grid worker or a clerk. Raises: Forbidden."""
    if principal.account is None or not principal.has(Role.GRID_WORKER, Role.CLERK):
        raise Forbidden("only grid workers and the service centre look after households")
