"""Appointments 任职: an account's roles at a place for a period. Pure."""

from collections.abc import Iterable
from datetime import date
from typing import Annotated

import msgspec

from contracts.limits import Code, described, limited
from contracts.vocabulary import Role

_PLACES = ("community", "grid", "department")


class Standing(msgspec.Struct, frozen=True, kw_only=True):
    """An account's effective roles and place on one day. An account without a role has no permissions.

    `further_grids` are the grids that a grid worker covers besides `grid`, standing in for a colleague.
    """

    roles: tuple[Role, ...] = ()
    community: str | None = None
    grid: str | None = None
    department: str | None = None
    further_grids: tuple[str, ...] = ()

    def holds(self, appointment: Appointment) -> bool:
        """Return whether an appointment's roles are in effect at its place."""
        if appointment.grid in self.further_grids:
            return appointment.roles == (Role.GRID_WORKER,)
        return set(appointment.roles) <= set(self.roles) and all(
            getattr(appointment, place) in {None, getattr(self, place)} for place in _PLACES
        )


class Appointment(msgspec.Struct, frozen=True, kw_only=True):
    """Roles at one place for a period.

    The first and the last day are both included. If either is missing, the period is open at that end.
    """

    roles: Annotated[tuple[Role, ...], limited(minItems=1, maxItems=len(Role))]
    community: Code | None = None
    grid: Code | None = None
    department: Code | None = None
    first_day: Annotated[date | None, described("The first day on which it counts.")] = None
    last_day: Annotated[date | None, described("The last day on which it counts.")] = None

    def counts_on(self, day: date) -> bool:
        """Return whether the appointment is in force on a day."""
        return (self.first_day is None or self.first_day <= day) and not self.is_over(day)

    def is_over(self, day: date) -> bool:
        """Return whether the appointment ended before `day`."""
        return self.last_day is not None and self.last_day < day

    def fits(self, other: Standing) -> bool:
        """Return whether the appointment can be held together with the roles and place in `other`.

        Community, grid and department must each be equal wherever both sides name one.
        """
        return all(
            mine is None or theirs is None or mine == theirs
            for mine, theirs in (
                (self.community, other.community),
                (self.grid, other.grid),
                (self.department, other.department),
            )
        )


def compute_standing(appointments: Iterable[Appointment], day: date) -> Standing:
    """Return an account's effective roles and place on a day.

    They come from the first appointment in force, plus the appointments that are compatible with it.

    An account works at one place at a time. An account with appointments at several places switches between
    them by changing their order. Only grid workers cover every grid to which they are appointed.
    """
    standing = Standing()
    for each in appointments:
        if not each.counts_on(day):
            continue
        if each.fits(standing):
            standing = Standing(
                roles=tuple(dict.fromkeys((*standing.roles, *each.roles))),
                community=standing.community or each.community,
                grid=standing.grid or each.grid,
                department=standing.department or each.department,
                further_grids=standing.further_grids,
            )
        elif each.grid is not None and _are_grid_workers(standing, each):
            known = (standing.grid, *standing.further_grids)
            further = () if each.grid in known else (each.grid,)
            standing = msgspec.structs.replace(standing, further_grids=(*standing.further_grids, *further))
    return standing


def _are_grid_workers(standing: Standing, appointment: Appointment) -> bool:
    return Role.GRID_WORKER in standing.roles and Role.GRID_WORKER in appointment.roles
