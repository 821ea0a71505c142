"""The places that a consultation or a small hearing concerns. Pure."""

from collections.abc import Sequence

from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.governance.views.courtyard import ConcernedPlace
from contracts.registry.events import ReorganisationInForce, Tier
from contracts.registry.views.reference import PlacePath


def resolve_places(
    codes: Sequence[str], found: Sequence[PlacePath], community: str
) -> tuple[ConcernedPlace, ...]:
    """Return the places with these codes, which must all be in the community.

    A single household cannot be chosen, because its answer would be public.

    Raises: Invalid.
    """
    known = {
        each.code: ConcernedPlace(code=each.code, name_zh=each.name_zh, name_en=each.name_en, grid=each.grid)
        for each in found
        if community in each.within and each.tier != Tier.HOUSEHOLD
    }
    if not codes or not known.keys() >= set(codes):
        raise Invalid("choose doorways, buildings or grids of your own community", field="places")
    return tuple(known[code] for code in dict.fromkeys(codes))


def list_current_codes(places: Sequence[ConcernedPlace]) -> tuple[str, ...]:
    """Return the current codes of places. A place that was reorganised gets the code of its successor."""
    return tuple(dict.fromkeys(code for each in places for code in each.successors or (each.code,)))


def reorganise_place(place: ConcernedPlace, event: ReorganisationInForce) -> ConcernedPlace:
    """Return a place as it is after a reorganisation.

    A dissolved grid is replaced by its successor. If the place is a community, it still covers its former
    grids, whichever community they move to.
    """
    before = list_current_codes([place])
    grids = {each.grid: each.successor for each in event.grids}
    ended = {each.community for each in event.ended}
    left = [each.successor for each in event.grids if each.community_before in before]
    after = tuple(dict.fromkeys([*(grids.get(code, code) for code in before if code not in ended), *left]))
    successors = place.successors if after == before else after
    return replace(place, grid=grids.get(place.grid or "", place.grid), successors=successors)
