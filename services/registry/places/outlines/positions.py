"""Brings the positions in a table of places to WGS-84, and checks that they lie in the district."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace
from sqlalchemy import Connection

from contracts.registry.views.outlines import Coordinates, Position
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.degrees import convert_degrees, is_in_metres
from services.registry.places.outlines.extent import check_near
from services.registry.places.outlines.jobs import Unproject, unproject
from services.registry.places.outlines.repository import list_known_positions

# About a centimetre.
_PLACES = 7


def convert_positions(
    rows: Mapping[int, Place], before: Mapping[str, Place], coordinates: Coordinates, connection: Connection
) -> dict[int, Place]:
    """Convert the positions of places to WGS-84; return the places that have one, by row.

    Degrees are read in the system `coordinates`, and metres as Gauss-Krüger.
    Raises: ReferenceDataError.
    """
    originals = dict(_iter_positions(rows))
    metres = {row: each for row, each in originals.items() if is_in_metres(each)}
    found = {
        row: convert_degrees(f"row {row}", each, coordinates)
        for row, each in originals.items()
        if row not in metres
    }
    if metres:
        job = Unproject(positions=_label_with_rows(metres), known=list_known_positions(connection))
        found |= zip(metres, unproject(job), strict=True)
    for row, (x, y) in found.items():
        if (x, y) != originals[row]:
            found[row] = round(x, _PLACES), round(y, _PLACES)
    moved = {row: each for row, each in found.items() if each != _get_position(before.get(rows[row].code))}
    # What is being corrected does not say where the district is.
    check_near(
        _label_with_rows(moved), list_known_positions(connection, without=[rows[row].code for row in moved])
    )
    return {row: replace(rows[row], longitude_deg=x, latitude_deg=y) for row, (x, y) in found.items()}


def _iter_positions(rows: Mapping[int, Place]) -> Iterator[tuple[int, Position]]:
    for row, place in rows.items():
        if position := _get_position(place):
            yield row, position
        elif (place.longitude_deg, place.latitude_deg) != (None, None):
            raise ReferenceDataError(f"row {row}", "half_position")


def _get_position(place: Place | None) -> Position | None:
    if place is None or place.longitude_deg is None or place.latitude_deg is None:
        return None
    return place.longitude_deg, place.latitude_deg


def _label_with_rows(positions: Mapping[int, Position]) -> tuple[tuple[str, Position], ...]:
    return tuple((f"row {row}", each) for row, each in sorted(positions.items()))
