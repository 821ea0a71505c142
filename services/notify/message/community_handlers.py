"""Creates the messages that are about neither a case nor a vote."""

from collections.abc import Iterable
from uuid import NAMESPACE_URL, UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.intake.events import WeekSummed
from contracts.registry.events import (
    AnnouncementTold,
    WatchChange,
    WatchChanged,
    WatchEvent,
    WatchMissed,
    WatchWorkerCalled,
)
from contracts.vocabulary import Role
from services.notify.message.message import Note
from services.notify.message.recording import tell_each
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Addressees, inspectors
from services.notify.texts.community import CommunityTemplate

# By whether there is danger, and whether it is over.
_ANNOUNCEMENTS = {
    (False, False): CommunityTemplate.ANNOUNCED,
    (False, True): CommunityTemplate.OVER,
    (True, False): CommunityTemplate.WARNED,
    (True, True): CommunityTemplate.DANGER_OVER,
}
_WATCH_CHANGES = {
    WatchChange.ENDED: CommunityTemplate.WATCH_ENDED,
    WatchChange.DELETED: CommunityTemplate.WATCH_DELETED,
    WatchChange.LONG_ABSENCE: CommunityTemplate.WATCH_ABSENCE,
    WatchChange.NEIGHBOUR_LEFT: CommunityTemplate.WATCH_NEIGHBOUR_LEFT,
}


def announced(event: AnnouncementTold, uow: UnitOfWork) -> None:
    """Tell those who live there."""
    template = _ANNOUNCEMENTS[event.danger, event.over]
    tell_each(
        [Note(each, template, event.announcement_id, "", None, event.at) for each in event.persons], uow
    )


def week_summed(event: WeekSummed, uow: UnitOfWork) -> None:
    """Give the district's leaders the week's figures."""
    week = uuid5(NAMESPACE_URL, f"urn:qiaotou:week:{event.monday}")
    figures = {"reported": event.reported, "closed": event.closed, "open": event.open, "late": event.late}
    leaders = inspectors(uow.connection)
    tell_each(
        [Note(each, CommunityTemplate.WEEK, week, "", None, event.at, figures=figures) for each in leaders],
        uow,
    )


def watch_missed(event: WatchMissed, uow: UnitOfWork) -> None:
    """Tell the neighbours; if none is left, the grid worker."""
    if not event.neighbours:
        call_worker(event, uow)
    _tell(event.neighbours, CommunityTemplate.WATCH_MISSED, event, uow)


def call_worker(event: WatchEvent, uow: UnitOfWork) -> None:
    """Send the grid worker to the door."""
    _tell(_carers(event, uow), CommunityTemplate.WATCH_WORKER, event, uow)


def watch_changed(event: WatchChanged, uow: UnitOfWork) -> None:
    """Tell the grid worker of what somebody else has changed, and the helpers of the end."""
    others = [each for each in _carers(event, uow) if each != event.by]
    _tell(others, _WATCH_CHANGES[event.change], event, uow)
    _tell(event.helpers, CommunityTemplate.WATCH_OVER, event, uow)


def _carers(event: WatchEvent, uow: UnitOfWork) -> Iterable[UUID]:
    """Return today's grid workers; if the grid has none, the service centre."""
    staff = uow.store(Addressees)
    workers = staff.get(Relation(Role.GRID_WORKER, event.grid))
    return workers or staff.get(Relation(Role.CLERK, event.community)) or ()


def _tell(people: Iterable[UUID], template: CommunityTemplate, event: WatchEvent, uow: UnitOfWork) -> None:
    tell_each([Note(each, template, event.commitment_id, "", None, event.at) for each in people], uow)


EVENTS: tuple[EventRoute, ...] = (
    on(AnnouncementTold, announced),
    on(WeekSummed, week_summed),
    on(WatchMissed, watch_missed),
    on(WatchWorkerCalled, call_worker),
    on(WatchChanged, watch_changed),
)
