"""The grids and communities that an incident's places touch."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Invalid
from contracts.intake.views.incidents import IncidentState
from contracts.registry.events import Tier
from services.intake.incident.incident import Incident
from services.intake.incident.targets import JoinTarget
from services.intake.reference.changes import GridChange, find_community_on
from services.intake.reference.repository import PlaceStore, filter_valid_codes, list_grids


class Area(NamedTuple):
    """Chosen places, and all grids and communities that they touch."""

    places: tuple[str, ...]
    grids: tuple[str, ...]
    communities: tuple[str, ...]


def load_area(codes: Iterable[str], uow: UnitOfWork) -> Area:
    """Return the area of those communities, grids and buildings that exist today."""
    chosen = filter_valid_codes(*sorted(set(codes)))
    store = uow.store(PlaceStore)
    grids = list_grids(uow)
    store.prefetch(chosen)
    touched = {}
    for place in filter(None, map(store.get, chosen)):
        code = place.parent if place.tier is Tier.BUILDING else place.code
        if found := [grid for grid in grids if code in {grid.code, grid.community}]:
            touched[place.code] = found
    inside = {grid for found in touched.values() for grid in found}
    return Area(
        places=tuple(touched),
        grids=tuple(sorted(grid.code for grid in inside)),
        communities=tuple(sorted({grid.community for grid in inside})),
    )


def require_area(codes: tuple[str, ...], uow: UnitOfWork) -> Area:
    """Return the area of places that must all exist. Raises: Invalid."""
    area = load_area(codes, uow)
    if not codes or set(codes) != set(area.places):
        raise Invalid("not one of the choices", field="places")
    return area


def find_rival(
    incident: JoinTarget, others: Iterable[JoinTarget], connection: Connection
) -> JoinTarget | None:
    """Return an open incident of the same supply or category that has a building in common with this one."""
    alike = (each for each in others if each.state is IncidentState.OPEN and each.is_like(incident))
    return next(
        (
            each
            for each in alike
            if each.incident_id != incident.incident_id and _areas_overlap(incident, each, connection)
        ),
        None,
    )


def _areas_overlap(one: JoinTarget, other: JoinTarget, connection: Connection) -> bool:
    if not set(one.places).isdisjoint(other.places):
        return True
    shared = set(one.grids) & set(other.grids)
    chosen = {*one.places, *other.places}
    return any(chosen & {grid.code, grid.parent} for grid in PlaceStore.find(connection, shared).values())


def apply_grid_changes(incident: Incident, changes: Sequence[GridChange], uow: UnitOfWork) -> Incident:
    """Return an incident with its area updated after a reorganisation.

    The incident is returned unchanged while the successors of its grids are not yet known.
    """
    moved = (
        each.grid
        for each in changes
        if each.grid in incident.grids and each.community_before in incident.places
    )
    successors = {code: find_community_on(code, date.max, changes)[0] for code in (*incident.places, *moved)}
    area = load_area(successors.values(), uow)
    is_complete = all(
        new in area.places for old, new in successors.items() if old not in incident.communities
    )
    return replace(incident, **area._asdict()) if is_complete and area.grids else incident
