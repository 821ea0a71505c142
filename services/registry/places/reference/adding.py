"""Adds streets, communities, grids and categories under codes that the system makes. Pure."""

from collections.abc import Container, Mapping
from datetime import date
from itertools import count

from msgspec.structs import replace

from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import (
    find_streets,
    make_community_key,
    make_grid_key,
    normalise_community_name,
    normalise_grid_name,
    normalise_street_name,
)
from services.registry.places.organisation.place import Place

_MAX_CATEGORIES = 99
# A grid's community, and what the spellings of a name share. Communities are kept under None.
_Key = tuple[str | None, str]


class Tree:
    """The streets, communities and grids that exist on a day; new ones can be added by name.

    `places` includes all past and planned places, because a code is never reused.
    """

    def __init__(self, places: Mapping[str, Place], on: date) -> None:
        self._places = dict(places)
        self._on = on
        self._numbers: dict[str, count[int]] = {}
        self._named: dict[_Key, list[Place]] = {}
        self.streets: dict[str, Place] = {}
        self._district = next((each for each in places.values() if each.tier is Tier.DISTRICT), None)
        for each in places.values():
            if each.valid_to is None or on < each.valid_to:
                self._index(each)

    def require_district(self, subject: str) -> Place:
        """Return the district. Raises: ReferenceDataError about `subject` if it has no name yet."""
        if self._district is None:
            raise ReferenceDataError(subject, "district_unnamed")
        return self._district

    def find_by_name(self, tier: Tier, parent: Place, typed: str) -> list[Place]:
        """Return the streets, communities or grids of this name that lie directly in `parent`."""
        if tier is Tier.STREET:
            return find_streets(typed, self.streets.values())
        named = self._named.get(self._make_key(parent, typed), [])
        found = [each for each in named if each.parent == parent.code]
        return [each for each in found if each.name_zh == typed] or found

    def list_namesakes(self, typed: str) -> list[Place]:
        """Return the communities of this name in the whole district."""
        return list(self._named.get((None, make_community_key(typed)), []))

    def get_parent(self, place: Place) -> Place:
        """Return the place directly above a place."""
        return self._places[place.parent or ""]

    def has_grids(self, community: Place) -> bool:
        """Return whether a community has a grid."""
        return any(parent == community.code for parent, _ in self._named)

    def add(self, tier: Tier, parent: Place, typed: str) -> Place:
        """Add a street, a community or a grid to `parent`, and return it."""
        if tier is Tier.STREET:
            prefix = "s"
            name = normalise_street_name(typed)
        elif tier is Tier.COMMUNITY:
            prefix = "c"
            name = normalise_community_name(typed)
        else:
            prefix = f"{parent.code}-g"
            name = normalise_grid_name(typed, parent.name_zh)
        place = Place(
            code=self._find_free_code(prefix),
            tier=tier,
            parent=parent.code,
            name_zh=name,
            name_en=name,
            fictional=False,
            valid_from=self._on,
        )
        self._places[place.code] = place
        self._index(place, typed)
        return place

    def move(self, community: Place, parent: Place) -> Place:
        """Put a community into another street, and return it."""
        named = self._named[None, make_community_key(community.name_zh)]
        moved = replace(community, parent=parent.code)
        named[named.index(community)] = moved
        return moved

    def rename_grids(self, before: Place, after: Place) -> list[Place]:
        """Return the grids whose names begin with a renamed community's old name, with their new names."""

        def renamed(name: str) -> str:
            is_after = name.startswith(before.name_zh)
            return after.name_zh + name.removeprefix(before.name_zh) if is_after else name

        return [
            replace(each, name_zh=renamed(each.name_zh), name_en=renamed(each.name_en))
            for each in self._places.values()
            if each.tier is Tier.GRID and each.parent == before.code and each.exists_on(self._on)
        ]

    def _index(self, place: Place, typed: str | None = None) -> None:
        """Make a place findable by name: a community in the whole district, a grid in its community."""
        if place.tier is Tier.STREET:
            self.streets[place.code] = place
        elif place.tier is Tier.COMMUNITY:
            self._named.setdefault((None, make_community_key(place.name_zh)), []).append(place)
        elif place.tier is Tier.GRID:
            key = self._make_key(self.get_parent(place), typed or place.name_zh)
            self._named.setdefault(key, []).append(place)

    def _find_free_code(self, prefix: str) -> str:
        codes = (f"{prefix}{number:02d}" for number in self._numbers.setdefault(prefix, count(1)))
        return next(code for code in codes if code not in self._places)

    @staticmethod
    def _make_key(parent: Place, name: str) -> _Key:
        is_grid = parent.tier is Tier.COMMUNITY
        return (
            (parent.code, make_grid_key(name, parent.name_zh))
            if is_grid
            else (None, make_community_key(name))
        )


def find_free_category_code(used: Container[str], *, parent: str, name: str) -> str:
    """Return the first free code below `parent`, which is empty for the first level.

    Raises: ReferenceDataError.
    """
    for number in range(1, _MAX_CATEGORIES + 1):
        if (code := f"{parent}{number:02d}") not in used:
            return code
    raise ReferenceDataError(name, "no_code_left")
