"""Positions that a file has in degrees. Pure."""

from contracts.registry.views.outlines import Coordinates, Position
from services.registry.places.outlines.extent import check_in_china
from services.registry.places.outlines.gcj02 import to_wgs84

_MAX_DEGREES = 360


def is_in_metres(position: Position) -> bool:
    """Return whether a position's numbers are too large to be degrees."""
    return min(map(abs, position)) > _MAX_DEGREES


def convert_degrees(subject: str, original: Position, coordinates: Coordinates) -> Position:
    """Convert a position in degrees, in either order, to longitude and latitude in WGS-84.

    Raises: ReferenceDataError.
    """
    # In China every longitude is larger than every latitude.
    position = max(original), min(original)
    check_in_china(subject, position, original)
    return to_wgs84(*position) if coordinates is Coordinates.GCJ_02 else position
