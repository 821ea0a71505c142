"""Whether positions lie in China, and in or near the district. Pure."""

from collections.abc import Collection, Iterable, Sequence
from itertools import product

from contracts.registry.views.outlines import Position
from contracts.vocabulary import Point
from services.distance import distance_m
from services.registry.places.organisation.errors import ReferenceDataError

_WEST, _EAST, _SOUTH, _NORTH = 73, 136, 3, 54
# Positions are near each other if at most one square lies between theirs: up to 40 to 80 km.
_SQUARES_PER_DEG = 4
_AROUND = tuple(product(range(-2, 3), repeat=2))

_Square = tuple[int, int]


def is_in_china(position: Position) -> bool:
    """Return whether a longitude and a latitude lie in the box around China."""
    return _WEST <= position[0] <= _EAST and _SOUTH <= position[1] <= _NORTH


def check_in_china(subject: str, position: Position, given: Position) -> None:
    """Check a position, which the file has as `given`. Raises: ReferenceDataError."""
    if not is_in_china(position):
        raise ReferenceDataError(subject, "outside_china", at=as_text(given))


def as_text(position: Position) -> str:
    """Return a position as a refusal quotes it."""
    return f"{position[0]:.10g}, {position[1]:.10g}"


def is_near(position: Position, known: Iterable[Position]) -> bool:
    """Return whether a position is near any of the known ones."""
    return not set(_squares_around(_square_of(position))).isdisjoint(map(_square_of, known))


def check_near(given: Sequence[tuple[str, Position]], known: Collection[Position]) -> None:
    """Check that positions, each with its subject, adjoin the known ones, if need be through each other.

    If none are known, they must adjoin the middle of the file. Raises: ReferenceDataError.
    """
    if not given:
        return
    anchors = known or [_middle_of([position for _, position in given])]
    far = {_square_of(position) for _, position in given}
    reached = list({_square_of(each) for each in anchors})
    while reached:
        beside = far.intersection(_squares_around(reached.pop()))
        far -= beside
        reached += beside
    for subject, position in given:
        if _square_of(position) in far:
            km = round(min(distance_m(_point(position), _point(each)) for each in anchors) / 1000)
            if known:
                raise ReferenceDataError(subject, "far_from_district", km=km)
            raise ReferenceDataError(subject, "far_from_the_rest", km=km)


def _middle_of(positions: Sequence[Position]) -> Position:
    x, y = (sorted(each)[len(each) // 2] for each in zip(*positions, strict=True))
    return min(positions, key=lambda each: abs(each[0] - x) + abs(each[1] - y))


def _square_of(position: Position) -> _Square:
    return int(position[0] * _SQUARES_PER_DEG), int(position[1] * _SQUARES_PER_DEG)


def _squares_around(square: _Square) -> list[_Square]:
    return [(square[0] + east, square[1] + north) for east, north in _AROUND]


def _point(position: Position) -> Point:
    return Point(longitude_deg=position[0], latitude_deg=position[1])
