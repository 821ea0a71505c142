"""Brings the positions in a table of places to WGS-84, and checks that they lie in the district."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace
from sqlalchemy import Connection

from contracts.registry.views.outlines import Coordinates, Position
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.degrees import from_degrees, is_in_metres
from services.registry.places.outlines.extent import check_near
from services.registry.places.outlines.jobs import Unproject, unproject
from services.registry.places.outlines.repository import known_positions

# About a centimetre.
_PLACES = 7


def positioned(
    rows: Mapping[int, Place], before: Mapping[str, Place], coordinates: Coordinates, connection: Connection
) -> dict[int, Place]:
    """Return the places that have a position, by their rows, with that position in WGS-84.

    Degrees are in `coordinates`, and metres are of Gauss-Krüger. Raises: ReferenceDataError.
    """
    given = dict(_positions_in(rows))
    metres = {row: each for row, each in given.items() if is_in_metres(each)}
    found = {
        row: from_degrees(f"row {row}", each, coordinates) for row, each in given.items() if row not in metres
    }
    if metres:
        job = Unproject(positions=_with_subjects(metres), known=known_positions(connection))
        found |= zip(metres, unproject(job), strict=True)
    for row, (x, y) in found.items():
        if (x, y) != given[row]:
            found[row] = round(x, _PLACES), round(y, _PLACES)
    moved = {row: each for row, each in found.items() if each != _position_of(before.get(rows[row].code))}
    # What is being corrected does not say where the district is.
    check_near(_with_subjects(moved), known_positions(connection, without=[rows[row].code for row in moved]))
    return {row: replace(rows[row], longitude_deg=x, latitude_deg=y) for row, (x, y) in found.items()}


def _positions_in(rows: Mapping[int, Place]) -> Iterator[tuple[int, Position]]:
    for row, place in rows.items():
        if position := _position_of(place):
            yield row, position
        elif (place.longitude_deg, place.latitude_deg) != (None, None):
            raise ReferenceDataError(f"row {row}", "half_position")


def _position_of(place: Place | None) -> Position | None:
    if place is None or place.longitude_deg is None or place.latitude_deg is None:
        return None
    return place.longitude_deg, place.latitude_deg


def _with_subjects(positions: Mapping[int, Position]) -> tuple[tuple[str, Position], ...]:
    return tuple((f"row {row}", each) for row, each in sorted(positions.items()))
