"""What a plan makes of the tree of places. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.views.organisation import Ending, Founding, Moving, Renaming, ReorganisationPlan
from services.registry.places.organisation.errors import MisplacedError
from services.registry.places.organisation.place import ABOVE, Place, check_tree, is_code
from services.registry.reorganisation.errors import UnfitPlan
from services.wording import is_words

_LONGEST_NAME = 120
_UNITS = (Tier.COMMUNITY, Tier.GRID)


class Reshaped:
    """The tree before and after a plan that holds from the day `on`. Raises: UnfitPlan.

    `before` and `after` have the places that exist; `changed` has also those that end.
    """

    def __init__(self, places: Mapping[str, Place], plan: ReorganisationPlan, on: date) -> None:
        self.on, self._known = on, places
        self.before = {code: each for code, each in places.items() if each.exists_on(on)}
        self.after = dict(self.before)
        self.heirs = {each.place: each.heir for each in plan.ended}
        self._ended: dict[str, Place] = {}
        self._apply(plan)
        different = {code: each for code, each in self.after.items() if each != self.before.get(code)}
        self.changed = different | self._ended
        self._check()

    @property
    def both(self) -> tuple[Mapping[str, Place], Mapping[str, Place]]:
        """The tree before, and the tree after."""
        return self.before, self.after

    def heir_of(self, code: str) -> str:
        """Return who takes over from a place: itself, unless it ends."""
        return self.heirs.get(code, code)

    def units(self) -> list[str]:
        """Return the communities and street offices that change in any way."""
        found = {community_in(tree, code) for tree in self.both for code in self.changed if code in tree}
        return sorted(found | {heir for heir in self.heirs.values() if self.is_unit(heir)})

    def is_unit(self, code: str) -> bool:
        """Return whether a code is that of a community or a street office, before or after."""
        place = self.after.get(code) or self.before.get(code)
        return place is not None and place.tier is Tier.COMMUNITY

    def founded(self) -> list[Place]:
        """Return the communities, street offices and grids that begin."""
        return [each for code, each in sorted(self.changed.items()) if code not in self.before]

    def predecessor(self, code: str) -> str | None:
        """Return the place that has given a new one most, None where it has got nothing."""
        parts = (each for each in self.after.values() if each.parent == code and each.code in self.before)
        givers = Counter(self.before[each.code].parent or "" for each in parts)
        ended = [place for place, heir in self.heirs.items() if heir == code]
        return min(givers, key=lambda each: (-givers[each], each), default=next(iter(ended), None))

    def _apply(self, plan: ReorganisationPlan) -> None:
        placed = [each.place for each in plan.moved] + [each.place for each in plan.ended]
        _once([*(each.code for each in plan.founded), *placed])
        _once(each.place for each in plan.renamed)
        # Communities first, since new grids belong to them.
        for founding in sorted(plan.founded, key=lambda each: each.community is not None):
            self._found(founding)
        for code in self.heirs:
            self._standing(code, *_UNITS)
            del self.after[code]
        for moving in plan.moved:
            self._move(moving)
        for renaming in plan.renamed:
            self._rename(renaming)
        for ending in plan.ended:
            self._end(ending)

    def _found(self, asked: Founding) -> None:
        tier, earlier = Tier.GRID if asked.community else Tier.COMMUNITY, self._known.get(asked.code)
        if not is_code(asked.code) or (asked.street_office and tier is Tier.GRID):
            raise UnfitPlan(asked.code, "malformed")
        if earlier is not None and (earlier.tier is not tier or self.on < (earlier.valid_to or date.max)):
            raise UnfitPlan(asked.code, "code_in_use")
        if asked.community in self.heirs:
            raise UnfitPlan(asked.community, "no_such_place")
        district = next(each.code for each in self.before.values() if each.tier is Tier.DISTRICT)
        parent = self._parent(asked.community or district, tier)
        names = _names(asked.code, asked)
        new = earlier or Place(
            code=asked.code, tier=tier, parent=parent, fictional=False, valid_from=self.on, **names
        )
        self.after[asked.code] = replace(
            self._under(new, parent),
            **names,
            street_office=asked.street_office,
            valid_to=None,
            successor=None,
            successors=(),
        )

    def _move(self, asked: Moving) -> None:
        place = self._standing(asked.place, Tier.GRID, Tier.BUILDING)
        if place.parent == asked.to:
            raise UnfitPlan(asked.place, "changes_nothing")
        self.after[place.code] = self._under(place, self._parent(asked.to, place.tier))

    def _rename(self, asked: Renaming) -> None:
        place = self._standing(asked.place, *_UNITS)
        self.after[place.code] = replace(place, **_names(asked.place, asked))

    def _end(self, asked: Ending) -> None:
        place = self.before[asked.place]
        heir = self._standing(asked.heir, place.tier)
        for left in [each for each in self.after.values() if each.parent == place.code]:
            self.after[left.code] = self._under(left, self._parent(heir.code, left.tier))
        parts = (self.after.get(code) for code, each in self.before.items() if each.parent == place.code)
        takers = sorted({each.parent for each in parts if each and each.parent} - {heir.code})
        self._ended[place.code] = replace(
            place, valid_to=self.on, successor=heir.code, successors=(heir.code, *takers)
        )

    def _check(self) -> None:
        if not self.changed:
            raise UnfitPlan("-", "changes_nothing")
        had, has = grids_in(self.before), grids_in(self.after)
        for code in self.units():
            unit = self.after.get(code)
            may_be_empty = unit is None or unit.street_office or (code in self.before and not had[code])
            if not may_be_empty and not has[code]:
                raise UnfitPlan(code, "empty_community")
        try:
            check_tree({**self._known, **self.changed}.values())
        except MisplacedError as error:
            raise UnfitPlan(error.code, "conflicting_change") from error

    def check_planned(self, planned: Iterable[Place]) -> None:
        """Check that no planned change of reference data is about what begins or ends. Raises: UnfitPlan."""
        founded = {each.code for each in self.founded()}
        for each in planned:
            if each.code in founded or self.heirs.keys() & {each.code, each.parent, each.successor}:
                raise UnfitPlan(each.code, "conflicting_change")

    def _under(self, place: Place, parent: str) -> Place:
        return replace(place, parent=parent, parent_since=self.on)

    def _parent(self, code: str, of: Tier) -> str:
        parent = self._standing(code, *Tier)
        if parent.tier is not ABOVE[of] or parent.street_office:
            raise UnfitPlan(code, "wrong_tier")
        return code

    def _standing(self, code: str, *tiers: Tier) -> Place:
        place = self.after.get(code)
        if place is None:
            raise UnfitPlan(code, "no_such_place")
        if place.tier not in tiers:
            raise UnfitPlan(code, "wrong_tier")
        return place


def community_in(tree: Mapping[str, Place], code: str) -> str:
    """Return the community of a place; a community lies in itself."""
    place = tree[code]
    while place.tier is not Tier.COMMUNITY:
        place = tree[place.parent or ""]
    return place.code


def grids_in(tree: Mapping[str, Place]) -> defaultdict[str, list[str]]:
    """Return the grids of each community."""
    found = defaultdict[str, list[str]](list)
    for code, each in sorted(tree.items()):
        if each.tier is Tier.GRID:
            found[each.parent or ""].append(code)
    return found


def _names(code: str, named: Founding | Renaming) -> dict[str, Any]:
    if not all(is_words(each, _LONGEST_NAME) for each in (named.name_zh, named.name_en)):
        raise UnfitPlan(code, "malformed")
    return {"name_zh": named.name_zh, "name_en": named.name_en}


def _once(codes: Iterable[str]) -> None:
    for code, times in Counter(codes).items():
        if times > 1:
            raise UnfitPlan(code, "named_twice")
