"""Works out which streets, communities and grids a list by name adds or changes. Pure."""

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from chassis.tables.cells import compact
from contracts.registry.events import Tier
from contracts.registry.views.imports import ImportState
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import make_community_key
from services.registry.places.organisation.place import Place
from services.registry.places.reference.adding import Tree
from services.registry.places.reference.communities import Entry
from services.registry.places.reference.progress import Progress, iter_without_progress

_FIRST_GRID = "第一网格"


def build_places(
    entries: Sequence[Entry], tree: Tree, progress: Progress = iter_without_progress
) -> dict[Place, int]:
    """Return the places that a list adds or changes, each with its row.

    A change gives a place its official number, or moves a community to another street. If the list has no
    grids, each community without a grid gets one, for its buildings and its worker. Raises:
    ReferenceDataError.
    """
    district = tree.require_district("the file")
    own = _keep_own_district(entries, district)
    builder = _Builder(tree, district, own)
    for entry in progress(ImportState.CHECKING, own):
        builder.add(entry)
    builder.imply_street_numbers()
    return dict(builder.found.values())


def _keep_own_district(entries: Sequence[Entry], district: Place) -> Sequence[Entry]:
    """Return this district's rows of a list that covers several. Raises: ReferenceDataError."""
    names = list(dict.fromkeys(compact(each.district) for each in entries if each.district))
    if len(names) <= 1:
        return entries
    name = compact(district.name_zh)
    own = {each for each in names if name.endswith(each) or each.endswith(name)}
    if len(own) != 1:
        raise ReferenceDataError("the file", "other_districts", names="、".join(names[:5]), district=name)
    return [each for each in entries if compact(each.district or "") in own]


class _Builder:
    """Collects the new and changed places of a list in `found`, by code and with their rows."""

    def __init__(self, tree: Tree, district: Place, entries: Sequence[Entry]) -> None:
        self._tree, self._district = tree, district
        self.found: dict[str, tuple[Place, int]] = {}
        # The official number that the list gives each place, by the place's code.
        self._numbers: dict[str, str] = {}
        # For each street, the official numbers that its villages' numbers imply for it.
        self._implied = defaultdict[str, set[str | None]](set)
        # The parent for each text in the column of streets; an empty cell means the district.
        self._parents: dict[str | None, Place] = {None: district, "": district}
        # For each community's name, the streets under which the list has it.
        self._listed = defaultdict[str, set[str]](set)
        for each in entries:
            if each.street not in self._parents:
                self._parents[each.street] = self._get(Tier.STREET, district, each.street or "", each.row)
            if each.community is not None:
                self._listed[make_community_key(each.community)].add(self._parents[each.street].code)
        self._streets = {each.code for each in self._parents.values() if each is not district}

    def add(self, entry: Entry) -> None:
        """Find or add the places of a row. Raises: ReferenceDataError."""
        row, parent = entry.row, self._parents[entry.street]
        if parent.tier is Tier.STREET:
            self._give_number(parent, entry.street_number, row)
            self._implied[parent.code].add(entry.implied_street_number)
        if entry.community is None:
            return
        community = self._get_community(entry, entry.community, parent)
        self._give_number(community, entry.community_number, row)
        for each in entry.grids:
            self._give_number(self._get(Tier.GRID, community, each, row), entry.grid_number, row)
        if entry.needs_grid and not self._tree.has_grids(community):
            self._get(Tier.GRID, community, _FIRST_GRID, row)

    def imply_street_numbers(self) -> None:
        """Give each street without an official number the one that its villages' numbers begin with.

        The villages must agree on it, and it must not be taken.
        """
        taken = {*self._numbers.values(), *(each.number for each in self._tree.streets.values())}
        for code, numbers in self._implied.items():
            # A street that the list has not changed so far has no row of its own, and gets row 0.
            street, row = self.found.get(code, (self._tree.streets[code], 0))
            numbers.discard(None)
            if street.number is None and len(numbers) == 1 and taken.isdisjoint(numbers):
                taken |= numbers
                self._give_number(street, numbers.pop(), row)

    def _get(self, tier: Tier, parent: Place, typed: str, row: int) -> Place:
        """Return the place of this name in `parent`, adding it if there is none."""
        known = self._tree.find_by_name(tier, parent, typed)
        if len(known) > 1:
            raise ReferenceDataError(f"row {row}", "several_named", name=typed)
        if known:
            return known[0]
        new = self._tree.add(tier, parent, typed)
        self.found[new.code] = new, row
        return new

    def _get_community(self, entry: Entry, name: str, parent: Place) -> Place:
        """Return a row's community: the one in its street, one that has moved there, or a new one."""
        tree, row = self._tree, entry.row
        namesakes = tree.list_namesakes(name)
        if entry.street is None and namesakes:
            # The list names no street, so the row means the existing community, wherever that lies.
            numbered = [each for each in namesakes if each.number and each.number == entry.community_number]
            above = {each.parent: tree.get_parent(each) for each in numbered or namesakes}
            if len(above) > 1:
                streets = "、".join(each.name_zh for each in above.values())
                raise ReferenceDataError(f"row {row}", "street_needed", name=name, streets=streets)
            (parent,) = above.values()
        elif not tree.find_by_name(Tier.COMMUNITY, parent, name):
            moved = self._find_moved(entry, name, namesakes)
            if moved is not None:
                self.found[moved.code] = tree.move(moved, parent), row
        return self._get(Tier.COMMUNITY, parent, name, row)

    def _find_moved(self, entry: Entry, name: str, others: list[Place]) -> Place | None:
        """Return the existing community that a row moves to another street; None if the row adds a new one.

        `others` are the communities with the row's name. One of them is the row's community if it has the
        row's official number, or has no street yet. One in a street that the list does not mention is a
        different community.

        Raises: ReferenceDataError if the list does not show which is the case.
        """
        listed = self._listed[make_community_key(name)]
        unlisted = [each for each in others if each.parent not in listed]
        for each in unlisted:
            if each.number is not None and each.number == entry.community_number:
                return each
        for each in unlisted:
            has_no_street = each.parent == self._district.code
            is_only_match = len(listed) == len(unlisted) == 1
            numbers_differ = bool(each.number and entry.community_number)  # equal ones have matched above
            if has_no_street and is_only_match and not numbers_differ:
                return each
            if has_no_street or each.parent in self._streets or not entry.street:
                street = entry.street or self._district.name_zh
                other = self._tree.get_parent(each).name_zh
                raise ReferenceDataError(
                    f"row {entry.row}", "moved_or_namesake", name=name, street=street, other=other
                )
        return None

    def _give_number(self, place: Place, number: str | None, row: int) -> None:
        """Give a place its number. Raises: ReferenceDataError if the list has given it another."""
        if number is None:
            return
        if (other := self._numbers.setdefault(place.code, number)) != number:
            raise ReferenceDataError(
                f"row {row}", "two_numbers", name=place.name_zh, number=number, other=other
            )
        latest, first_row = self.found.get(place.code, (place, row))
        if latest.number != number:
            self.found[place.code] = replace(latest, number=number), first_row
