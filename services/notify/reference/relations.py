"""The relations by which the recipients of a message are found. Pure."""

from typing import NamedTuple
from uuid import UUID

import msgspec

from contracts.vocabulary import Role


class Relation(NamedTuple):
    """A role at a place, used to look up recipients; an empty place means the whole district."""

    role: Role
    place: str = ""


class Account(msgspec.Struct, frozen=True, kw_only=True):
    """The roles and places of an account, without its name, login or address."""

    account_id: UUID
    roles: tuple[Role, ...]
    community: str | None
    grid: str | None
    department: str | None
    further_grids: tuple[str, ...] = ()

    def relations(self) -> frozenset[Relation]:
        """Return the relations under which this account receives messages."""
        places = {
            Role.GRID_WORKER: self.grid,
            Role.CLERK: self.community,
            Role.COMMITTEE: self.community,
            Role.DEPARTMENT: self.department,
            Role.DISPATCHER: "",
            Role.ARCHIVIST: "",
            Role.INSPECTOR: "",
        }
        held = {role: places.get(role) for role in self.roles}
        further = [Relation(Role.GRID_WORKER, grid) for grid in self.further_grids]
        own = [Relation(role, place) for role, place in held.items() if place is not None]
        return frozenset((*own, *further))
