from random import Random

import pytest

from contracts.registry.events import Tier
from contracts.vocabulary import Point
from demo.plans.locations import draw_location, list_grids
from services.registry.places import reference_data
from services.registry.places.locating import find_nearest_grid
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.containment import contains
from tests.support.examples import examples

PLACES = reference_data.read().places
LAMP = Point(longitude_deg=113.57, latitude_deg=37.87)


def test_a_position_leads_to_the_grid_of_the_nearest_building() -> None:
    assert find_nearest_grid(LAMP, PLACES) == "c01-g01"
    beside = next(each for each in PLACES if each.code == "c02-g06-s60")
    assert beside.longitude_deg is not None
    assert beside.latitude_deg is not None
    point = Point(longitude_deg=beside.longitude_deg, latitude_deg=beside.latitude_deg)
    assert find_nearest_grid(point, PLACES) == "c02-g06"


@pytest.mark.parametrize(("metres", "grid"), [(290, "c01-g01"), (310, None)])
def test_a_position_far_from_everything_leads_to_no_grid(metres: int, grid: str | None) -> None:
    only = [each for each in PLACES if each.code == "c01-g01"]
    point = Point(longitude_deg=LAMP.longitude_deg, latitude_deg=LAMP.latitude_deg + metres / 111_195)
    assert find_nearest_grid(point, only) == grid
    assert find_nearest_grid(point, ()) is None


def test_every_grid_and_building_has_a_position_of_its_own() -> None:
    placed = [each for each in PLACES if each.tier in (Tier.GRID, Tier.BUILDING)]
    assert all(_position(each) is not None for each in placed)
    assert len({_position(each) for each in placed}) == len(placed)


@pytest.mark.whole
def test_the_demos_reports_lie_in_the_grids_that_they_name() -> None:
    rng = Random(1)
    for grid in list_grids(PLACES):
        for _ in range(examples(1)):
            location = draw_location(grid, rng)
            assert find_nearest_grid(Point(**location.point), PLACES) == grid.grid


@pytest.mark.parametrize(
    ("x", "y", "is_inside"),
    [(0.5, 3, True), (3, 1, True), (3, 3, False), (1, 1, False), (-1, 2, False), (10.8, 0.5, True)],
    ids=["one arm", "the other arm", "between the arms", "hole", "level with a corner", "exclave"],
)
def test_an_outline_may_have_corners_holes_and_exclaves(x: float, y: float, *, is_inside: bool) -> None:
    angle = ((0, 0), (4, 0), (4, 2), (2, 2), (2, 4), (0, 4), (0, 0))
    hole = ((0.5, 0.5), (1.5, 0.5), (1.5, 1.5), (0.5, 1.5), (0.5, 0.5))
    exclave = ((10, 0), (11, 0), (11, 1), (10, 0))
    assert contains(((angle, hole), (exclave,)), Point(longitude_deg=x, latitude_deg=y)) is is_inside


def _position(place: Place) -> tuple[float, float] | None:
    if place.longitude_deg is None or place.latitude_deg is None:
        return None
    return place.longitude_deg, place.latitude_deg
