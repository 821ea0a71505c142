"""Reads the parts of a shapefile. Pure."""

import io
import re
from statistics import mode

import shapefile

from chassis.tables.encoding import detect_encoding
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.reading.layer import (
    Feature,
    GivenPolygon,
    Layer,
    check_count,
    filter_attributes,
)

_AREAS = (shapefile.POLYGON, shapefile.POLYGONM, shapefile.POLYGONZ)
# A text may be cut within a character at the end of its field. Its first six bytes are whole characters.
_BEGINNING = re.compile(rb"(?<![\x80-\xff])[\x80-\xff]{4,6}")
_TEXTS_SAMPLED = 25


def read_shapefile(name: str, *, shp: bytes, shx: bytes | None, dbf: bytes, prj: bytes) -> Layer:
    """Return the features of a layer; none if it has points or lines. Raises: ReferenceDataError."""
    try:
        reader = shapefile.Reader(shp=io.BytesIO(shp), shx=io.BytesIO(shx) if shx else None)
        if reader.shapeType not in _AREAS:
            return Layer([])
        rows = zip(reader.iterShapes(), _read_records(dbf), strict=True)
        features = [
            Feature(number, attributes, _read_polygons(shape))
            for number, (shape, attributes) in enumerate(rows, start=1)
            if attributes is not None and shape is not None and shape.points
        ]
    except ReferenceDataError:
        raise
    except Exception as error:  # Damaged files raise anything.
        raise ReferenceDataError(name, "damaged_layer") from error
    return Layer(features, prj.decode("utf-8-sig", errors="replace").strip())


def _read_records(dbf: bytes) -> list[dict[str, str] | None]:
    """Return each record's attributes, or None for a deleted record.

    The encoding is detected from the text, because the `.cpg` file is often missing or wrong.
    """
    detected = filter(None, map(detect_encoding, _BEGINNING.findall(dbf)[:_TEXTS_SAMPLED]))
    encoding = mode([*detected, "gb18030"])
    reader = shapefile.Reader(dbf=io.BytesIO(dbf), encoding=encoding, encodingErrors="replace")
    check_count(len(reader))
    records = (reader.record(each) for each in range(len(reader)))
    return [None if each is None else filter_attributes(each.as_dict().items()) for each in records]


def _read_polygons(shape: shapefile.Shape) -> list[GivenPolygon]:
    """Return all rings as one polygon.

    A ring's direction should show whether it is a hole, but many programs ignore that rule.
    """
    ends = [*shape.parts[1:], len(shape.points)]
    return [[shape.points[first:end] for first, end in zip(shape.parts, ends, strict=True)]]
