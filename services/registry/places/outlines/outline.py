"""The outline of a place as it is stored, and its area. Pure."""

from itertools import pairwise
from math import cos, radians

import msgspec

from contracts.registry.views.outlines import Polygons, Ring

M_PER_DEG = 111_195


class Outline(msgspec.Struct, frozen=True, kw_only=True):
    """The outline of a community or a grid in WGS-84, simplified for a map of the district."""

    code: str
    polygons: Polygons
    fictional: bool = False

    @property
    def area_ha(self) -> int:
        """The outline's area in hectares, excluding holes."""
        areas = (
            (_compute_area_m2(rings[0]), sum(map(_compute_area_m2, rings[1:]))) for rings in self.polygons
        )
        return round(sum(outside - inside for outside, inside in areas) / 10_000)


def _compute_area_m2(ring: Ring) -> float:
    longitude_deg, latitude_deg = ring[0]
    east = M_PER_DEG * cos(radians(latitude_deg))
    points = [((x - longitude_deg) * east, (y - latitude_deg) * M_PER_DEG) for x, y in ring]
    return abs(sum(x * next_y - next_x * y for (x, y), (next_x, next_y) in pairwise(points))) / 2
