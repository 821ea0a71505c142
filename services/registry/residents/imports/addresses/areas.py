"""The communities and grids that addresses name. Pure."""

import re
from collections import defaultdict
from collections.abc import Sequence

from chassis.tables.addresses import normalise_address
from contracts.registry.events import Tier
from services.registry.places.organisation.names import PlaceNames, make_short_community_key
from services.registry.places.organisation.place import Place

_STREET = re.compile("^-?.{2,8}?街道(办事处)?")


class Areas:
    """The district with its communities and grids of today."""

    def __init__(self, places: Sequence[Place]) -> None:
        self.names = PlaceNames(places)
        self.communities = {
            each.code: normalise_address(make_short_community_key(each.name_zh)) + "社区"
            for each in places
            if each.tier is Tier.COMMUNITY
        }
        self.grids = defaultdict[str | None, list[str]](list)
        for each in places:
            if each.tier is Tier.GRID:
                self.grids[each.parent].append(each.code)
        names = "|".join(
            re.escape(normalise_address(each.name_zh)) for each in places if each.tier is Tier.DISTRICT
        )
        self._district = re.compile(f"^(.*[省市州盟]-?)?({names})(?!小区)")

    def split(self, address: str) -> tuple[list[str], str]:
        """Split a normalised address into the communities that its beginning names, and the rest."""
        local = self._district.sub("", address)
        address = _STREET.sub("", local).lstrip("-")
        name, word, rest = address.partition("社区")
        found = [code for code, each in self.communities.items() if each == name + word] if word else []
        # The street before the name tells namesakes apart.
        if word and len(found) != 1:
            found = [each.code for each in self.names.find_communities(local.removesuffix(rest))] or found
        return found, rest.lstrip("-") if found else address
