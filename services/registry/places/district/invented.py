"""Which of the places that earlier releases gave every cell a district can do without. Pure."""

from collections.abc import Collection, Iterable, Mapping

from contracts.registry.events import Tier
from services.registry.places.organisation.place import Place

# Finds the code of a bundled place, or a longer code that begins with one, in any text.
BUNDLED_CODE = r"\mc[0-9]{2}(?:-[a-z0-9]+)*\M"


def invented(bundled: Collection[Place], district: str) -> set[str]:
    """Return the codes of the bundled places that are not the district's; a few exist in their own."""
    is_their_own = any(each.code == district for each in bundled)
    return {
        each.code
        for each in bundled
        if each.tier is not Tier.DISTRICT and (each.fictional or not is_their_own)
    }


def unused(places: Mapping[str, Place], foreign: Collection[str], mentioned: Iterable[str]) -> list[Place]:
    """Return the foreign places that nothing mentions, and in which no place lies that stays."""
    staying: set[str] = set()
    waiting = [code for code in places if code not in foreign]
    for text in mentioned:
        parts = text.split("-")
        waiting += ["-".join(parts[: length + 1]) for length in range(len(parts))]
    while waiting:
        place = places.get(waiting.pop())
        if place is not None and place.code not in staying:
            staying.add(place.code)
            waiting += [code for code in (place.parent, place.successor) if code]
    return [each for code, each in places.items() if code not in staying]
