"""Takes waiting updates along when their person moves, or their building goes to another community."""

from collections.abc import Sequence

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.events import UpdateNews
from contracts.registry.views.updates import UpdateKind as Kind
from services.registry.hooks import BuildingTransfer, PersonChange
from services.registry.residents.property.buildings import find_building
from services.registry.updates.news import publish
from services.registry.updates.repository import RegisterUpdates

# A reported move stays at the flat that it starts from, where the clerk sees that it has been overtaken.
_PERSONAL = (Kind.DEATH, Kind.PHONE, Kind.CARE_NEED)
_OF_PERSONS = "WHERE settled_at IS NULL AND person_id = ANY(%(ids)s::uuid[]) ORDER BY update_id FOR UPDATE"
_IN_BUILDINGS = "WHERE settled_at IS NULL AND building = ANY(%(codes)s::text[]) ORDER BY update_id FOR UPDATE"


def follow_persons(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Move the waiting updates about persons to their new homes, and tell a new community's clerks."""
    by_person = {each.person_id: each for each in changes}
    store = uow.store(RegisterUpdates)
    for update in store.lock_where(_OF_PERSONS, {"ids": list(by_person)}):
        details = update.content.details
        change = by_person[details.person_id] if details.person_id else None
        if change is None or change.after is None or details.kind not in _PERSONAL:
            continue
        content = replace(update.content, details=replace(details, household=change.after.household))
        moved = replace(
            update, building=find_building(uow.connection, change.after.household), content=content
        )
        if moved != update and (change.before is None or change.before.community != change.after.community):
            moved = replace(moved, reminded_at=None)
            publish(moved, UpdateNews.SUBMITTED, uow)
        store.put(moved.update_id, moved)


def follow_buildings(transfers: Sequence[BuildingTransfer], uow: UnitOfWork) -> None:
    """Tell the clerks of a building's new community of the updates that wait in it."""
    codes = [each.building for each in transfers if each.community != each.community_before]
    store = uow.store(RegisterUpdates)
    for update in store.lock_where(_IN_BUILDINGS, {"codes": codes}):
        publish(update, UpdateNews.ASKED if update.is_question else UpdateNews.SUBMITTED, uow)
        store.put(update.update_id, replace(update, reminded_at=None))
