"""Sums up what a file of reference data changes. Pure."""

from collections.abc import Mapping, Sequence

from contracts.registry.events import Tier
from contracts.registry.views.reference import CommunityAdditions, ReferenceChange, ReferenceOutcome
from services.registry.places.organisation.place import Place

_MAX_LISTED = 200


def summarise_changes(changes: Sequence[ReferenceChange], places: Mapping[str, Place]) -> ReferenceOutcome:
    """Group the new grids by community, and list the other changes. `places` includes the new places."""
    grids: dict[str, list[str]] = {}
    new, others = set(), []
    for change in changes:
        # The tier of a place never changes, so only a new place has this field.
        tier = next((each.after for each in change.fields if each.field == "tier"), None)
        if tier == Tier.COMMUNITY:
            new.add(change.code)
            grids.setdefault(change.code, [])
        elif tier == Tier.GRID:
            grids.setdefault(places[change.code].parent or "", []).append(change.name_zh)
        else:
            others.append(change)
    communities = tuple(
        CommunityAdditions(
            name_zh=places[code].name_zh, street=places[code].street, is_new=code in new, grids=tuple(names)
        )
        for code, names in grids.items()
    )
    return ReferenceOutcome(changed=len(changes), communities=communities, others=tuple(others[:_MAX_LISTED]))
