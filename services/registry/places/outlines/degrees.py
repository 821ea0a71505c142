"""Positions that a file has in degrees. Pure."""

from contracts.registry.views.outlines import Coordinates, Position
from services.registry.places.outlines.extent import check_in_china
from services.registry.places.outlines.gcj02 import to_wgs84

_MOST_DEGREES = 360


def is_in_metres(position: Position) -> bool:
    """Return whether a position's numbers are too large to be degrees."""
    return min(map(abs, position)) > _MOST_DEGREES


def from_degrees(subject: str, given: Position, coordinates: Coordinates) -> Position:
    """Return longitude and latitude in WGS-84, whichever comes first. Raises: ReferenceDataError."""
    # In China every longitude is larger than every latitude.
    position = max(given), min(given)
    check_in_china(subject, position, given)
    return to_wgs84(*position) if coordinates is Coordinates.GCJ_02 else position
