"""Puts people who move before they were reached on the list of their new grid."""

from collections.abc import Sequence

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import Condition, Query, equals_any
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.erasure import DeletedPerson
from contracts.registry.events import CareNews
from services.registry.care.canvasses import repository
from services.registry.care.canvasses.repository import Canvasses, Part, Parts, Targets, parts, targets
from services.registry.care.rounds.following import find_present_home
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.news import Newsletter
from services.registry.hooks import BuildingTransfer, PersonChange

_IS_RUNNING = sa.exists().where(
    parts.c.canvass_id == targets.c.canvass_id,
    parts.c.building == targets.c.building,
    parts.c.ended_at.is_(None),
)
# A building that is on a list only because of a mistaken move.
_DELETE_EMPTY = sa.delete(parts).where(
    ~sa.exists().where(targets.c.canvass_id == parts.c.canvass_id, targets.c.building == parts.c.building)
)


def follow_persons(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Move the open targets of running canvasses to their persons' homes, and tell the new grid workers."""
    homes = {each.person_id: home for each in changes if (home := find_present_home(each))}
    news = Newsletter(uow)
    query = _select_open(equals_any(targets.c.person_id, homes))
    found = uow.store(Targets).lock_selected(query.order_by(targets.c.target_id).with_for_update())
    followed = {each.canvass_id for each in found}
    for target in found:
        assert target.person_id is not None, "it was found by its person"
        home = homes[target.person_id]
        building = repository.find_building(uow.connection, home.household or "")
        part = uow.store(Parts).get((target.canvass_id, building))
        if part is not None and part.ended_at is not None:
            continue  # The canvass has ended in the new building, so the person stays on the old list.
        uow.store(Targets).put(target.target_id, replace(target, building=building, household=home.household))
        uow.store(Parts).put(
            (target.canvass_id, building), Part(canvass_id=target.canvass_id, building=building)
        )
        if repository.find_grid(uow.connection, target.building) != home.grid:
            canvass = uow.store(Canvasses).get(target.canvass_id)
            kind = _choose_news(is_roll_call=bool(canvass and canvass.incident_id))
            news.tell_staff(kind, target.canvass_id, community=home.community, grid=home.grid)
    if undone := [each.before.building for each in changes if each.is_undoing and each.before]:
        uow.keep()
        uow.flush()
        uow.connection.execute(
            _DELETE_EMPTY.where(
                equals_any(parts.c.building, undone), equals_any(parts.c.canvass_id, followed)
            )
        )
    news.send()


def follow_buildings(transfers: Sequence[BuildingTransfer], uow: UnitOfWork) -> None:
    """Tell the grid workers who have received buildings with open targets."""
    moved = {each.building: each for each in transfers if each.grid != each.grid_before}
    query = _select_open(equals_any(targets.c.building, moved))
    rows = uow.connection.execute(
        query.with_only_columns(targets.c.canvass_id, targets.c.building).distinct()
    )
    news = Newsletter(uow)
    for canvass_id, building in rows.all():
        canvass = uow.store(Canvasses).get(canvass_id)
        told = _choose_news(is_roll_call=bool(canvass and canvass.incident_id))
        news.tell_staff(told, canvass_id, community=moved[building].community, grid=moved[building].grid)
    news.send()


def report_deletion(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Tell the grid workers from whose lists a deleted person is about to disappear."""
    news = Newsletter(uow)
    for target in Targets.fetch(uow.connection, _select_open(targets.c.person_id == person.person_id)):
        if home := find_home(uow.connection, target.household or ""):
            news.tell_staff(
                CareNews.OFF_THE_LIST, target.canvass_id, community=home.community, grid=home.grid
            )
    news.send()


def _select_open(condition: Condition) -> Query:
    return Targets.select().where(condition, ~targets.c.is_done, _IS_RUNNING)


def _choose_news(*, is_roll_call: bool) -> CareNews:
    return CareNews.ROLL_CALL_ARRIVED if is_roll_call else CareNews.CANVASS_ARRIVED
