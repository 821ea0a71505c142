"""Planar geometry of polygon rings: area and simplification. Pure."""

from itertools import pairwise
from math import cos, hypot, radians

from contracts.registry.views.outlines import Ring

_M_PER_DEG = 111_195
# 0.00001 degrees are about a metre.
PLACES = 5
_SMALLEST_RING = 4


def simplify(ring: Ring, *, within_m: float) -> Ring:
    """Simplify a closed ring with the Douglas-Peucker algorithm (1973), to a tolerance in metres.

    The result is empty if the simplified ring has no area.
    """
    points = _project(ring)
    # Both halves of a ring need an end apart from its beginning.
    middle = max(range(len(points)), key=lambda each: _distance(points[each], points[0], points[0]))
    kept, spans = {0, middle, len(points) - 1}, [(0, middle), (middle, len(points) - 1)]
    while spans:
        first, last = spans.pop()
        between = range(first + 1, last)
        if not between:
            continue
        away = [_distance(points[each], points[first], points[last]) for each in between]
        farthest = max(away)
        if farthest > within_m:
            split = between[away.index(farthest)]
            kept.add(split)
            spans += ((first, split), (split, last))
    found = tuple((round(ring[each][0], PLACES), round(ring[each][1], PLACES)) for each in sorted(kept))
    return found if len(found) >= _SMALLEST_RING else ()


def area_m2(ring: Ring) -> float:
    """Return the area within a closed ring."""
    points = _project(ring)
    return abs(sum(x * next_y - next_x * y for (x, y), (next_x, next_y) in pairwise(points))) / 2


def _project(ring: Ring) -> list[tuple[float, float]]:
    """Project a ring to metres east and north of its first position."""
    longitude_deg, latitude_deg = ring[0]
    east = _M_PER_DEG * cos(radians(latitude_deg))
    return [((x - longitude_deg) * east, (y - latitude_deg) * _M_PER_DEG) for x, y in ring]


def _distance(point: tuple[float, float], one: tuple[float, float], other: tuple[float, float]) -> float:
    """Return how far a point lies from the line between two others, in metres on a plane."""
    x, y = other[0] - one[0], other[1] - one[1]
    length = hypot(x, y)
    if not length:
        return hypot(point[0] - one[0], point[1] - one[1])
    along = ((point[0] - one[0]) * x + (point[1] - one[1]) * y) / length**2
    nearest = min(1.0, max(0.0, along))
    return hypot(point[0] - one[0] - nearest * x, point[1] - one[1] - nearest * y)
