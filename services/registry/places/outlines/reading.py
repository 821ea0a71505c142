"""Reads outlines from a GeoJSON file. Pure."""

from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence, Sized
from operator import itemgetter
from typing import Annotated

import msgspec
from msgspec import Meta

from contracts.registry.views.outlines import Coordinates, Polygons, Position, Ring
from services.registry.places.organisation.errors import ReferenceDataError, UnreadableTableError
from services.registry.places.outlines.gcj02 import to_wgs84
from services.registry.places.outlines.thinning import area_m2, simplify
from services.registry.tables.cells import compact
from services.registry.tables.errors import UnfitFile
from services.registry.tables.text_file import decode

LARGEST_BYTES = 5 * 1024 * 1024
_MOST_READ, _MOST_KEPT = 5_000, 150
_WITHIN_M = 2.0
_SMALLEST_RING = 4
# China, in longitude and latitude.
_WEST, _EAST, _SOUTH, _NORTH = 73, 136, 3, 54
_MOST_DEGREES = 360
# The properties that say whose outline it is. A grid's feature often names its community too.
_LABELS = ("code", "编码", "代码", "网格编码", "网格代码", "name", "name_zh", "名称", "网格名称")
_LABELS_OF_COMMUNITIES = ("社区编码", "社区代码", "社区名称")

# GeoJSON allows a height, which no map of a district shows.
_Position = Annotated[list[float], Meta(min_length=2, max_length=4)]
_Polygon = list[list[_Position]]


class _OnePolygon(msgspec.Struct, tag_field="type", tag="Polygon"):
    """A GeoJSON Polygon."""

    coordinates: _Polygon


class _MultiPolygon(msgspec.Struct, tag_field="type", tag="MultiPolygon"):
    """A GeoJSON MultiPolygon."""

    coordinates: list[_Polygon]


class _Geometries(msgspec.Struct, tag_field="type", tag="GeometryCollection"):
    """A GeoJSON GeometryCollection."""

    geometries: list["_Geometry"]


class _Point(msgspec.Struct, tag_field="type", tag="Point"):
    """A geometry without an area, such as the position of a label."""


class _Points(_Point, tag="MultiPoint"):
    """A GeoJSON MultiPoint."""


class _Line(_Point, tag="LineString"):
    """A GeoJSON LineString."""


class _Lines(_Point, tag="MultiLineString"):
    """A GeoJSON MultiLineString."""


_Geometry = _OnePolygon | _MultiPolygon | _Geometries | _Point | _Points | _Line | _Lines


class _Feature(msgspec.Struct, tag_field="type", tag="Feature"):
    """A GeoJSON Feature."""

    properties: dict[str, object] | None = None
    geometry: _Geometry | None = None


class _Collection(msgspec.Struct, tag_field="type", tag="FeatureCollection"):
    """A GeoJSON FeatureCollection."""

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


def outlines_of(
    content: bytes, coordinates: Coordinates, code_of: Callable[[Sequence[str]], str] = itemgetter(0)
) -> list[Outline]:
    """Return the outlines in a file; several features of one place make one outline.

    `code_of` finds a place by what a feature calls it, codes before names. Raises: ReferenceDataError.
    """
    found: dict[str, list[_Polygon]] = defaultdict(list)
    for number, feature in enumerate(_features_of(content), start=1):
        labels = _labels_of(feature)
        if not labels:
            raise ReferenceDataError(f"feature {number}", "unnamed")
        found[code_of(labels)] += _polygons_of(feature.geometry)
    if not found:
        raise ReferenceDataError("the file", "no_features")
    return [
        Outline(code=code, polygons=_simplified_polygons(given, code, coordinates))
        for code, given in found.items()
    ]


def _features_of(content: bytes) -> list[_Feature]:
    if len(content) > LARGEST_BYTES:
        raise ReferenceDataError("the file", "too_large", most_mb=LARGEST_BYTES >> 20)
    try:
        read: _Collection | _Feature = msgspec.json.Decoder(_Collection | _Feature).decode(decode(content))
    except UnfitFile as error:
        raise UnreadableTableError("the file", error) from error
    except RecursionError as error:
        raise ReferenceDataError("the file", "too_deep") from error
    except msgspec.MsgspecError as error:
        raise ReferenceDataError("the file", "no_geojson", cause=str(error)) from error
    return read.features if isinstance(read, _Collection) else [read]


def _labels_of(feature: _Feature) -> list[str]:
    given = {name.lower(): value for name, value in (feature.properties or {}).items()}
    names = _LABELS if any(map(given.get, _LABELS)) else _LABELS_OF_COMMUNITIES
    values = (given.get(name) for name in names)
    return [label for each in values if isinstance(each, str | int) and (label := compact(str(each)))]


def _polygons_of(geometry: _Geometry | None) -> list[_Polygon]:
    found: list[_Polygon] = []
    waiting = deque([geometry])
    while waiting:
        match waiting.popleft():
            case _OnePolygon(polygon):
                found.append(polygon)
            case _MultiPolygon(polygons):
                found += polygons
            case _Geometries(geometries):
                waiting += geometries
    return found


def _simplified_polygons(given: list[_Polygon], code: str, coordinates: Coordinates) -> Polygons:
    """Return a place's polygons, each once, simplified just enough to stay within the limit on positions."""
    if _count_positions(given) > _MOST_READ:
        raise ReferenceDataError(code, "too_many_positions", most=_MOST_READ)
    exact = [*{tuple(_parse_ring(ring, code, coordinates) for ring in polygon): None for polygon in given}]
    within_m = _WITHIN_M
    kept = _simplify(exact, within_m)
    while _count_positions(kept) > _MOST_KEPT:
        within_m *= 2
        kept = _simplify(exact, within_m)
    if not kept:
        raise ReferenceDataError(code, "no_area")
    return kept


def _count_positions(polygons: Iterable[Iterable[Sized]]) -> int:
    return sum(len(ring) for polygon in polygons for ring in polygon)


def _simplify(polygons: Iterable[Iterable[Ring]], within_m: float) -> Polygons:
    rings = ([simplify(ring, within_m=within_m) for ring in polygon] for polygon in polygons)
    return tuple(tuple(filter(None, each)) for each in rings if each and each[0])


def _parse_ring(given: list[_Position], code: str, coordinates: Coordinates) -> Ring:
    ring = tuple(_parse_positions(given, code, coordinates))
    closed = ring if ring[:1] == ring[-1:] else (*ring, ring[0])
    if len(closed) < _SMALLEST_RING:
        raise ReferenceDataError(code, "no_area")
    return closed


def _parse_positions(given: list[_Position], code: str, coordinates: Coordinates) -> Iterator[Position]:
    for longitude, latitude, *_ in given:
        if not (_WEST <= longitude <= _EAST and _SOUTH <= latitude <= _NORTH):
            at = f"{longitude:.10g}, {latitude:.10g}"
            if abs(longitude) > _MOST_DEGREES:
                raise ReferenceDataError(code, "in_metres", at=at)
            raise ReferenceDataError(code, "outside_china", at=at)
        yield to_wgs84(longitude, latitude) if coordinates is Coordinates.GCJ_02 else (longitude, latitude)
