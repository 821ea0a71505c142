"""Finds the grid for a report that does not name one."""

from collections.abc import Iterable

from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.registry.events import Tier
from contracts.registry.queries.reference import FindGrid
from contracts.registry.views.reference import GridFound
from contracts.vocabulary import Point, Role
from services.distance import distance_m
from services.registry.places.organisation import repository
from services.registry.places.organisation.place import Place

# Grids of the district lie about 400 m apart.
FARTHEST_M = 300.0


def nearest_grid(point: Point, places: Iterable[Place]) -> str | None:
    """Return the grid of the nearest building or grid within 300 m."""
    near = [
        (distance_m(point, Point(longitude_deg=each.longitude_deg, latitude_deg=each.latitude_deg)), each)
        for each in places
        if each.longitude_deg is not None and each.latitude_deg is not None
    ]
    metres, nearest = min(near, key=lambda found: found[0], default=(FARTHEST_M + 1, None))
    if nearest is None or metres > FARTHEST_M:
        return None
    return nearest.code if nearest.tier is Tier.GRID else nearest.parent


def find_grid(database: Database, principal: Principal, query: FindGrid) -> GridFound:
    """Find a grid by building, or else by position, or else by the caller's home."""
    with database.reading() as connection:
        if query.building is not None:
            return GridFound(grid=repository.grid_of(connection, query.building))
        found = _first_nearby_grid(connection, query.points)
        if found is None and principal.has(Role.RESIDENT):
            found = repository.home_grid_of(connection, principal.account)
        return GridFound(grid=found)


def _first_nearby_grid(connection: Connection, points: Iterable[Point]) -> str | None:
    found = (nearest_grid(each, repository.places_near(connection, each, FARTHEST_M)) for each in points)
    return next((grid for grid in found if grid is not None), None)


QUERIES = (answer(FindGrid, find_grid),)
