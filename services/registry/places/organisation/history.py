"""The tree of places on any past day, and the community and grid responsible for a place. Pure."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from datetime import date

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.views.organisation import Period
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.version import Version


class History:
    """Looks up places as of a day. The `present` callback loads places that have no versions."""

    def __init__(self, versions: Iterable[Version], present: Callable[[str], Place | None]) -> None:
        self._present = present
        self._versions = defaultdict[str, list[tuple[date, Place]]](list)
        for each in sorted(versions, key=lambda each: each.since):
            if each.number is not None and isinstance(each.definition, Place):
                self._versions[each.code].append((each.since, each.definition))

    @property
    def changed(self) -> set[str]:
        """The codes of the places that have versions."""
        return set(self._versions)

    def find_place(self, code: str, day: date) -> Place | None:
        """Return a place as it was on a day, even after it ended; None before it was created."""
        if code not in self._versions:
            found = self._present(code)
        else:
            found = next((each for since, each in reversed(self._versions[code]) if since <= day), None)
        return found if found is not None and found.valid_from <= day else None

    def find_responsible(self, code: str, day: date) -> Period | None:
        """Return the community and grid that were responsible for a place on a day.

        If the place had ended by then, the place that succeeded it is looked up instead.
        """
        above: dict[Tier, Place] = {}
        place = self.find_place(code, day)
        while place is not None and Tier.COMMUNITY not in above:
            if place.exists_on(day):
                above[place.tier] = place
            following = place.parent if place.exists_on(day) else place.successor or place.parent
            place = self.find_place(following, day) if following else None
        community, grid = above.get(Tier.COMMUNITY), above.get(Tier.GRID)
        if community is None:
            return None
        return Period(
            since=day,
            until=None,
            community=community.code,
            community_name=community.name,
            grid=grid.code if grid else None,
            grid_name=grid.name if grid else None,
        )

    def list_periods(self, code: str) -> list[Period]:
        """Return the periods of responsibility for a place, from its first day."""
        found: list[Period] = []
        for day in self._list_change_dates(code):
            now = self.find_responsible(code, day)
            last = found[-1] if found and found[-1].until is None else None
            if last is not None and now is not None and replace(now, since=last.since) == last:
                continue
            if last is not None:
                found[-1] = replace(last, until=day)
            if now is not None:
                found.append(now)
        return found

    def _list_change_dates(self, code: str) -> list[date]:
        """Return the dates on which responsibility for a place may have changed."""
        dated = [each for versions in self._versions.values() for each in versions]
        places = [each for _, each in dated]
        above: str | None = code
        while above is not None and (place := self._present(above)) is not None:
            places.append(place)
            above = place.parent
        ends = (day for each in places for day in (each.valid_from, each.valid_to) if day is not None)
        return sorted({*(since for since, _ in dated), *ends})
