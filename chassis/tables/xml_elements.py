"""Reads the XML of a workbook piece by piece."""

from collections.abc import Iterator
from typing import IO
from xml.etree.ElementTree import Element, iterparse


def iter_elements(xml: IO[bytes] | IO[str], *names: str) -> Iterator[Element]:
    """Yield each complete element with one of these names, without namespaces, and free it afterwards."""
    for _, element in iterparse(xml):  # noqa: S314 - the subprocess limits memory and time
        element.tag = element.tag.rpartition("}")[2]
        element.attrib = {name.rpartition("}")[2]: value for name, value in element.items()}
        if element.tag in names:
            yield element
            element.clear()
