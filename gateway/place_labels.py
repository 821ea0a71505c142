"""What lists call the place of a case: 青石镇 › 柳树湾村, 全区 or 地点不明. Pure."""

from collections import Counter
from collections.abc import Iterable

from contracts.registry.events import UNKNOWN_PLACE, Tier
from contracts.registry.views.reference import PlaceView
from contracts.vocabulary import Name

WHOLE_DISTRICT = Name(zh="全区", en="Whole district")
_UNKNOWN = Name(zh="地点不明", en="Place unknown")


def build_label_key(code: str) -> str:
    """Return the key of a place's label, such as `town › village`; its plain name is under its code."""
    return f"{code}/label"


def index_place_labels(places: Iterable[PlaceView]) -> dict[str, Name]:
    """Return the labels that lists show instead of a place's plain name, keyed by `build_label_key`.

    Village names repeat across towns, so a label begins with the parent place, as in `town › village`. A
    village's only grid gets the village's label. The name of the unknown place is included under its code.
    """
    by_code = {each.code: each for each in places}
    grid_counts = Counter(
        each.parent for each in by_code.values() if each.tier == Tier.GRID and not each.valid_to
    )
    labels = {UNKNOWN_PLACE: _UNKNOWN}
    for place in by_code.values():
        community = by_code.get(place.parent or "") if place.tier == Tier.GRID else place
        street = community and by_code.get(community.parent or "")
        if place.tier == Tier.DISTRICT:
            labels[build_label_key(place.code)] = WHOLE_DISTRICT
        elif community and street and street.tier == Tier.STREET:
            is_one_of_several_grids = place is not community and grid_counts[community.code] > 1
            upper, lower = (community, place) if is_one_of_several_grids else (street, community)
            labels[build_label_key(place.code)] = Name(
                zh=f"{upper.name_zh} › {lower.name_zh}", en=f"{upper.name_en} › {lower.name_en}"
            )
    return labels
