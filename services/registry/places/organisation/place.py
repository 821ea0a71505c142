"""The tree of places: district, street, community, grid, building, doorway, household. Pure."""

import re
from collections.abc import Iterable, Mapping
from datetime import date

import msgspec

from contracts.registry.events import PlaceDefined, Tier
from contracts.vocabulary import Name
from services.registry.places.organisation.errors import MisplacedError

_CODE = re.compile(r"[A-Za-z0-9]+(-[A-Za-z0-9]+)*")
MAX_CODE_LENGTH = 32

# The tiers that a place's parent may have. A community lies in a street, or is governed directly 区直管.
ABOVE: dict[Tier, tuple[Tier, ...]] = {
    Tier.DISTRICT: (),
    Tier.STREET: (Tier.DISTRICT,),
    Tier.COMMUNITY: (Tier.STREET, Tier.DISTRICT),
    Tier.GRID: (Tier.COMMUNITY,),
    Tier.BUILDING: (Tier.GRID,),
    Tier.DOORWAY: (Tier.BUILDING,),
    Tier.HOUSEHOLD: (Tier.DOORWAY,),
}
# The tiers that have staff, premises and money. One can succeed the other.
UNITS = (Tier.STREET, Tier.COMMUNITY)
# Only registry needs these, so they are not published.
_UNPUBLISHED_TIERS = (Tier.DOORWAY, Tier.HOUSEHOLD)


class Place(msgspec.Struct, frozen=True, kw_only=True):
    """A place in the tree, valid from `valid_from` up to, but not including, `valid_to`.

    Places are never deleted: they end, and `successor` refers to the place that replaces them. The position
    (WGS-84) is that of a building, or of the middle of a grid.

    `parent_since` is the day on which a community or a grid moved to its parent. `successors`, which only a
    reorganisation sets, lists all places that took over a part of it, `successor` first.

    A place that is removed on its first day has an empty period. `number` is the district's own code for a
    street, a community or a grid.
    """

    code: str
    tier: Tier
    parent: str | None
    name_zh: str
    name_en: str
    fictional: bool
    valid_from: date
    valid_to: date | None = None
    successor: str | None = None
    longitude_deg: float | None = None
    latitude_deg: float | None = None
    parent_since: date | None = None
    successors: tuple[str, ...] = ()
    number: str | None = None

    @property
    def name(self) -> Name:
        """The place's name in both languages."""
        return Name(zh=self.name_zh, en=self.name_en)

    def exists_on(self, day: date) -> bool:
        """Return whether this place exists on `day`."""
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)

    def to_event(self) -> PlaceDefined | None:
        """Return the event for the other services, or None for doorways and households."""
        if self.tier in _UNPUBLISHED_TIERS:
            return None
        return PlaceDefined(
            code=self.code,
            tier=self.tier,
            parent=self.parent,
            name_zh=self.name_zh,
            name_en=self.name_en,
            fictional=self.fictional,
            valid_from=self.valid_from,
            valid_to=self.valid_to,
            number=self.number or msgspec.UNSET,
            successor=self.successor if self.successor and self.tier is Tier.STREET else msgspec.UNSET,
        )


def is_code(text: str) -> bool:
    """Return whether `text` is a well-formed code."""
    return len(text) <= MAX_CODE_LENGTH and _CODE.fullmatch(text) is not None


def list_heir_tiers(place: Place) -> tuple[Tier, ...]:
    """Return the tiers that a place's successor may have: its own, but streets and communities may mix."""
    return UNITS if place.tier in UNITS else (place.tier,)


def check_tree(places: Iterable[Place]) -> None:
    """Check that the places form a single tree. Raises: MisplacedError."""
    by_code: dict[str, Place] = {}
    for place in places:
        if place.code in by_code:
            raise MisplacedError(place.code, "defined_twice")
        by_code[place.code] = place
    for place in by_code.values():
        _check_period(place)
        _check_parent(place, by_code)
        _check_successor(place, by_code)


def _check_period(place: Place) -> None:
    if not is_code(place.code):
        raise MisplacedError(place.code, "no_code")
    if place.valid_to is not None and place.valid_to < place.valid_from:
        raise MisplacedError(place.code, "ends_first")


def _check_parent(place: Place, by_code: Mapping[str, Place]) -> None:
    """Check that a place's parent exists, has a tier above the place, and exists for the required period."""
    above = ABOVE[place.tier]
    if not above:
        if place.parent is not None:
            raise MisplacedError(place.code, "district_with_parent")
        return
    parent = by_code.get(place.parent or "")
    if parent is None and not any(each.tier is Tier.DISTRICT for each in by_code.values()):
        raise MisplacedError(place.code, "district_unnamed")
    if parent is None or parent.tier not in above:
        raise MisplacedError(place.code, "parent_missing", tier=above[0].value)
    ends_later = parent.valid_to is not None and (place.valid_to is None or place.valid_to > parent.valid_to)
    # A building is older than its grid once the grid was divided or replaced.
    begins_earlier = (
        place.tier is not Tier.BUILDING and (place.parent_since or place.valid_from) < parent.valid_from
    )
    if begins_earlier or ends_later:
        raise MisplacedError(place.code, "outlives_parent")


def _check_successor(place: Place, by_code: Mapping[str, Place]) -> None:
    if place.successor is None:
        return
    successor = by_code.get(place.successor)
    if place.valid_to is None or successor is None or successor.tier not in list_heir_tiers(place):
        raise MisplacedError(place.code, "unfit_successor")
    if not successor.exists_on(place.valid_to):
        raise MisplacedError(place.code, "late_successor")
