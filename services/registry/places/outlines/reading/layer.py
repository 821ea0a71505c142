"""The areas of a file, whatever its format. Pure."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from chassis.tables.cells import compact
from chassis.tables.encoding import decode
from chassis.tables.errors import InvalidFile
from services.registry.places.organisation.errors import ReferenceDataError, UnreadableTableError

MAX_FEATURES = 5_000
_MAX_ATTRIBUTES, _MAX_VALUE_LENGTH = 100, 120

# Rings, of which one within another is a hole. A position may have a height, which no map shows.
GivenPolygon = Sequence[Sequence[Sequence[float]]]


class Feature(NamedTuple):
    """An area, numbered from 1 within its layer. `folders` names its enclosing folders, innermost first."""

    number: int
    attributes: dict[str, str]
    polygons: Sequence[GivenPolygon]
    folders: tuple[str, ...] = ()


class Layer(NamedTuple):
    """Features with the coordinate system that their file states, as WKT or as `EPSG:4526`."""

    features: list[Feature]
    system: str = ""
    name: str = ""


def filter_attributes(attributes: Iterable[tuple[str, object]]) -> dict[str, str]:
    """Return the attributes that could be a name or a code, by their names in lower case."""
    texts = (
        (compact(name).lower(), compact(str(value).removesuffix(".0")))
        for name, value in attributes
        if isinstance(value, str | int | float)
    )
    return dict([each for each in texts if 0 < len(each[1]) <= _MAX_VALUE_LENGTH][:_MAX_ATTRIBUTES])


def check_count(features: int) -> None:
    """Check that a file has no more features than a district has places. Raises: ReferenceDataError."""
    if features > MAX_FEATURES:
        raise ReferenceDataError("the file", "too_many_features", most=MAX_FEATURES)


def decode_text(content: bytes) -> str:
    """Decode a file in any common encoding. Raises: UnreadableTableError."""
    try:
        return decode(content)
    except InvalidFile as error:
        raise UnreadableTableError("the file", error) from error
