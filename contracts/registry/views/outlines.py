"""The outlines of communities and grids as GeoJSON (RFC 7946), so that any map can draw them."""

from enum import StrEnum
from typing import Literal

import msgspec

from contracts.registry.events import Tier

Position = tuple[float, float]
Ring = tuple[Position, ...]
Polygons = tuple[tuple[Ring, ...], ...]


class Coordinates(StrEnum):
    """A file's coordinate system: WGS-84 (GPS and surveys) or GCJ-02 (Chinese map services)."""

    WGS_84 = "wgs-84"
    GCJ_02 = "gcj-02"


class OutlineGeometry(msgspec.Struct, frozen=True, kw_only=True):
    """Polygons, each an outer ring and its holes, as longitude and latitude in degrees (WGS-84)."""

    type: Literal["MultiPolygon"]
    coordinates: Polygons


class OutlineProperties(msgspec.Struct, frozen=True, kw_only=True):
    """The community or grid that an outline belongs to. Those of a demo are `fictional`."""

    code: str
    tier: Tier
    fictional: bool


class Outline(msgspec.Struct, frozen=True, kw_only=True):
    """The outline of a community or a grid."""

    type: Literal["Feature"]
    properties: OutlineProperties
    geometry: OutlineGeometry


class Outlines(msgspec.Struct, frozen=True, kw_only=True):
    """The outlines of the current communities and grids; empty if the district has not imported any."""

    type: Literal["FeatureCollection"]
    features: tuple[Outline, ...]
