"""Builds the plan that undoes a reorganisation. Pure."""

from contracts.registry.events import Tier
from contracts.registry.views.organisation import (
    Ending,
    Founding,
    Moving,
    PremisesMove,
    Renaming,
    ReorganisationPlan,
    StaffMove,
)
from services.registry.places.organisation.place import Place
from services.registry.reorganisation.outcome import Outcome
from services.registry.reorganisation.tree import TreeChange


def reverse_plan(outcome: Outcome) -> ReorganisationPlan:
    """Return the plan that restores places, staff and premises as they were."""
    tree, departments = outcome.tree, outcome.district.departments
    kept = [(tree.before[code], each) for code, each in tree.after.items() if code in tree.before]
    return ReorganisationPlan(
        founded=tuple(_build_restoring_founding(tree.before[code]) for code in tree.heirs),
        moved=tuple(
            Moving(place=old.code, to=old.parent or "") for old, new in kept if old.parent != new.parent
        ),
        renamed=tuple(
            Renaming(place=old.code, name_zh=old.name_zh, name_en=old.name_en)
            for old, new in kept
            if old.name != new.name
        ),
        ended=tuple(Ending(place=each.code, heir=_choose_heir(each, tree)) for each in tree.list_founded()),
        staff=tuple(
            StaffMove(
                account_id=each.account_id,
                community=None if each.before in departments else each.before,
                department=each.before if each.before in departments else None,
            )
            for each in outcome.list_staff_changes()
            if each.grid is None and each.before != each.after
        ),
        premises=tuple(
            PremisesMove(listing_id=each.listing_id, community=each.before, use=each.use_before)
            for each in outcome.summarise_effects().premises
        ),
    )


def _build_restoring_founding(place: Place) -> Founding:
    """Return the plan item that creates an ended place again."""
    return Founding(
        code=place.code,
        name_zh=place.name_zh,
        name_en=place.name_en,
        community=place.parent if place.tier is Tier.GRID else None,
        street_office=place.tier is Tier.STREET,
    )


def _choose_heir(founded: Place, tree: TreeChange) -> str:
    """Choose the heir of a newly founded place, for a plan that undoes the founding.

    The heir is the new place's predecessor, or else the closest grid or community.
    """
    tier = Tier.GRID if founded.tier is Tier.GRID else Tier.COMMUNITY
    alike = [each for each in tree.before.values() if each.tier is tier]
    units = tree.list_changed_units()
    predecessor = tree.find_predecessor(founded.code)
    if predecessor is not None and tree.before[predecessor].tier in (founded.tier, tier):
        return predecessor
    return min(
        alike, key=lambda each: (each.parent != founded.parent, each.code not in units, each.code)
    ).code
