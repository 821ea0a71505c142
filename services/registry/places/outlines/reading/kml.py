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
    check_count,
    decode_text,
    filter_attributes,
)

_DEEPEST = 50
# ArcGIS writes the attributes as an HTML table into the description.
_ROW = re.compile(r"<t[dh][^<>]*>([^<>]*)</t[dh]>\s*<td[^<>]*>([^<>]*)</td>", re.IGNORECASE)


def read_kml(content: bytes) -> Layer:
    """Return the placemarks of a file. Raises: ReferenceDataError."""
    try:
        placemarks = list(_iter_placemarks(_parse(decode_text(content)), ()))
        check_count(len(placemarks))
        return Layer(
            [
                Feature(number, _read_attributes(each), _read_polygons(each), folders)
                for number, (each, folders) in enumerate(placemarks, start=1)
            ]
        )
    except ReferenceDataError:
        raise
    except (ParseError, DefusedXmlException, ValueError) as error:
        raise ReferenceDataError("the file", "no_kml") from error


def _parse(text: str) -> Element:
    """Parse KML and return its root element, with the namespaces removed from all tags."""
    depth = 0
    element = Element("kml")
    for event, element in iterparse(io.StringIO(text.lstrip()), events=("start", "end")):
        depth += 1 if event == "start" else -1
        if depth > _DEEPEST:
            raise ReferenceDataError("the file", "too_deep")
        element.tag = element.tag.rpartition("}")[2]
    return element


def _iter_placemarks(folder: Element, above: tuple[str, ...]) -> Iterator[tuple[Element, tuple[str, ...]]]:
    folders = (folder.findtext("name", ""), *above)
    for each in folder:
        if each.tag == "Placemark":
            yield each, folders
        elif each.tag in ("Document", "Folder"):
            yield from _iter_placemarks(each, folders)


def _read_attributes(placemark: Element) -> dict[str, str]:
    data = filter_attributes(_iter_data(placemark))
    named = filter_attributes([("placemark", placemark.findtext("name"))])
    # Map programs name a placemark after any of its attributes, whose own name says more.
    return data | {key: name for key, name in named.items() if name not in data.values()}


def _iter_data(placemark: Element) -> Iterator[tuple[str, str | None]]:
    """Yield a placemark's attributes from its HTML description and from its data elements."""
    for name, value in _ROW.findall(placemark.findtext("description", "")):
        yield html.unescape(name), html.unescape(value).replace("<Null>", "").replace("<空>", "")
    yield from ((each.get("name", ""), each.text) for each in placemark.iter("SimpleData"))
    yield from ((each.get("name", ""), each.findtext("value")) for each in placemark.iter("Data"))


def _read_polygons(placemark: Element) -> list[GivenPolygon]:
    return [
        [
            _parse_ring(each.text or "")
            for side in ("outerBoundaryIs", "innerBoundaryIs")
            for each in polygon.iterfind(f"{side}/LinearRing/coordinates")
        ]
        for polygon in placemark.iter("Polygon")
    ]


def _parse_ring(text: str) -> list[tuple[float, float]]:
    positions = (each.split(",") for each in ",".join(map(str.strip, text.split(","))).split())
    return [(float(x), float(y)) for x, y, *_ in positions]
