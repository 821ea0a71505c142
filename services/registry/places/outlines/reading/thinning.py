"""Joins the polygons of a place, and drops the positions that no map of a district shows. Pure."""

from collections.abc import Iterable, Sequence
from functools import reduce
from math import cos, radians

import shapely

from contracts.registry.views.outlines import Polygons, Position, Ring
from services.registry.places.outlines.outline import M_PER_DEG

_WITHIN_M, _MOST_KEPT = 2.0, 150
_SMALLEST_RING = 3
# 0.00001 degrees are about a metre.
_PLACES = 5


def thinned(polygons: Iterable[Sequence[Sequence[Position]]]) -> Polygons:
    """Return the area of polygons in WGS-84 with at most 150 positions; nothing if they have no area."""
    areas = [area for rings in polygons if not (area := _area_within(rings)).is_empty]
    if not areas:
        return ()
    whole = areas[0] if len(areas) == 1 else shapely.union_all(areas)
    scale = (M_PER_DEG * cos(radians(whole.bounds[1])), M_PER_DEG)
    flat = shapely.transform(whole, lambda each: each * scale)
    within_m = _WITHIN_M
    while shapely.count_coordinates(kept := flat.simplify(within_m, preserve_topology=False)) > _MOST_KEPT:
        within_m *= 2
    parts = shapely.get_parts(shapely.transform(kept, lambda each: each / scale))
    return tuple(
        tuple(map(_rounded, (each.exterior, *each.interiors))) for each in parts if not each.is_empty
    )


def _area_within(rings: Iterable[Sequence[Position]]) -> shapely.Geometry:
    """Return what lies within an odd number of rings, which may be open or cross themselves."""
    drawn = (shapely.Polygon(ring) for ring in rings if len(set(ring)) >= _SMALLEST_RING)
    areas = [
        each if each.is_valid else shapely.make_valid(each, method="structure", keep_collapsed=False)
        for each in drawn
    ]
    return reduce(shapely.symmetric_difference, areas) if areas else shapely.Polygon()


def _rounded(ring: shapely.LinearRing) -> Ring:
    return tuple((round(x, _PLACES), round(y, _PLACES)) for x, y in ring.coords)
