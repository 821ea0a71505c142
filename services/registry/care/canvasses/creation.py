"""Creates a canvass over any buildings of the district. The caller checks who may do so."""

from collections.abc import Collection
from functools import partial

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.envelope import uuid7
from contracts.registry.views.canvasses import CanvassSubject
from contracts.registry.views.facts import BusinessKind
from contracts.registry.views.lists import PeopleFilter
from services.registry.care.canvasses import repository
from services.registry.care.canvasses.canvass import Canvass, Target
from services.registry.care.canvasses.repository import Canvasses, Part, Parts, Targets
from services.registry.residents.people.selection import select_people


def create_canvass(
    canvass: Canvass,
    uow: UnitOfWork,
    *,
    buildings: Collection[str],
    people: PeopleFilter | None = None,
    uses: Collection[BusinessKind] = (),
) -> int:
    """Store a canvass with its targets from today's register; return the number of its buildings."""
    targets = _select_targets(canvass, uow, buildings=buildings, people=people or PeopleFilter(), uses=uses)
    # Unlisted premises may turn up in any building.
    covered = buildings if canvass.subject is CanvassSubject.PREMISES else {each.building for each in targets}
    uow.store(Canvasses).put(canvass.canvass_id, canvass)
    for each in covered:
        uow.store(Parts).put((canvass.canvass_id, each), Part(canvass_id=canvass.canvass_id, building=each))
    for target in targets:
        uow.store(Targets).put(target.target_id, target)
    return len(covered)


def _select_targets(
    canvass: Canvass,
    uow: UnitOfWork,
    *,
    buildings: Collection[str],
    people: PeopleFilter,
    uses: Collection[BusinessKind],
) -> list[Target]:
    """Return a target for each of the premises, doors or people that a canvass is about."""
    target = partial(Target, canvass_id=canvass.canvass_id)
    if canvass.subject is CanvassSubject.PREMISES:
        return [
            target(target_id=uuid7(), building=building, premises=each)
            for building, each in repository.list_premises(uow.connection, buildings)
            if not uses or each.use in uses
        ]
    doors = repository.list_doors(uow.connection, buildings)
    if canvass.subject is CanvassSubject.DOORS:
        return [target(target_id=uuid7(), building=doors[each], household=each) for each in doors]
    selected = select_people(uow.connection, people, within=buildings, today=to_local_day(uow.now))
    return [
        target(
            target_id=uuid7(),
            building=doors[each.household],
            household=each.household,
            person_id=each.person_id,
        )
        for each in sorted(selected)
        if each.household in doors
    ]
