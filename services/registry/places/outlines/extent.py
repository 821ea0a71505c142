"""Whether positions lie in China, and in or near the district. Pure."""

from collections.abc import Collection, Iterable, Sequence
from itertools import product

from contracts.registry.views.outlines import Position
from contracts.vocabulary import Point
from services.distance import measure_distance_m
from services.registry.places.organisation.errors import ReferenceDataError

_WEST, _EAST, _SOUTH, _NORTH = 73, 136, 3, 54
# Positions are near each other if at most one square lies between theirs: up to 40 to 80 km.
_SQUARES_PER_DEG = 4
_AROUND = tuple(product(range(-2, 3), repeat=2))

_Square = tuple[int, int]


def is_in_china(position: Position) -> bool:
    """Return whether a longitude and a latitude lie in the box around China."""
    return _WEST <= position[0] <= _EAST and _SOUTH <= position[1] <= _NORTH


def check_in_china(subject: str, position: Position, original: Position) -> None:
    """Check that a position is in China. `original` is the position as the file has it, for the error.

    Raises: ReferenceDataError.
    """
    if not is_in_china(position):
        raise ReferenceDataError(subject, "outside_china", at=format_position(original))


def format_position(position: Position) -> str:
    """Format a position for an error message."""
    return f"{position[0]:.10g}, {position[1]:.10g}"


def is_near(position: Position, known: Iterable[Position]) -> bool:
    """Return whether a position is near any of the known ones."""
    return not set(_list_squares_around(_find_square(position))).isdisjoint(map(_find_square, known))


def check_near(labelled: Sequence[tuple[str, Position]], known: Collection[Position]) -> None:
    """Check that every position is near a known position, directly or through a chain of other positions.

    Each position comes with a label for the error message. If there are no known positions, the median of the
    given positions is used instead.

    Raises: ReferenceDataError.
    """
    if not labelled:
        return
    anchors = known or [_find_median([position for _, position in labelled])]
    far = {_find_square(position) for _, position in labelled}
    reached = list({_find_square(each) for each in anchors})
    while reached:
        beside = far.intersection(_list_squares_around(reached.pop()))
        far -= beside
        reached += beside
    for subject, position in labelled:
        if _find_square(position) in far:
            km = round(
                min(measure_distance_m(_to_point(position), _to_point(each)) for each in anchors) / 1000
            )
            if known:
                raise ReferenceDataError(subject, "far_from_district", km=km)
            raise ReferenceDataError(subject, "far_from_the_rest", km=km)


def _find_median(positions: Sequence[Position]) -> Position:
    x, y = (sorted(each)[len(each) // 2] for each in zip(*positions, strict=True))
    return min(positions, key=lambda each: abs(each[0] - x) + abs(each[1] - y))


def _find_square(position: Position) -> _Square:
    return int(position[0] * _SQUARES_PER_DEG), int(position[1] * _SQUARES_PER_DEG)


def _list_squares_around(square: _Square) -> list[_Square]:
    return [(square[0] + east, square[1] + north) for east, north in _AROUND]


def _to_point(position: Position) -> Point:
    return Point(longitude_deg=position[0], latitude_deg=position[1])
