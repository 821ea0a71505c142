"""Lists the places that a file adds, and finds the names that may be misspelt. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from chassis.tables.addresses import make_estate_key
from chassis.yielding import iter_yielding
from contracts.registry.events import Tier
from contracts.registry.views.people import GrownBuilding, NewPlaces
from services.registry.residents.imports.addresses.directory import Directory

MAX_LISTED = 500
_MAX_FLATS = 30
# These characters distinguish neighbouring estates: 东区 and 西区, 1期 and 2期.
_DISTINGUISHING = frozenset("0123456789ABCDEFGH东西南北中前后上下新老")
_MIN_NAME_LENGTH = 2
# Wildcards for any character, and for one that does not distinguish estates.
_ANY, _PLAIN = "*", "?"


def preview_new_places(directory: Directory) -> NewPlaces | None:
    """Return the places that were added to a directory, or None if there are none."""
    if not directory.added:
        return None
    tiers = Counter(each.tier for each in directory.added)
    homes = Counter(
        directory.find_ancestor(each, Tier.BUILDING)
        for each in iter_yielding(directory.added)
        if each.tier == Tier.HOUSEHOLD
    )
    new = {each.code for each in directory.added if each.tier == Tier.BUILDING}
    similar = _find_similar_estates(directory, new, Counter({each.code: n for each, n in homes.items()}))
    flats = defaultdict[str, list[str]](list)
    for site in iter_yielding(directory.added):
        building = directory.find_ancestor(site, Tier.BUILDING)
        if site.tier == Tier.HOUSEHOLD and building.code not in new:
            flats[building.code].append(site.name_zh.removeprefix(building.name_zh))
    # The places that should be checked come first.
    listed = sorted(homes, key=lambda each: (each.code not in similar, each.code in new, each.code))
    return NewPlaces(
        buildings=tiers[Tier.BUILDING],
        doorways=tiers[Tier.DOORWAY],
        homes=tiers[Tier.HOUSEHOLD],
        items=tuple(
            GrownBuilding(
                community=directory.find_ancestor(each, Tier.COMMUNITY).name_zh,
                grid=directory.find_ancestor(each, Tier.GRID).name_zh,
                name=each.name_zh,
                is_new=each.code in new,
                homes=homes[each],
                resembles=similar.get(each.code),
                estate=directory.estates.get(each.code, ""),
                flats=tuple(flats[each.code][:_MAX_FLATS]),
            )
            for each in listed[:MAX_LISTED]
        ),
    )


def _find_similar_estates(directory: Directory, new: set[str], homes: Counter[str]) -> dict[str, str]:
    """Return, for each new building, an estate with a similar name that it may be a misspelling of.

    That estate is in the same community, and is either on record or larger.
    """
    estates = {
        code: (directory.find_community(directory.sites[code]), make_estate_key(name))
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
        forms = (
            key,
            *_iter_deletions(key),
            *_iter_prefixes_and_suffixes(key),
            *_iter_wildcard_forms(key, for_distinguishing=_PLAIN),
        )
        other = next((seen[each] for each in forms if each in seen), None)
        if other is not None and estate not in on_record:
            similar[estate] = other
        for each in (key, *_iter_deletions(key), *_iter_wildcard_forms(key, for_distinguishing=_ANY)):
            seen.setdefault(each, names[estate])
    return {code: similar[estate] for code, estate in estates.items() if estate in similar}


def _iter_deletions(key: str) -> Iterator[str]:
    """Yield a name with each of its characters deleted in turn.

    Two names that differ in only one character yield a common result, which shows that they are similar.
    """
    if len(key) > _MIN_NAME_LENGTH + 1:
        yield from (key[:at] + key[at + 1 :] for at, char in enumerate(key) if char not in _DISTINGUISHING)


def _iter_wildcard_forms(key: str, *, for_distinguishing: str) -> Iterator[str]:
    """Yield a name with each character replaced by a wildcard in turn, so that 静湖 matches 镜湖.

    Some characters distinguish different estates. Such a character gets one wildcard when a name is
    stored and a different wildcard when a name is looked up, so that 东苑 does not match 西苑.
    """
    if len(key) >= _MIN_NAME_LENGTH:
        for at, char in enumerate(key):
            wildcards = (for_distinguishing,) if char in _DISTINGUISHING else (_ANY, _PLAIN)
            yield from (key[:at] + each + key[at + 1 :] for each in wildcards)


def _iter_prefixes_and_suffixes(key: str) -> Iterator[str]:
    """Yield the prefixes and suffixes of a name, so that 幸福 matches 幸福花园 and 某市幸福."""
    for at in range(_MIN_NAME_LENGTH, len(key)):
        yield key[-at:]
        if key[at] not in _DISTINGUISHING:
            yield key[:at]
