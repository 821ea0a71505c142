"""The places that a consultation or a small hearing concerns. Pure."""

from collections.abc import Sequence

from chassis.refusal import Invalid
from contracts.governance.views.courtyard import ConcernedPlace
from contracts.registry.events import Tier
from contracts.registry.views.reference import PlacePath


def concerned(codes: Sequence[str], found: Sequence[PlacePath], community: str) -> tuple[ConcernedPlace, ...]:
    """Return the named places, if all lie in the community. Raises: Invalid.

    A single household cannot be named, because its answer would be public.
    """
    known = {
        each.code: ConcernedPlace(code=each.code, name_zh=each.name_zh, name_en=each.name_en)
        for each in found
        if community in each.within and each.tier != Tier.HOUSEHOLD
    }
    if not codes or not known.keys() >= set(codes):
        raise Invalid("choose doorways, buildings or grids of your own community", field="places")
    return tuple(known[code] for code in dict.fromkeys(codes))
