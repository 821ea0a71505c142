"""The outlines of communities and grids as GeoJSON (RFC 7946), so that any map can draw them."""

from enum import StrEnum
from typing import Literal

import msgspec

from contracts.registry.events import Tier

Position = tuple[float, float]
Ring = tuple[Position, ...]
Polygons = tuple[tuple[Ring, ...], ...]
# The central meridians of the Gauss-Krüger zones in China.
MERIDIANS_DEG = range(75, 136, 3)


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


class Unmatched(StrEnum):
    """Why a feature of a file belongs to no place."""

    UNNAMED = "unnamed"
    UNKNOWN = "unknown"
    AMBIGUOUS = "ambiguous"


class PreviewedOutline(msgspec.Struct, frozen=True, kw_only=True):
    """An outline in a file, in WGS-84.

    It has the `code` of its place, or else `unmatched` says why no place was found. `label` is what the file
    calls it, or else `feature 3`, after the name of its layer. If several unmatched features have the same
    name, the second and later ones are numbered: `第一网格 (2)`.
    """

    label: str
    code: str | None
    tier: Tier | None
    unmatched: Unmatched | None
    polygons: Polygons


class MeridianChoice(msgspec.Struct, frozen=True, kw_only=True):
    """A central meridian, and where the file would lie with it."""

    meridian_deg: int
    longitude_deg: float
    latitude_deg: float


class FarOutline(msgspec.Struct, frozen=True, kw_only=True):
    """The first outline that lies far outside the district, or far from the rest of its file."""

    label: str
    km: int


class OutlinedPlace(msgspec.Struct, frozen=True, kw_only=True):
    """A community, or a grid with its community as `parent`."""

    code: str
    parent: str | None
    name_zh: str
    name_en: str
    # Its street, if it has a namesake.
    qualifier: str = ""


class OutlinePreview(msgspec.Struct, frozen=True, kw_only=True):
    """What a file of outlines holds.

    A file in metres that does not name its zone has `meridians` to choose from, and no outlines until
    `meridian_deg` is chosen or follows from the district's positions. `places` are today's communities and
    grids, and `missing` the codes of those that would still have no outline.
    """

    outlines: tuple[PreviewedOutline, ...]
    in_metres: bool
    meridian_deg: int | None
    meridians: tuple[MeridianChoice, ...]
    far: FarOutline | None
    places: tuple[OutlinedPlace, ...]
    missing: tuple[str, ...]
