"""Computes how many households have a facility within a ten-minute walk. Pure."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from contracts.registry.views.community import Coverage, Facility, FacilityKind
from contracts.vocabulary import Point
from services.distance import measure_distance_m

# Ten minutes are 500 m (GB 50180-2018, 3.0.4); a way is taken to be 1.3 times the straight line.
REACH_M = 500 / 1.3


class Building(NamedTuple):
    """A building's position and number of households; without a position it counts as out of reach."""

    code: str
    point: Point | None
    households: int


def compute_coverage(buildings: Sequence[Building], facilities: Sequence[Facility]) -> Iterator[Coverage]:
    """Yield the coverage for each kind of facility."""
    everybody = sum(each.households for each in buildings)
    for kind in FacilityKind:
        points = [each.point for each in facilities if each.kind is kind]
        far = [
            each
            for each in buildings
            if each.point is None or all(measure_distance_m(each.point, point) > REACH_M for point in points)
        ]
        yield Coverage(
            kind=kind,
            households=everybody - sum(each.households for each in far),
            too_far=tuple(each.code for each in far),
        )
