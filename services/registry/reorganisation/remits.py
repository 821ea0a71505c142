"""Keeps property companies and street offices with their buildings through a reorganisation. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from contracts.registry.events import Tier
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place
from services.registry.reorganisation.tree import TreeChange, find_community

_WIDEST_FIRST = (Tier.COMMUNITY, Tier.GRID, Tier.BUILDING)


def redraw_remits(departments: Iterable[Department], tree: TreeChange) -> Iterator[Department]:
    """Yield the local departments with their remits rewritten to cover the same buildings as before.

    Simply using a place's heir would be wrong: the heir may be larger than the place, and a property company
    would then get the reports of another estate. A street that goes on stays in a remit, whatever it gains
    or loses.
    """
    buildings_before, buildings_after = map(_group_buildings, tree.both)
    for each in departments:
        if each.remit is None or each.removed:
            continue
        streets = {code for code in each.remit.places if _is_street(code, tree)}
        named = set(each.remit.places) - streets
        named |= {code for code, place in tree.before.items() if place.parent in streets - tree.after.keys()}
        own = {building for code in named for building in buildings_before[code]}
        places = {code for code in named | streets if code in tree.after and buildings_after[code] <= own}
        for code in named:
            for building in buildings_before[code]:
                # No wider than before, since the narrowest remit wins.
                path = _get_path(building, tree.after)[_WIDEST_FIRST.index(tree.before[code].tier) :]
                places.add(next(place for place in path if buildings_after[place] <= own))
        if places != set(each.remit.places):
            yield replace(each, remit=replace(each.remit, places=tuple(sorted(places))))


def _is_street(code: str, tree: TreeChange) -> bool:
    return any(code in places and places[code].tier is Tier.STREET for places in tree.both)


def _group_buildings(places: Mapping[str, Place]) -> defaultdict[str, set[str]]:
    found = defaultdict[str, set[str]](set)
    for building in (each.code for each in places.values() if each.tier is Tier.BUILDING):
        for code in _get_path(building, places):
            found[code].add(building)
    return found


def _get_path(building: str, places: Mapping[str, Place]) -> tuple[str, ...]:
    return find_community(places, building), places[building].parent or "", building
