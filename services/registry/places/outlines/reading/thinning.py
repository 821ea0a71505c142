"""Joins the polygons of a place, and drops the positions that no map of a district shows. Pure."""

from collections.abc import Iterable, Sequence
from functools import reduce
from math import cos, radians

import shapely

from contracts.registry.views.outlines import Polygons, Position, Ring
from services.registry.places.outlines.outline import M_PER_DEG

_WITHIN_M, _MAX_POSITIONS = 2.0, 150
_SMALLEST_RING = 3
# 0.00001 degrees are about a metre.
_PLACES = 5


def simplify_polygons(polygons: Iterable[Sequence[Sequence[Position]]]) -> Polygons:
    """Merge polygons in WGS-84 and simplify them to at most 150 positions; empty if they have no area."""
    areas = [area for rings in polygons if not (area := _build_area(rings)).is_empty]
    if not areas:
        return ()
    whole = areas[0] if len(areas) == 1 else shapely.union_all(areas)
    scale = (M_PER_DEG * cos(radians(whole.bounds[1])), M_PER_DEG)
    flat = shapely.transform(whole, lambda each: each * scale)
    within_m = _WITHIN_M
    while (
        shapely.count_coordinates(kept := flat.simplify(within_m, preserve_topology=False)) > _MAX_POSITIONS
    ):
        within_m *= 2
    parts = shapely.get_parts(shapely.transform(kept, lambda each: each / scale))
    return tuple(
        tuple(map(_round_ring, (each.exterior, *each.interiors))) for each in parts if not each.is_empty
    )


def _build_area(rings: Iterable[Sequence[Position]]) -> shapely.Geometry:
    """Return the area that lies inside an odd number of the rings. A ring may be open or cross itself."""
    drawn = (shapely.Polygon(ring) for ring in rings if len(set(ring)) >= _SMALLEST_RING)
    areas = [
        each if each.is_valid else shapely.make_valid(each, method="structure", keep_collapsed=False)
        for each in drawn
    ]
    return reduce(shapely.symmetric_difference, areas) if areas else shapely.Polygon()


def _round_ring(ring: shapely.LinearRing) -> Ring:
    return tuple((round(x, _PLACES), round(y, _PLACES)) for x, y in ring.coords)
