"""Encodes Open311 documents as XML or JSON. JSON has the same content, without names for list items."""

from collections.abc import Mapping, Sequence
from xml.etree import ElementTree as ET

import msgspec
from flask import Response

from chassis.spreadsheet import clean_xml_text

Value = str | int | float | bool | None | Sequence["Value"] | Mapping[str, "Value"]

TYPES = {"xml": "text/xml", "json": "application/json"}
# What each list contains.
_ITEMS = {
    "services": "service",
    "attributes": "attribute",
    "service_requests": "request",
    "endpoints": "endpoint",
    "formats": "format",
    "errors": "error",
}


def encode(name: str, value: Value, form: str) -> bytes:
    """Encode a document; `name` is the XML root element, which JSON omits."""
    if form == "json":
        return msgspec.json.encode(value)
    return bytes(ET.tostring(_to_xml_element(name, value), encoding="utf-8", xml_declaration=True))


def answer(name: str, value: Value, form: str, *, status: int = 200) -> Response:
    """Return a document as a response."""
    return Response(encode(name, value, form), status=status, content_type=f"{TYPES[form]}; charset=utf-8")


def _to_xml_element(name: str, value: Value) -> ET.Element:
    element = ET.Element(name)
    if isinstance(value, Mapping):
        element.extend(_to_xml_element(key, inner) for key, inner in value.items())
    elif isinstance(value, bool):
        element.text = str(value).lower()
    elif isinstance(value, str | int | float):
        element.text = clean_xml_text(str(value))
    elif value is not None:
        element.extend(_to_xml_element(_ITEMS[name], each) for each in value)
    return element
