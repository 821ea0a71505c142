"""Puts a home that has asked for help on its incident's roll call. Its words stay in intake."""

from itertools import count
from uuid import UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.intake.incident_events import HelpRequested, derive_door_id
from contracts.registry.events import CareNews
from services.registry.care.canvasses import repository
from services.registry.care.canvasses.canvass import Target, build_roll_call
from services.registry.care.canvasses.repository import Canvasses, Part, Parts, Targets
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.news import Newsletter


def add_home(event: HelpRequested, uow: UnitOfWork) -> None:
    """Put a reported home on a roll call and alert its grid worker, even if that is not running."""
    canvass_id, building = event.incident_id, event.building
    if canvass_id is None or building is None:
        return
    target_id = _find_unused_id(canvass_id, event.case_id, uow)
    part = uow.store(Parts).get((canvass_id, building))
    if target_id is None and not (part and part.ended_at):
        return
    if uow.store(Canvasses).get(canvass_id) is None:
        uow.store(Canvasses).put(canvass_id, build_roll_call(canvass_id, now=uow.now))
    if target_id:
        doors = repository.list_doors(uow.connection, [building])
        target = Target(
            target_id=target_id,
            canvass_id=canvass_id,
            building=building,
            household=next(
                (each for each in doors if derive_door_id(event.case_id, each) == event.door_id), None
            ),
            report_id=event.case_id,
            listed_at=uow.now,
        )
        uow.store(Targets).put(target_id, target)
    uow.store(Parts).put((canvass_id, building), Part(canvass_id=canvass_id, building=building))
    if home := find_home(uow.connection, repository.find_grid(uow.connection, building) or ""):
        news = Newsletter(uow)
        news.tell_staff(CareNews.HOME_NEEDS_HELP, canvass_id, community=home.community, grid=home.grid)
        news.send()


def _find_unused_id(canvass_id: UUID, case_id: UUID, uow: UnitOfWork) -> UUID | None:
    """Return the id for a report's next visit, or None while an earlier one is still to be made."""
    for visit in count():
        target_id = uuid5(canvass_id, f"{case_id} {visit}")
        target = uow.store(Targets).get(target_id)
        if target is None:
            return target_id
        if not target.is_done:
            break
    return None


EVENTS = (on(HelpRequested, add_home),)
