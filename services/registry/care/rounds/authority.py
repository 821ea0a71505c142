"""Who looks after a household: the grid workers of its grid, and the clerks of its community. Pure."""

from typing import NamedTuple
from uuid import UUID

from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.vocabulary import Role
from services.registry.care.rounds.entry import Entry


class Carer(NamedTuple):
    """Somebody who looks after a household, and the role in which they do."""

    account_id: UUID
    role: Role


def carer(principal: Principal, *, community: str | None, grid: str | None) -> Carer | None:
    """Return the caller as somebody who looks after this grid, None if they do not."""
    if principal.account is None:
        return None
    if principal.has(Role.GRID_WORKER) and grid in principal.grids:
        return Carer(principal.account, Role.GRID_WORKER)
    if principal.has(Role.CLERK) and community is not None and principal.scope.get("community") == community:
        return Carer(principal.account, Role.CLERK)
    return None


def worked_grids(principal: Principal) -> tuple[str, ...]:
    """Return the grids whose worker the caller is or stands in for, their own first."""
    return principal.grids if principal.has(Role.GRID_WORKER) else ()


def is_confidant(principal: Principal, *, grid: str, author: UUID) -> bool:
    """Return whether somebody who looks after a grid also reads what an author keeps confidential there."""
    return principal.account == author or grid in worked_grids(principal)


def may_correct(principal: Principal, entry: Entry) -> bool:
    """Return whether somebody who looks after an entry's grid is its author or the grid's own worker."""
    return principal.account == entry.written_by or entry.grid in worked_grids(principal)[:1]


def some_carer(principal: Principal) -> None:
    """Check that the caller looks after anybody. Raises: Forbidden."""
    if principal.account is None or not principal.has(Role.GRID_WORKER, Role.CLERK):
        raise Forbidden("only grid workers and the service centre look after households")
