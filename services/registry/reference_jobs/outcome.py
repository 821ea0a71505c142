"""Sums up what a file of reference data changes. Pure."""

from collections.abc import Mapping, Sequence

from msgspec import UNSET
from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.registry.views.category_sheets import ListedState
from contracts.registry.views.reference import (
    ChangeTotal,
    CommunityAdditions,
    ReferenceChange,
    ReferenceKind,
    ReferenceOutcome,
)
from services.registry.places.organisation.place import Place
from services.registry.places.reference.loaded import Loaded

_MAX_LISTED = 1000


def summarise_changes(loaded: Loaded, places: Mapping[str, Place]) -> ReferenceOutcome:
    """Group the new grids by community, and list the other changes. `places` includes the new places."""
    grids: dict[str, list[str]] = {}
    new, others, new_streets = set(), [], []
    for change in loaded.changes:
        # The tier of a place never changes, so only a new place has this field.
        tier = next((each.after for each in change.fields if each.field == "tier"), None)
        if tier == Tier.COMMUNITY:
            new.add(change.code)
            grids.setdefault(change.code, [])
        elif tier == Tier.GRID:
            grids.setdefault(places[change.code].parent or "", []).append(change.name_zh)
        elif tier == Tier.STREET:
            new_streets.append(change.name_zh)
        else:
            others.append(change)
    # A list of places adds no other departments.
    offices = [each for each in others if new_streets and each.kind is ReferenceKind.DEPARTMENT]
    others = [each for each in others if each not in offices]
    numbers: dict[str, dict[str, str]] = {}
    for change in loaded.changes:
        if (place := places.get(change.code)) and place.number:
            community = place.parent if place.tier is Tier.GRID else place.code
            numbers.setdefault(community or "", {})[place.name_zh] = place.number
    streets = {code: each.name_zh for code, each in places.items() if each.tier is Tier.STREET}
    communities = tuple(
        CommunityAdditions(
            name_zh=places[code].name_zh,
            street=streets.get(places[code].parent or ""),
            is_new=code in new,
            grids=tuple(names),
            numbers=numbers.get(code, UNSET),
        )
        for code, names in grids.items()
    )
    if loaded.outcome.units:
        others = []
    if preview := loaded.outcome.categories:
        shown = {each.code for each in preview.items if each.state is not ListedState.CHANGED}
        shown |= {each.code for each in preview.closed}
        listed = {each.code for each in preview.items}
        shown |= {each.code for each in others if each.code not in listed and _is_regrouping(each)}
        others = [
            each for each in others if each.kind is not ReferenceKind.CATEGORY or each.code not in shown
        ]
    return replace(
        loaded.outcome,
        changed=len(loaded.changes),
        communities=communities,
        streets=tuple(new_streets),
        offices=tuple(each.name_zh for each in offices),
        others=tuple(others[:_MAX_LISTED]),
        unlisted=len(others[_MAX_LISTED:]),
        totals=_count_by_kind(loaded.changes),
    )


def _is_regrouping(change: ReferenceChange) -> bool:
    """Return whether a change outside a sheet only moves a built-in category or group."""
    before = {each.field: each.before for each in change.fields}
    return before.keys() == {"parent"} or before.get("name_zh", "") is None


def _count_by_kind(changes: Sequence[ReferenceChange]) -> tuple[ChangeTotal, ...]:
    counts: dict[ReferenceKind, dict[str, int]] = {}
    for change in changes:
        fields = {each.field: each for each in change.fields}
        is_added = "name_zh" in fields and fields["name_zh"].before is None
        is_closed = any(name in fields and fields[name].after for name in ("valid_to", "removed"))
        of_kind = counts.setdefault(change.kind, {"added": 0, "changed": 0, "closed": 0})
        if is_added:
            of_kind["added"] += 1
        else:
            of_kind["closed" if is_closed else "changed"] += 1
    return tuple(ChangeTotal(kind=kind, **each) for kind, each in counts.items())
