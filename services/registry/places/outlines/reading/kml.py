"""Reads KML. Pure."""

import html
import io
import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, ParseError

from defusedxml import DefusedXmlException
from defusedxml.ElementTree import iterparse

from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.outlines.reading.layer import (
    Feature,
    GivenPolygon,
    Layer,
    attributes_of,
    check_count,
    text_of,
)

_DEEPEST = 50
# ArcGIS writes the attributes as an HTML table into the description.
_ROW = re.compile(r"<t[dh][^<>]*>([^<>]*)</t[dh]>\s*<td[^<>]*>([^<>]*)</td>", re.IGNORECASE)


def kml_layer(content: bytes) -> Layer:
    """Return the placemarks of a file. Raises: ReferenceDataError."""
    try:
        placemarks = list(_placemarks_in(_parse(text_of(content)), ()))
        check_count(len(placemarks))
        return Layer(
            [
                Feature(number, _attributes_of(each), _polygons_of(each), folders)
                for number, (each, folders) in enumerate(placemarks, start=1)
            ]
        )
    except ReferenceDataError:
        raise
    except (ParseError, DefusedXmlException, ValueError) as error:
        raise ReferenceDataError("the file", "no_kml") from error


def _parse(text: str) -> Element:
    """Return the root, with the namespaces taken from all tags."""
    depth, element = 0, Element("kml")
    for event, element in iterparse(io.StringIO(text.lstrip()), events=("start", "end")):
        depth += 1 if event == "start" else -1
        if depth > _DEEPEST:
            raise ReferenceDataError("the file", "too_deep")
        element.tag = element.tag.rpartition("}")[2]
    return element


def _placemarks_in(folder: Element, above: tuple[str, ...]) -> Iterator[tuple[Element, tuple[str, ...]]]:
    folders = (folder.findtext("name", ""), *above)
    for each in folder:
        if each.tag == "Placemark":
            yield each, folders
        elif each.tag in ("Document", "Folder"):
            yield from _placemarks_in(each, folders)


def _attributes_of(placemark: Element) -> dict[str, str]:
    data = attributes_of(_data_of(placemark))
    named = attributes_of([("placemark", placemark.findtext("name"))])
    # Map programs name a placemark after any of its attributes, whose own name says more.
    return data | {key: name for key, name in named.items() if name not in data.values()}


def _data_of(placemark: Element) -> Iterator[tuple[str, str | None]]:
    for name, value in _ROW.findall(placemark.findtext("description", "")):
        yield html.unescape(name), html.unescape(value).replace("<Null>", "").replace("<空>", "")
    yield from ((each.get("name", ""), each.text) for each in placemark.iter("SimpleData"))
    yield from ((each.get("name", ""), each.findtext("value")) for each in placemark.iter("Data"))


def _polygons_of(placemark: Element) -> list[GivenPolygon]:
    return [
        [
            _ring_of(each.text or "")
            for side in ("outerBoundaryIs", "innerBoundaryIs")
            for each in polygon.iterfind(f"{side}/LinearRing/coordinates")
        ]
        for polygon in placemark.iter("Polygon")
    ]


def _ring_of(text: str) -> list[tuple[float, float]]:
    positions = (each.split(",") for each in ",".join(map(str.strip, text.split(","))).split())
    return [(float(x), float(y)) for x, y, *_ in positions]
