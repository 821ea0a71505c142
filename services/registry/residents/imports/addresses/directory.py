"""The buildings, doorways and homes on record by address, and those that a file adds. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date
from itertools import count
from typing import NamedTuple

from chassis.tables import addresses
from chassis.tables.addresses import Address, make_estate_key, normalise_address
from chassis.tables.errors import Unreadable
from contracts.registry.events import Tier
from services.registry.places.organisation.place import MAX_CODE_LENGTH
from services.registry.residents.imports.addresses.areas import Areas

# The code of a building leaves room for those of its doorways and homes.
_MAX_GRID_CODE_LENGTH = 16
_SHORT_NUMBER = re.compile("[0-9]{1,4}")
_BEFORE_THE_FLAT = re.compile(".*(单元|号楼|[栋幢座排]|平房)-?")


class Site(NamedTuple):
    """The fields of a place that address matching needs. `closes` is true if its end is scheduled."""

    code: str
    tier: str
    parent: str
    name_zh: str
    name_en: str
    valid_from: date
    closes: bool = False


class Directory:
    """Finds places by address; `added` are the new ones, each after the place that it lies in.

    `sites` are the places of today, and `taken` all codes that were ever given.
    """

    def __init__(self, areas: Areas, sites: Sequence[Site], taken: Iterable[str], *, today: date) -> None:
        self.areas = areas
        self.added: list[Site] = []
        self.sites = {each.code: each for each in sites}
        self._taken = {code.lower() for code in taken}
        # Nobody knows how old a home is. Moves and deaths of the recent past must fit into its time.
        self._first_day = date(today.year - 1, 1, 1)
        self._counters = defaultdict[str, "count[int]"](lambda: count(1))
        self._below = defaultdict[str, list[Site]](list)
        self._parts: dict[str, dict[str, list[Site]]] = {}
        self._by_name = defaultdict[tuple[str, str], list[Site]](list)
        self._by_number = defaultdict[tuple[str, str], list[Site]](list)
        self.estates: dict[str, str] = {}
        for each in sites:
            self._below[each.parent].append(each)
            if each.tier == Tier.BUILDING and each.parent in self.sites:
                self._index(each, *self._read(each.name_zh))

    def _read(self, name: str) -> tuple[str, str]:
        return addresses.parse_building(self.areas.split(normalise_address(name))[1])

    def _index(self, building: Site, estate: str, number: str) -> None:
        community = self.find_community(building)
        self.estates[building.code] = estate
        for within in (community, ""):
            self._by_name[within, f"{make_estate_key(estate)} {number}"].append(building)
            self._by_number[within, number].append(building)

    def find_ancestor(self, site: Site, tier: Tier) -> Site:
        """Return the place of this tier that contains a place, which may be the place itself."""
        while site.tier != tier:
            site = self.sites[site.parent]
        return site

    def find_community(self, site: Site) -> str:
        """Return the code of the community that a place lies in."""
        return self.find_ancestor(site, Tier.COMMUNITY).code

    def find_buildings(self, address: Address, community: str | None) -> list[Site]:
        """Return the buildings with the estate and number of an address, in a community or in all."""
        return self._by_name.get((community or "", f"{make_estate_key(address.estate)} {address.number}"), [])

    def find_by_number(self, number: str, community: str | None) -> list[Site]:
        """Return the buildings of any estate that have a number."""
        return self._by_number.get((community or "", number), [])

    def add_building(self, address: Address, grid: Site) -> Site:
        """Add a building to a grid. Raises: Unreadable."""
        estate = address.estate
        if estate in {"", "平房"}:
            estate = self.areas.communities[grid.parent] + estate
        names = (estate, estate)
        if address.number:
            gap = " " if estate[-1].isascii() else ""
            names = (f"{estate}{gap}{address.number}{address.kind}", f"{estate}, building {address.number}")
        if self._read(names[0]) != (address.estate, address.number):
            # The next file would not find it again.
            raise Unreadable("not_an_address")
        start = f"{grid.code}-b" if len(grid.code) <= _MAX_GRID_CODE_LENGTH else "b"
        building = self._add(Tier.BUILDING, grid, self._find_free_code(start, digits=3), *names)
        self._index(building, address.estate, address.number)
        return building

    def get_parts(self, whole: Site) -> dict[str, list[Site]]:
        """Return the doorways of a building, or the homes of a doorway, by their numbers."""
        if whole.code not in self._parts:
            self._parts[whole.code] = parts = dict[str, list[Site]]()
            for each in self._below.get(whole.code, ()):
                parts.setdefault(parse_part_number(each, whole), []).append(each)
        return self._parts[whole.code]

    def find_or_add_home(self, building: Site, address: Address) -> Site:
        """Return the home at an address in a building, which is added if need be. Raises: Unreadable."""
        way, flat = address.doorway, address.flat
        names = (f"{way}{'排' if address.is_bungalow else '单元'}", f", doorway {way}") if way else ("", "")
        doorway = self._find_or_add_part(Tier.DOORWAY, building, way, *names)
        is_house = not address.number and flat[-1].isdigit()
        name = re.sub("(?<=[0-9])附", "号附", flat) + "号" if is_house else flat
        return self._find_or_add_part(Tier.HOUSEHOLD, doorway, flat, name, f", {flat}")

    def _find_or_add_part(self, tier: Tier, whole: Site, number: str, zh: str, en: str) -> Site:
        """Return the doorway or home with this number in a place, adding it if it is new."""
        parts = self.get_parts(whole)
        if number not in parts:
            start = f"{whole.code}-{tier.value[0]}"
            code = start + number
            if not _SHORT_NUMBER.fullmatch(number) or not self._is_free(code):
                code = self._find_free_code(f"{start}x", digits=2)
            if len(code) > MAX_CODE_LENGTH:
                code = self._find_free_code(tier.value[0], digits=6)
            parts[number] = [self._add(tier, whole, code, whole.name_zh + zh, whole.name_en + en)]
        if len(parts[number]) > 1:
            raise Unreadable("several_homes")
        return parts[number][0]

    def _add(self, tier: Tier, whole: Site, code: str, zh: str, en: str) -> Site:
        if whole.closes:
            raise Unreadable("place_closes")
        # Only a building may be older than what it lies in.
        since = self._first_day if tier is Tier.BUILDING else max(self._first_day, whole.valid_from)
        self.sites[code] = site = Site(code, tier, whole.code, zh, en, since)
        self._taken.add(code.lower())
        self.added.append(site)
        return site

    def _is_free(self, code: str) -> bool:
        return code.lower() not in self._taken

    def _find_free_code(self, start: str, *, digits: int) -> str:
        return next(filter(self._is_free, (f"{start}{each:0{digits}d}" for each in self._counters[start])))


def parse_part_number(part: Site, whole: Site) -> str:
    """Extract the number from the name of a doorway or home, which may begin with its parent's name."""
    name = normalise_address(part.name_zh)
    own = name.removeprefix(normalise_address(whole.name_zh)).strip("-")
    if part.tier == Tier.DOORWAY:
        return addresses.parse_doorway(own)
    return addresses.parse_flat(own) or addresses.parse_flat(_BEFORE_THE_FLAT.sub("", name)) or name
