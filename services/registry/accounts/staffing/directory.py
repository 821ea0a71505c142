"""Finds streets, communities, grids and departments by the names that people write. Pure."""

import re
from collections.abc import Iterable, Sequence
from copy import copy
from difflib import get_close_matches

from chassis.tables.cells import compact
from contracts.registry.events import Tier
from services.registry.accounts.staffing.faults import RowError
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.department_names import find_department
from services.registry.places.organisation.names import PlaceNames, find_streets, parse_community_unit
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.street_offices import list_offices, list_own_streets

_OF_THE_SERVICE_CENTRE = re.compile(r"(党群|便民)?服务(中心|站)$")
_CENTRE = re.compile(r"(指导|指挥|调度|^区)中心$|^(?!.*(社区|街道)).*(网格|综治|治理|城运|城市运行).*中心$")
_ABOVE_STREETS = re.compile(r"(?!.*(社区|街道|[镇乡])).{0,6}[区县市]")
_A_STREET = re.compile(r".+?(街道|[镇乡])")
_PART_OF_AN_OFFICE = re.compile(r".*(办公室|办|办事处|政府|机关|科|党委|党工委)|(?!.*卫生).*中心|")


class Directory:
    """The communities, grids and departments that exist today."""

    def __init__(self, places: Iterable[Place], departments: Iterable[Department]) -> None:
        self._places, self._departments = list(places), list(departments)
        self._names = PlaceNames(self._places)
        self._streets = [each for each in self._places if each.tier is Tier.STREET]
        self.street = ""

    def narrow(self, street: str) -> Directory:
        """Return a directory that looks for communities and grids in the named street."""
        narrower = copy(self)
        narrower.street = street
        return narrower

    def split_street(self, text: str) -> tuple[str, str]:
        """Split a text such as `青石镇党政办` into a known street's name, if any, and the rest."""
        plain = compact(text)
        named = (each.name_zh for each in self._streets if each.name_zh in plain)
        street = max(named, key=len, default="")
        return street, plain.partition(street)[2] if street else text

    def is_in_street(self, *, community: str, unit: str) -> bool:
        """Return whether somebody works for a street or in one, rather than for the district.

        `community` and `unit` are the cells of their row in a list of staff; `unit` is their employer.
        """
        street_in_unit, _ = self.split_street(unit)
        if street_in_unit:
            # A department may have a street in its name without being that street's office.
            found = self.find_department(unit)
            return found is None or any(list_offices(each.code, [found]) for each in self._streets)
        if unit and (self.find_department(unit) or (self.is_centre(unit) and _ABOVE_STREETS.match(unit))):
            return False  # a department, or the district's own centre
        parents = {each.parent for each in self._names.find_communities(community or unit)}
        if any(each.code in parents for each in self._streets):
            return True
        # Otherwise the row must name a street: a known one, or something that looks like one.
        return bool(find_streets(self.street, self._streets) or _A_STREET.fullmatch(self.street))

    def is_part_of_office(self, unit: str) -> bool:
        """Return whether a unit is a street's office or a part of one, as 党政办 is and a school is not."""
        _, rest = self.split_street(unit)
        is_community = self._names.find_communities(_OF_THE_SERVICE_CENTRE.sub("", rest))
        return not is_community and _PART_OF_AN_OFFICE.fullmatch(rest) is not None

    def get_office(self, community: str) -> Department:
        """Return the street office for a row of a list of staff. Raises: RowError.

        The street is the one that the row names, or else that of its `community`, or else the district's only
        street.
        """
        if self.street:
            found = find_streets(self.street, self._streets)
        elif community:
            found = [each for each in self._streets if each.code == self.get_community(community).parent]
        else:
            found = self._streets
        if len(found) != 1 and not self.street:
            raise RowError("street_missing")
        if len(found) != 1:
            raise RowError("unknown_street", given=self.street)
        if offices := list_offices(found[0].code, self._departments):
            return offices[0]
        return self.get_department(found[0].name_zh)

    def get_community(self, text: str) -> Place:
        """Return the community of this name. Raises: RowError."""
        found = self._names.find_communities(text) or self._names.find_communities(
            parse_community_unit(text) or _OF_THE_SERVICE_CENTRE.sub("", text)
        )
        known = [each for each in self._places if each.tier is Tier.COMMUNITY]
        return _require_one(
            self._names.keep_in_street(found, self.street), text, known, unknown="unknown_community"
        )

    def get_grid(self, text: str, community: Place | None) -> Place:
        """Return the grid of this name, in a community or in the whole district. Raises: RowError."""
        code = None if community is None else community.code
        known = [each for each in self._places if each.tier is Tier.GRID and code in {None, each.parent}]
        found = self._names.keep_in_street(self._names.find_grids(text, community=code), self.street)
        return _require_one(found, text, known, unknown="unknown_grid")

    def get_only_grid(self, community: Place | None) -> Place:
        """Return the grid of a community that has just one. Raises: RowError."""
        grids = [each for each in self._places if community and each.parent == community.code]
        if len(grids) != 1:
            raise RowError("grid_missing")
        return grids[0]

    def get_department(self, text: str) -> Department:
        """Return the department of this name, also as `区城管局`. Raises: RowError."""
        if found := self.find_department(text):
            return found
        raise RowError("unknown_department", given=text, like=_suggest_name(text, self._departments))

    def is_centre(self, text: str) -> bool:
        """Return whether a name means the district's centre rather than a department."""
        return bool(_CENTRE.search(compact(text))) and not self.find_department(text)

    def make_unknown_unit_error(self, text: str) -> RowError:
        """Build the error for a name that matches neither a department nor a community."""
        communities = [each for each in self._places if each.tier is Tier.COMMUNITY]
        return RowError(
            "unknown_unit", given=text, like=_suggest_name(text, [*self._departments, *communities])
        )

    def find_department(self, text: str) -> Department | None:
        """Return the department of this name, if there is one."""
        streets = list_own_streets(text, self._streets) or ()
        offices = (each for street in streets for each in list_offices(street, self._departments))
        return find_department(text, self._departments) or next(offices, None)


def _require_one(found: Sequence[Place], text: str, known: Sequence[Place], *, unknown: str) -> Place:
    if len(found) == 1:
        return found[0]
    if found:
        raise RowError("several_places", given=text)
    if not known:
        raise RowError("no_places")
    raise RowError(unknown, given=text, like=_suggest_name(text, known))


def _suggest_name(text: str, known: Sequence[Place | Department]) -> str:
    names = [each.name_zh for each in known]
    return f"“{next(iter(get_close_matches(text, names, n=1) or names), '')}”"
