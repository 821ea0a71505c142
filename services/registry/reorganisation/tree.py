"""Applies a plan to the tree of places. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.views.organisation import Ending, Founding, Moving, Renaming, ReorganisationPlan
from services.registry.places.organisation.errors import MisplacedError
from services.registry.places.organisation.place import (
    ABOVE,
    UNITS,
    Place,
    check_tree,
    is_code,
    list_heir_tiers,
)
from services.registry.reorganisation.errors import InvalidPlan
from services.wording import is_printable_line

_MAX_NAME_LENGTH = 120
_CHANGEABLE = (*UNITS, Tier.GRID)


class TreeChange:
    """The tree of places before and after a plan that takes effect on the day `on`.

    `before` and `after` hold the places that exist at those times. `changed` holds the changed places,
    including those that end.

    Raises: InvalidPlan.
    """

    def __init__(self, places: Mapping[str, Place], plan: ReorganisationPlan, on: date) -> None:
        self.on, self._known = on, places
        self.before = {code: each for code, each in places.items() if each.exists_on(on)}
        self.after = dict(self.before)
        self.heirs = {each.place: each.heir for each in plan.ended}
        self._ended: dict[str, Place] = {}
        self._district = next(each.code for each in self.before.values() if each.tier is Tier.DISTRICT)
        self._apply_plan(plan)
        different = {code: each for code, each in self.after.items() if each != self.before.get(code)}
        self.changed = different | self._ended
        self._check_result()

    @property
    def both(self) -> tuple[Mapping[str, Place], Mapping[str, Place]]:
        """The tree before the plan and the tree after it."""
        return self.before, self.after

    def get_heir(self, code: str) -> str:
        """Return the code of a place's heir, or its own code if it does not end."""
        return self.heirs.get(code, code)

    def list_changed_units(self) -> list[str]:
        """Return the communities and streets that change in any way."""
        found = {find_community(tree, code) for tree in self.both for code in self.changed if code in tree}
        return sorted(found | {heir for heir in self.heirs.values() if self.is_unit(heir)})

    def is_unit(self, code: str) -> bool:
        """Return whether a code is that of a community or a street, before or after."""
        place = self.after.get(code) or self.before.get(code)
        return place is not None and place.tier in UNITS

    def list_founded(self) -> list[Place]:
        """Return the new communities, streets and grids."""
        return [each for code, each in sorted(self.changed.items()) if code not in self.before]

    def find_predecessor(self, code: str) -> str | None:
        """Return the place from which a new place takes most of its parts, or None."""
        parts = (each for each in self.after.values() if each.parent == code and each.code in self.before)
        givers = Counter(self.before[each.code].parent or "" for each in parts)
        del givers[self._district]
        ended = [place for place, heir in self.heirs.items() if heir == code]
        return min(givers, key=lambda each: (-givers[each], each), default=next(iter(ended), None))

    def _apply_plan(self, plan: ReorganisationPlan) -> None:
        """Create, move, rename and end the plan's places, in this order."""
        placed = [each.place for each in plan.moved] + [each.place for each in plan.ended]
        _check_unique([*(each.code for each in plan.founded), *placed])
        _check_unique(each.place for each in plan.renamed)
        # From the top down, since the others belong to them.
        for founding in sorted(plan.founded, key=lambda each: (bool(each.community), not each.street_office)):
            self._create_place(founding)
        for code in self.heirs:
            self._require_place(code, *_CHANGEABLE)
            del self.after[code]
        for moving in plan.moved:
            self._move_place(moving)
        for renaming in plan.renamed:
            self._rename_place(renaming)
        for ending in plan.ended:
            self._end_place(ending)
        for founding in plan.founded:
            if founding.code not in self._known and self.after[founding.code].tier is Tier.COMMUNITY:
                self._join_street(self.after[founding.code])

    def _join_street(self, community: Place) -> None:
        """Put a new community into the street of its predecessor, or into the street that succeeds that."""
        if (predecessor := self.find_predecessor(community.code)) is not None:
            parent = self._choose_parent(self.before[predecessor].parent)
            self.after[community.code] = self._reparent(community, parent)

    def _choose_parent(self, former: str | None) -> str:
        """Return a community's former street or the street that succeeds it, and otherwise the district."""
        street = self.after.get(self.get_heir(former or ""))
        return street.code if street and street.tier is Tier.STREET else self._district

    def _create_place(self, founding: Founding) -> None:
        """Add a new street, community or grid, or restore an ended one that had this code."""
        unit = Tier.STREET if founding.street_office else Tier.COMMUNITY
        tier = Tier.GRID if founding.community else unit
        earlier = self._known.get(founding.code)
        if not is_code(founding.code) or (founding.street_office and tier is Tier.GRID):
            raise InvalidPlan(founding.code, "malformed")
        if earlier is not None and (earlier.tier is not tier or self.on < (earlier.valid_to or date.max)):
            raise InvalidPlan(founding.code, "code_in_use")
        if founding.community in self.heirs:
            raise InvalidPlan(founding.community, "no_such_place")
        former = earlier.parent if earlier else None
        parent = self._require_parent(founding.community or self._choose_parent(former), tier)
        names = _validate_names(founding.code, founding)
        new = earlier or Place(
            code=founding.code, tier=tier, parent=parent, fictional=False, valid_from=self.on, **names
        )
        self.after[founding.code] = replace(
            self._reparent(new, parent),
            **names,
            valid_to=None,
            successor=None,
            successors=(),
        )

    def _move_place(self, move: Moving) -> None:
        place = self._require_place(move.place, Tier.COMMUNITY, Tier.GRID, Tier.BUILDING)
        if place.parent == move.to:
            raise InvalidPlan(move.place, "changes_nothing")
        self.after[place.code] = self._reparent(place, self._require_parent(move.to, place.tier))

    def _rename_place(self, renaming: Renaming) -> None:
        place = self._require_place(renaming.place, *_CHANGEABLE)
        self.after[place.code] = replace(place, **_validate_names(renaming.place, renaming))

    def _end_place(self, ending: Ending) -> None:
        """End a place, give its remaining parts to its heir, and record who has taken over its parts."""
        place = self.before[ending.place]
        heir = self._require_place(ending.heir, *list_heir_tiers(place))
        # The communities of a street that no other street succeeds are governed directly.
        taker = self._choose_parent(place.code) if place.tier is Tier.STREET else heir.code
        for left in [each for each in self.after.values() if each.parent == place.code]:
            self.after[left.code] = self._reparent(left, self._require_parent(taker, left.tier))
        parts = (self.after.get(code) for code, each in self.before.items() if each.parent == place.code)
        takers = sorted({each.parent for each in parts if each and each.parent} - {heir.code, self._district})
        self._ended[place.code] = replace(
            place, valid_to=self.on, successor=heir.code, successors=(heir.code, *takers)
        )

    def _check_result(self) -> None:
        """Check that the plan changes something, empties no community, and leaves a valid tree."""
        if not self.changed:
            raise InvalidPlan("-", "changes_nothing")
        had, has = group_grids(self.before), group_grids(self.after)
        for code in self.list_changed_units():
            unit = self.after.get(code)
            may_be_empty = unit is None or unit.tier is Tier.STREET or (code in self.before and not had[code])
            if not may_be_empty and not has[code]:
                raise InvalidPlan(code, "empty_community")
        try:
            check_tree({**self._known, **self.changed}.values())
        except MisplacedError as error:
            raise InvalidPlan(error.code, "conflicting_change") from error

    def check_planned(self, planned: Iterable[Place]) -> None:
        """Check that no scheduled change of reference data affects a place that is created or ended.

        Raises: InvalidPlan.
        """
        founded = {each.code for each in self.list_founded()}
        for each in planned:
            if each.code in founded or self.heirs.keys() & {each.code, each.parent, each.successor}:
                raise InvalidPlan(each.code, "conflicting_change")

    def _reparent(self, place: Place, parent: str) -> Place:
        return replace(place, parent=parent, parent_since=self.on)

    def _require_parent(self, code: str, of: Tier) -> str:
        parent = self._require_place(code, *Tier)
        if parent.tier not in ABOVE[of]:
            raise InvalidPlan(code, "wrong_tier")
        return code

    def _require_place(self, code: str, *tiers: Tier) -> Place:
        place = self.after.get(code)
        if place is None:
            raise InvalidPlan(code, "no_such_place")
        if place.tier not in tiers:
            raise InvalidPlan(code, "wrong_tier")
        return place


def find_community(tree: Mapping[str, Place], code: str) -> str:
    """Return the community that contains a place; for a community or a street, its own code."""
    place = tree[code]
    while place.tier not in UNITS:
        place = tree[place.parent or ""]
    return place.code


def group_grids(tree: Mapping[str, Place]) -> defaultdict[str, list[str]]:
    """Return the grids of each community."""
    found = defaultdict[str, list[str]](list)
    for code, each in sorted(tree.items()):
        if each.tier is Tier.GRID:
            found[each.parent or ""].append(code)
    return found


def _validate_names(code: str, named: Founding | Renaming) -> dict[str, Any]:
    if not all(is_printable_line(each, _MAX_NAME_LENGTH) for each in (named.name_zh, named.name_en)):
        raise InvalidPlan(code, "malformed")
    return {"name_zh": named.name_zh, "name_en": named.name_en}


def _check_unique(codes: Iterable[str]) -> None:
    for code, times in Counter(codes).items():
        if times > 1:
            raise InvalidPlan(code, "named_twice")
