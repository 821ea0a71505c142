"""The map has no hole after a reorganisation."""

from datetime import date

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.vocabulary import Point
from services.registry.places.organisation.place import Place
from services.registry.places.outlines.containment import contains
from services.registry.places.outlines.outline import Outline
from services.registry.places.outlines.succession import draw_present

DAY = date(2030, 3, 1)
# Each place's parent, and the strip of the district that it covers.
TREE = {
    "a": (None, 0, 2),
    "b": (None, 2, 3),
    "c": (None, 3, 4),
    "a1": ("a", 0, 1),
    "a2": ("a", 1, 2),
    "b1": ("b", 2, 3),
}


def strip(code, west, east):
    return Outline(code=code, polygons=((((west, 0), (east, 0), (east, 1), (west, 1), (west, 0)),),))


def cover(*loaded, **changes):
    """Return the strips that each place covers after these changes."""
    names = {"name_zh": "某地", "name_en": "A place", "fictional": True, "valid_from": date(2012, 1, 1)}
    places = {
        code: replace(
            Place(code=code, tier=Tier.GRID if parent else Tier.COMMUNITY, parent=parent, **names),
            **changes.get(code, {}),
        )
        for code, (parent, *_) in TREE.items()
    }
    drawn = draw_present([*(strip(code, *each[1:]) for code, each in TREE.items()), *loaded], places, DAY)
    return {
        each.code: [
            x for x in range(4) if contains(each.polygons, Point(longitude_deg=x + 0.5, latitude_deg=0.5))
        ]
        for each in drawn
    }


def ended(heir):
    return {"valid_to": DAY, "successor": heir}


def moved(to):
    return {"parent": to, "parent_since": DAY}


def test_the_last_heir_covers_all_that_has_ended():
    found = cover(a=ended("b"), b=ended("c"), a1=moved("c"), a2=moved("c"), b1=moved("c"))
    assert found == {"c": [0, 1, 2, 3], "a1": [0], "a2": [1], "b1": [2]}


def test_a_grid_takes_its_area_to_another_community():
    assert cover(a2=moved("b")).items() >= {"a": [0], "b": [1, 2]}.items()
    assert cover(a2=ended("b1")).items() >= {"a": [0], "b": [1, 2], "b1": [1, 2]}.items()


def test_an_heir_does_not_cover_what_was_drawn_for_another_since():
    assert cover(strip("b", 2, 4), c=ended("a")).items() >= {"a": [0, 1], "b": [2, 3]}.items()
