"""Finds the demo places that earlier releases put into every cell, and that can be removed. Pure."""

from collections.abc import Collection, Iterable, Mapping

from contracts.registry.events import Tier
from services.registry.places.organisation.place import Place

# Finds the code of a bundled place, or a longer code that begins with one, in any text.
BUNDLED_CODE = r"\mc[0-9]{2}(?:-[a-z0-9]+)*\M"


def list_invented_codes(bundled: Collection[Place], district: str) -> set[str]:
    """Return the codes of the bundled places that do not really exist in this district.

    A few bundled places are real, but only in the district that the data files describe.
    """
    is_their_own = any(each.code == district for each in bundled)
    return {
        each.code
        for each in bundled
        if each.tier is not Tier.DISTRICT and (each.fictional or not is_their_own)
    }


def find_unused_places(
    places: Mapping[str, Place], foreign: Collection[str], mentioned: Iterable[str]
) -> list[Place]:
    """Return the places in `foreign` that can be deleted.

    A place cannot be deleted if a record mentions it, or if it contains or succeeds a place that is kept.
    """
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
