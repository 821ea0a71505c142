"""Whether a position lies inside an outline. Pure."""

from itertools import pairwise

from contracts.registry.views.outlines import Polygons, Ring
from contracts.vocabulary import Point


def contains(polygons: Polygons, point: Point) -> bool:
    """Return whether a point lies in one of the polygons, and in none of that polygon's holes."""
    return any(
        _encloses(outer, point) and not any(_encloses(hole, point) for hole in holes)
        for outer, *holes in polygons
    )


def _encloses(ring: Ring, point: Point) -> bool:
    """Return whether a ray to the east crosses a closed ring an odd number of times."""
    x, y = point.longitude_deg, point.latitude_deg
    crossings = sum(
        (y1 > y) != (y2 > y) and x < x1 + (x2 - x1) * (y - y1) / (y2 - y1)
        for (x1, y1), (x2, y2) in pairwise(ring)
    )
    return crossings % 2 == 1
