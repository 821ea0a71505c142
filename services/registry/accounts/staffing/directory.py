"""Finds communities, grids and departments by the names that people write. Pure."""

import re
from collections.abc import Iterable, Sequence
from copy import copy
from difflib import get_close_matches

from chassis.tables.cells import compact
from contracts.registry.events import Tier
from services.registry.accounts.staffing.faults import RowError
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.department_names import find_department
from services.registry.places.organisation.names import PlaceNames, parse_community_unit
from services.registry.places.organisation.place import Place

_OF_THE_SERVICE_CENTRE = re.compile(r"(党群|便民)?服务(中心|站)$")
_CENTRE = re.compile(r"(指导|指挥|调度|^区)中心$|^(?!.*(社区|街道)).*(网格|综治|治理|城运|城市运行).*中心$")


class Directory:
    """The communities, grids and departments that exist today."""

    def __init__(self, places: Iterable[Place], departments: Iterable[Department]) -> None:
        self._places, self._departments = list(places), list(departments)
        self._names = PlaceNames(self._places)
        self._street = ""

    def narrow(self, street: str) -> Directory:
        """Return a directory that looks for communities and grids in the named street."""
        narrower = copy(self)
        narrower._street = street  # noqa: SLF001 - a copy of itself
        return narrower

    def get_community(self, text: str) -> Place:
        """Return the community of this name. Raises: RowError."""
        found = self._names.find_communities(text) or self._names.find_communities(
            parse_community_unit(text) or _OF_THE_SERVICE_CENTRE.sub("", text)
        )
        known = [each for each in self._places if each.tier is Tier.COMMUNITY]
        return _require_one(
            self._names.keep_in_street(found, self._street), text, known, unknown="unknown_community"
        )

    def get_grid(self, text: str, community: Place | None) -> Place:
        """Return the grid of this name, in a community or in the whole district. Raises: RowError."""
        code = None if community is None else community.code
        known = [each for each in self._places if each.tier is Tier.GRID and code in {None, each.parent}]
        found = self._names.keep_in_street(self._names.find_grids(text, community=code), self._street)
        return _require_one(found, text, known, unknown="unknown_grid")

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
        return find_department(text, self._departments)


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
