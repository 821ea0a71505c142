"""Tells which places a file adds, and which of their names may be misspelt. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from chassis.tables.addresses import make_estate_key
from chassis.yielding import iter_yielding
from contracts.registry.events import Tier
from contracts.registry.views.people import GrownBuilding, NewPlaces
from services.registry.residents.imports.addresses.directory import Directory

MOST_LISTED = 500
_MOST_FLATS = 30
# Neighbouring estates differ in these on purpose: 东区 and 西区, 1期 and 2期.
_TELLING = frozenset("0123456789ABCDEFGH东西南北中前后上下新老")
_SHORTEST = 2
# Wildcards for any character, and for one that is not telling.
_ANY, _PLAIN = "*", "?"


def preview(directory: Directory) -> NewPlaces | None:
    """Return the places that were added to a directory, or None if there are none."""
    if not directory.added:
        return None
    tiers = Counter(each.tier for each in directory.added)
    homes = Counter(
        directory.above(each, Tier.BUILDING)
        for each in iter_yielding(directory.added)
        if each.tier == Tier.HOUSEHOLD
    )
    new = {each.code for each in directory.added if each.tier == Tier.BUILDING}
    similar = _similar_estates(directory, new, Counter({each.code: n for each, n in homes.items()}))
    flats = defaultdict[str, list[str]](list)
    for site in iter_yielding(directory.added):
        building = directory.above(site, Tier.BUILDING)
        if site.tier == Tier.HOUSEHOLD and building.code not in new:
            flats[building.code].append(site.name_zh.removeprefix(building.name_zh))
    # What deserves a second look comes first.
    listed = sorted(homes, key=lambda each: (each.code not in similar, each.code in new, each.code))
    return NewPlaces(
        buildings=tiers[Tier.BUILDING],
        doorways=tiers[Tier.DOORWAY],
        homes=tiers[Tier.HOUSEHOLD],
        items=tuple(
            GrownBuilding(
                community=directory.above(each, Tier.COMMUNITY).name_zh,
                grid=directory.above(each, Tier.GRID).name_zh,
                name=each.name_zh,
                is_new=each.code in new,
                homes=homes[each],
                resembles=similar.get(each.code),
                estate=directory.estates.get(each.code, ""),
                flats=tuple(flats[each.code][:_MOST_FLATS]),
            )
            for each in listed[:MOST_LISTED]
        ),
    )


def _similar_estates(directory: Directory, new: set[str], homes: Counter[str]) -> dict[str, str]:
    """Return, by new building, a similar estate of its community that is on record or is larger."""
    estates = {
        code: (directory.community_of(directory.sites[code]), make_estate_key(name))
        for code, name in iter_yielding(directory.estates.items())
        if name and not name.endswith("平房")
    }
    names = {estate: directory.estates[code] for code, estate in estates.items()}
    on_record = {estate for code, estate in estates.items() if code not in new}
    sizes = Counter[tuple[str, str]]()
    for code, estate in estates.items():
        sizes[estate] += 1 + homes[code]
    ranked = sorted(sizes, key=lambda each: (each not in on_record, -sizes[each]))
    first = defaultdict[str, dict[str, str]](dict)
    similar: dict[tuple[str, str], str] = {}
    for estate in iter_yielding(ranked):
        community, key = estate
        seen = first[community]
        forms = (key, *_shortened(key), *_ends(key), *_masked(key, telling_as=_PLAIN))
        other = next((seen[each] for each in forms if each in seen), None)
        if other is not None and estate not in on_record:
            similar[estate] = other
        for each in (key, *_shortened(key), *_masked(key, telling_as=_ANY)):
            seen.setdefault(each, names[estate])
    return {code: similar[estate] for code, estate in estates.items() if estate in similar}


def _shortened(key: str) -> Iterator[str]:
    """Yield a name without each of its characters: names that differ in one have such a form in common."""
    if len(key) > _SHORTEST + 1:
        yield from (key[:at] + key[at + 1 :] for at, char in enumerate(key) if char not in _TELLING)


def _masked(key: str, *, telling_as: str) -> Iterator[str]:
    """Yield a name with a wildcard for each character in turn, so that 静湖 finds 镜湖 and 欣华 finds 新华.

    A telling character is stored under one wildcard and looked up under the other: 东苑 does not find 西苑.
    """
    if len(key) >= _SHORTEST:
        for at, char in enumerate(key):
            wildcards = (telling_as,) if char in _TELLING else (_ANY, _PLAIN)
            yield from (key[:at] + each + key[at + 1 :] for each in wildcards)


def _ends(key: str) -> Iterator[str]:
    """Yield the beginnings and ends of a name: 幸福花园 may be 幸福, and 某市幸福 too."""
    for at in range(_SHORTEST, len(key)):
        yield key[-at:]
        if key[at] not in _TELLING:
            yield key[:at]
