"""Reads GeoJSON. Pure."""

import re
from collections import deque
from typing import Annotated

import msgspec
from msgspec import Meta

from contracts.nesting import NestingError, check_depth
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.reading.layer import (
    Feature,
    Layer,
    check_count,
    decode_text,
    filter_attributes,
)

# GeoJSON of 2008 has `urn:ogc:def:crs:EPSG::4526`, `EPSG:4526` or `{"type": "EPSG", … "code": 4526}`.
_EPSG = re.compile(r"EPSG.{0,40}?\b([0-9]{4,6})\b", re.IGNORECASE)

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

    geometries: list[_Geometry]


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
    crs: object = None


class _Collection(msgspec.Struct, tag_field="type", tag="FeatureCollection"):
    """A GeoJSON FeatureCollection."""

    features: list[_Feature]
    crs: object = None


def read_geojson(content: bytes) -> Layer:
    """Return the features of a file. Raises: ReferenceDataError."""
    try:
        document = check_depth(decode_text(content))
        read: _Collection | _Feature = msgspec.json.Decoder(_Collection | _Feature).decode(document)
        stated = _EPSG.search(str(read.crs))
    except NestingError as error:
        raise ReferenceDataError("the file", "too_deep") from error
    except msgspec.MsgspecError as error:
        raise ReferenceDataError("the file", "no_geojson", cause=str(error)) from error
    parsed_features = read.features if isinstance(read, _Collection) else [read]
    check_count(len(parsed_features))
    features = [
        Feature(number, filter_attributes((each.properties or {}).items()), _collect_polygons(each.geometry))
        for number, each in enumerate(parsed_features, start=1)
    ]
    return Layer(features, f"EPSG:{stated[1]}" if stated else "")


def _collect_polygons(geometry: _Geometry | None) -> list[_Polygon]:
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
