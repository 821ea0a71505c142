"""Decides which home each row of a file means. An ambiguous address is a fault. Pure."""

import re
from collections.abc import Iterable, Mapping
from functools import cache, partial
from typing import NamedTuple

from chassis.tables.addresses import (
    MAX_ADDRESS_CHARS,
    Address,
    join_address,
    make_estate_key,
    parse_address,
)
from chassis.tables.errors import Unreadable
from chassis.yielding import iter_yielding
from services.registry.residents.imports.addresses.areas import Areas
from services.registry.residents.imports.addresses.directory import Directory, Site
from services.registry.residents.imports.columns import Faults
from services.wording import is_printable_line

COMMUNITY, GRID, HOME = "community", "grid", "home"
_NAMES_ITS_FLOOR = re.compile("[-－层楼]|[0-9]{3}")


class Written(NamedTuple):
    """The address cells of a row. A field is empty if the row has no such cell."""

    community: str = ""
    grid: str = ""
    estate: str = ""
    building: str = ""
    doorway: str = ""
    floor: str = ""
    flat: str = ""
    home: str = ""
    street: str = ""


class _Wanted(NamedTuple):
    """The parsed address of a row, with its community and grid."""

    address: Address
    community: str | None
    grid: str | None

    @property
    def estate(self) -> tuple[str | None, str]:
        return self.community, make_estate_key(self.address.estate)


class _Unplaced(Unreadable):
    """A fault of the community or the grid, rather than of the address."""

    def __init__(self, column: str, code: str) -> None:
        super().__init__(code)
        self.column = column


def resolve_homes(
    rows: Mapping[int, Written],
    directory: Directory,
    faults: Faults,
    *,
    community: str | None,
    estates: Mapping[str, str] | None = None,
) -> dict[int, str]:
    """Return the code of each row's home, adding missing places to the directory; faults are recorded.

    `community` is the only one that the rows may name, or None for the whole district.
    `estates` gives the right name for each misspelt one.
    """
    wanted: dict[Written, _Wanted] = {}
    refused: dict[Written, Unreadable] = {}
    # Thousands of homes share a few communities and grids.
    find_area = cache(partial(_find_area, directory.areas, community))
    for written in iter_yielding(dict.fromkeys(rows.values())):
        try:
            named, address = _parse_address(written, directory.areas)
            if estates and (meant := estates.get(address.estate)):
                address = address._replace(estate=_join_cells(meant))
            area = Written(written.community, written.grid, street=written.street)
            wanted[written] = _Wanted(address, *find_area(tuple(named), area))
        except Unreadable as error:
            refused[written] = error
    finder = _Finder(directory, wanted.values())
    homes = dict[Written, str]()
    # Rows that say more come first, so that the order of the rows makes no difference.
    for written in iter_yielding(sorted(wanted, key=lambda each: _rank_by_missing_parts(wanted[each]))):
        try:
            homes[written] = finder.find_home(wanted[written]).code
        except Unreadable as error:
            refused[written] = error
    for row, written in iter_yielding(rows.items()):
        if (fault := refused.get(written)) is not None:
            faults.add(row, fault.column if isinstance(fault, _Unplaced) else HOME, fault.code)
    return {row: homes[written] for row, written in iter_yielding(rows.items()) if written in homes}


def _rank_by_missing_parts(wanted: _Wanted) -> tuple[bool, ...]:
    return not wanted.address.estate, wanted.grid is None, not wanted.address.doorway


def _find_area(
    areas: Areas, own: str | None, named: tuple[str, ...], written: Written
) -> tuple[str | None, str | None]:
    """Return the codes of a row's community and grid; each is None if the row does not settle it.

    `own` is the only community that the import may fill, if it is limited to one. `named` are the communities
    found in the row's address; a cell for the community overrides them. Raises: _Unplaced.
    """
    street = written.street[:MAX_ADDRESS_CHARS]
    if written.community:
        found = areas.names.find_communities(written.community[:MAX_ADDRESS_CHARS])
        named = tuple(each.code for each in areas.names.keep_in_street(found, street))
        if not named:
            raise _Unplaced(COMMUNITY, "no_such_community")
    if own is not None and named and own not in named:
        raise _Unplaced(COMMUNITY, "another_community")
    if own is None and len(named) > 1:
        raise _Unplaced(COMMUNITY, "street_needed")
    community = own or _get_if_single(named) or _get_if_single(tuple(areas.communities))
    if not written.grid:
        return community, None
    grids = areas.names.find_grids(written.grid[:MAX_ADDRESS_CHARS], community=community)
    grids = areas.names.keep_in_street(grids, street)
    if len(grids) != 1:
        is_ambiguous = community is None and bool(grids)
        raise _Unplaced(COMMUNITY, "community_needed") if is_ambiguous else _Unplaced(GRID, "no_such_grid")
    return grids[0].parent, grids[0].code


def _get_if_single(codes: tuple[str, ...]) -> str | None:
    return codes[0] if len(codes) == 1 else None


def _parse_address(written: Written, areas: Areas) -> tuple[list[str], Address]:
    """Parse an address from separate columns, or else from one cell that other columns may complete."""
    estate, building, doorway, floor, flat, home = written[2:-1]
    if floor and flat and not _NAMES_ITS_FLOOR.search(flat):
        flat = f"{floor.rstrip('层楼Ff')}层{flat}".replace("-", "负")
    if not home or (flat and estate):
        cells = (estate, building, doorway, flat)
    elif flat and not _is_full_address(home):
        cells = (home, building, doorway, flat)
    elif building and not _is_full_address(home):
        cells = (estate, building, doorway, home)
    else:
        cells = (home, "", "", "")
    named, text = areas.split(_join_cells(*cells))
    if not text:
        raise Unreadable("required")
    address = parse_address(text)
    if home and estate and address.estate in {"", "平房"}:
        address = address._replace(estate=areas.split(_join_cells(estate))[1] + address.estate)
    return named, address


def _join_cells(*cells: str) -> str:
    """Join cells into a text that can name a place. Raises: Unreadable."""
    text = join_address(*cells)
    if text and not is_printable_line(text, MAX_ADDRESS_CHARS):
        raise Unreadable("length")
    return text


def _is_full_address(home: str) -> bool:
    """Return whether a cell names a building by its number, and a flat in it."""
    try:
        return bool(parse_address(join_address(home)).number)
    except Unreadable:
        return False


class _Finder:
    """Finds or adds homes, taking all rows of the file into account."""

    def __init__(self, directory: Directory, wanted: Iterable[_Wanted]) -> None:
        self._directory = directory
        self._numbered_estates = {each.estate for each in iter_yielding(wanted) if each.address.number}

    def find_home(self, wanted: _Wanted) -> Site:
        """Return the home at an address, adding it if it is new.

        The address must name a doorway if, and only if, the homes on record in that building have one.
        """
        building = self._find_building(wanted)
        address = wanted.address
        doorways = self._directory.get_parts(building)
        is_without = any(address.flat in self._directory.get_parts(each) for each in doorways.get("", ()))
        if address.number and not address.doorway and not is_without and doorways.keys() - {""}:
            raise Unreadable("doorway_missing")
        if address.number and address.doorway and is_without and address.doorway not in doorways:
            raise Unreadable("doorway_unknown")
        return self._directory.find_or_add_home(building, address)

    def _find_building(self, wanted: _Wanted) -> Site:
        """Return the one building that matches an address, adding it if it is new."""
        address, community, grid = wanted
        named = self._directory.find_buildings(address, community)
        found = _filter_by_grid(named, grid)
        if not found and not address.estate:
            found = _filter_by_grid(self._directory.find_by_number(address.number, community), grid)
        if len(found) == 1:
            return found[0]
        if community is None:
            raise _Unplaced(COMMUNITY, "community_needed")
        if found:
            raise Unreadable("several_buildings")
        # Bungalows and streets reach over several grids, and every grid may have a building 1.
        if named and address.estate and address.number:
            raise _Unplaced(GRID, "building_elsewhere")
        if not address.number and (address.estate.endswith("小区") or self._is_estate(wanted)):
            raise Unreadable("building_missing")
        return self._directory.add_building(
            address, self._directory.sites[grid or self._require_single_grid(community)]
        )

    def _is_estate(self, wanted: _Wanted) -> bool:
        """Return whether an address names an estate with numbered buildings, rather than a street."""
        return wanted.estate in self._numbered_estates and wanted.address.estate[-1] not in "路街巷道弄村同"

    def _require_single_grid(self, community: str) -> str:
        grids = self._directory.areas.grids[community]
        if len(grids) != 1:
            raise _Unplaced(GRID, "grid_needed" if grids else "no_grids")
        return grids[0]


def _filter_by_grid(buildings: list[Site], grid: str | None) -> list[Site]:
    return buildings if grid is None else [each for each in buildings if each.parent == grid]
