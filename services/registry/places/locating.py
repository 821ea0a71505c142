"""Finds the grid for a report that does not name one, and where places lie in the tree."""

from collections.abc import Iterable, Mapping
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone, answer_system
from contracts.registry.events import Tier
from contracts.registry.queries.reference import FindGrid, LocateHomes, LocatePlaces, NamePlaces
from contracts.registry.views.reference import GridFound, PlacePath
from contracts.vocabulary import Building, ChosenPlace, Point, Role
from services.distance import measure_distance_m
from services.registry.hooks import PLACE_CASE
from services.registry.places.organisation import repository
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.containment import contains
from services.registry.places.outlines.repository import list_grid_outlines

# Grids of the district lie about 400 m apart.
FARTHEST_M = 300.0
_HOMES = sa.text(
    "SELECT person_id, household FROM residence WHERE person_id = ANY(:ids) AND valid_to IS NULL"
)


def find_nearest_grid(point: Point, places: Iterable[Place]) -> str | None:
    """Return the grid of the nearest building or grid within 300 m."""
    near = [(measure_distance_m(point, at), each) for each in places if (at := _get_position(each))]
    metres, nearest = min(near, key=lambda found: found[0], default=(FARTHEST_M + 1, None))
    if nearest is None or metres > FARTHEST_M:
        return None
    return nearest.code if nearest.tier is Tier.GRID else nearest.parent


def find_grid(database: Database, principal: Principal, query: FindGrid) -> GridFound:
    """Find a grid by building, or else by position, or else by the caller's home."""
    if query.building is not None:
        return _choose_place(database, query.building)
    with database.reading() as connection:
        found = next(filter(None, (_find_grid_at(connection, each) for each in query.points)), None)
        if found is None and principal.has(Role.RESIDENT):
            home = repository.find_home_grid(connection, principal.account)
            return GridFound(grid=home, by_home=True) if home else GridFound(grid=None)
        return GridFound(grid=found)


def locate_homes(database: Database, _context: Context, query: LocateHomes) -> dict[UUID, ChosenPlace]:
    """Return each person's present home, in the form in which a case names its place."""
    with database.reading() as connection:
        homes = connection.execute(_HOMES, {"ids": list(query.person_ids)}).all()
    found = ((person_id, _choose_place(database, household).place) for person_id, household in homes)
    return {person_id: place for person_id, place in found if place}


def locate_places(database: Database, principal: Principal, query: LocatePlaces) -> tuple[PlacePath, ...]:
    """Return the path in the tree of each requested place or, by default, of the caller's home."""
    with database.reading() as connection:
        codes = query.codes or repository.list_own_households(connection, principal.account)
        return tuple(filter(None, (_load_path(connection, code) for code in codes)))


def name_places(database: Database, query: NamePlaces) -> tuple[PlacePath, ...]:
    """Return places with their full names."""
    with database.reading() as connection:
        return tuple(filter(None, (_load_path(connection, code) for code in query.codes)))


def _load_path(connection: Connection, code: str) -> PlacePath | None:
    """Return a place with its grid and the codes of all its ancestors; None if it is unknown."""
    places = repository.load_with_ancestors(connection, code)
    own = next((each for each in places if each.code == code), None)
    if own is None:
        return None
    by_tier = {each.tier: each for each in places}
    return PlacePath(
        code=code,
        tier=own.tier.value,
        name_zh=_format_full_name(by_tier) or own.name_zh,
        name_en=own.name_en,
        grid=by_tier[Tier.GRID].code if Tier.GRID in by_tier else None,
        within=tuple(sorted(each.code for each in places if each is own or each.tier is not Tier.STREET)),
    )


def _choose_place(database: Database, code: str) -> GridFound:
    """Return the grid and building of a case's place, and note that the building is in use."""
    with database.reading() as connection:
        found = _find_by_code(connection, code)
    if found.place:
        with database.autocommitting() as connection:
            for statement in PLACE_CASE.collect():
                connection.execute(sa.text(statement), {"building": found.place.building.code})
    return found


def _find_by_code(connection: Connection, code: str) -> GridFound:
    """Return the grid of a place, and the building if the place is one or lies in one."""
    by_tier = {each.tier: each for each in repository.load_with_ancestors(connection, code)}
    grid, building = by_tier.get(Tier.GRID), by_tier.get(Tier.BUILDING)
    if grid is None or building is None:
        return GridFound(grid=None if grid is None else grid.code)
    place = ChosenPlace(
        grid=grid.code,
        building=Building(code=building.code, name=building.name),
        name=_format_full_name(by_tier),
        household=code if Tier.HOUSEHOLD in by_tier else None,
        point=_get_position(building),
    )
    return GridFound(grid=grid.code, place=place)


def _format_full_name(by_tier: Mapping[Tier, Place]) -> str:
    tiers = (Tier.BUILDING, Tier.DOORWAY, Tier.HOUSEHOLD)
    return join_names(by_tier[each].name_zh for each in tiers if each in by_tier)


def join_names(from_top: Iterable[str]) -> str:
    """Join the names of nested places, leaving out a name that the next one already contains."""
    name = ""
    for part in from_top:
        name = part if name in part else name + part
    return name


def _find_grid_at(connection: Connection, point: Point) -> str | None:
    """Return the grid whose outline contains a point, or else the grid of the nearest building."""
    nearest = find_nearest_grid(point, repository.list_places_near(connection, point, FARTHEST_M))
    # That is usually the one, which saves reading the outlines of the whole district.
    if nearest and any(contains(each.polygons, point) for each in list_grid_outlines(connection, [nearest])):
        return nearest
    return next(
        (each.code for each in list_grid_outlines(connection) if contains(each.polygons, point)), nearest
    )


def _get_position(place: Place) -> Point | None:
    if place.longitude_deg is None or place.latitude_deg is None:
        return None
    return Point(longitude_deg=place.longitude_deg, latitude_deg=place.latitude_deg)


QUERIES = (
    answer(FindGrid, find_grid),
    answer_system(LocateHomes, locate_homes),
    answer(LocatePlaces, locate_places),
    answer_anyone(NamePlaces, name_places),
)
