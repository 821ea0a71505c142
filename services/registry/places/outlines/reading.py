"""Reads outlines from a GeoJSON file. Pure."""

from collections.abc import Iterable, Iterator, Sized
from typing import Annotated, Literal

import msgspec
from msgspec import Meta

from contracts.registry.views.outlines import Coordinates, Polygons, Position, Ring
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.gcj02 import to_wgs84
from services.registry.places.outlines.thinning import area_m2, simplify

LARGEST_BYTES = 5 * 1024 * 1024
_MOST_READ, _MOST_KEPT = 5_000, 150
_WITHIN_M = 2.0
_SMALLEST_RING = 4
# China, in longitude and latitude.
_WEST, _EAST, _SOUTH, _NORTH = 73, 136, 3, 54
_CODES = ("code", "编码", "代码")

# GeoJSON allows a height, which no map of a district shows.
_Position = Annotated[list[float], Meta(min_length=2, max_length=4)]
_Polygon = list[list[_Position]]


class _OnePolygon(msgspec.Struct, tag_field="type", tag="Polygon"):
    """A GeoJSON Polygon."""

    coordinates: _Polygon


class _MultiPolygon(msgspec.Struct, tag_field="type", tag="MultiPolygon"):
    """A GeoJSON MultiPolygon."""

    coordinates: list[_Polygon]


class _Feature(msgspec.Struct):
    """A GeoJSON Feature."""

    type: Literal["Feature"]
    properties: dict[str, object] | None
    geometry: _OnePolygon | _MultiPolygon


class _Collection(msgspec.Struct):
    """A GeoJSON FeatureCollection."""

    type: Literal["FeatureCollection"]
    features: list[_Feature]


class Outline(msgspec.Struct, frozen=True, kw_only=True):
    """The outline of a community or a grid in WGS-84, simplified for a map of the district."""

    code: str
    polygons: Polygons
    fictional: bool = False

    @property
    def area_ha(self) -> int:
        """The outline's area in hectares, excluding holes."""
        areas = ((area_m2(rings[0]), sum(map(area_m2, rings[1:]))) for rings in self.polygons)
        return round(sum(outside - inside for outside, inside in areas) / 10_000)


def outlines_of(content: bytes, coordinates: Coordinates) -> list[Outline]:
    """Return the outlines in a FeatureCollection. Raises: ReferenceDataError."""
    if len(content) > LARGEST_BYTES:
        raise ReferenceDataError("the file", f"is larger than {LARGEST_BYTES >> 20} MB")
    try:
        collection = msgspec.json.decode(content.removeprefix(b"\xef\xbb\xbf"), type=_Collection)
    except (msgspec.MsgspecError, UnicodeDecodeError) as error:
        raise ReferenceDataError("the file", f"is no GeoJSON with polygons: {error}") from error
    found: dict[str, Outline] = {}
    for number, feature in enumerate(collection.features, start=1):
        code = _place_code(feature, number)
        if code in found:
            raise ReferenceDataError(code, "has two outlines")
        found[code] = Outline(code=code, polygons=_simplified_polygons(feature, code, coordinates))
    if not found:
        raise ReferenceDataError("the file", "has no features")
    return list(found.values())


def _place_code(feature: _Feature, number: int) -> str:
    named = (str((feature.properties or {}).get(name) or "").strip() for name in _CODES)
    code = next(filter(None, named), None)
    if code is None:
        raise ReferenceDataError(f"feature {number}", "has no property `code` with the code of its place")
    return code


def _simplified_polygons(feature: _Feature, code: str, coordinates: Coordinates) -> Polygons:
    """Return a feature's polygons, simplified just enough to stay within the limit on positions."""
    geometry = feature.geometry
    given = [geometry.coordinates] if isinstance(geometry, _OnePolygon) else geometry.coordinates
    if _count_positions(given) > _MOST_READ:
        raise ReferenceDataError(code, f"has an outline of more than {_MOST_READ} positions")
    exact = [[_parse_ring(ring, code, coordinates) for ring in polygon] for polygon in given]
    within_m = _WITHIN_M
    kept = _simplify(exact, within_m)
    while _count_positions(kept) > _MOST_KEPT:
        within_m *= 2
        kept = _simplify(exact, within_m)
    if not kept:
        raise ReferenceDataError(code, "has an outline without an area")
    return kept


def _count_positions(polygons: Iterable[Iterable[Sized]]) -> int:
    return sum(len(ring) for polygon in polygons for ring in polygon)


def _simplify(polygons: list[list[Ring]], within_m: float) -> Polygons:
    rings = ([simplify(ring, within_m=within_m) for ring in polygon] for polygon in polygons)
    return tuple(tuple(filter(None, each)) for each in rings if each and each[0])


def _parse_ring(given: list[_Position], code: str, coordinates: Coordinates) -> Ring:
    if len(given) < _SMALLEST_RING or given[0] != given[-1]:
        raise ReferenceDataError(code, "has a ring that is not closed: its last position must be its first")
    return tuple(_parse_positions(given, code, coordinates))


def _parse_positions(given: list[_Position], code: str, coordinates: Coordinates) -> Iterator[Position]:
    for longitude, latitude, *_ in given:
        if not (_WEST <= longitude <= _EAST and _SOUTH <= latitude <= _NORTH):
            at = f"{longitude:g}, {latitude:g}"
            raise ReferenceDataError(code, f"has a position outside China: {at}. Longitude comes first")
        yield to_wgs84(longitude, latitude) if coordinates is Coordinates.GCJ_02 else (longitude, latitude)
