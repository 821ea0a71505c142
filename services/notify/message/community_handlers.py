"""Creates the messages about announcements, committees, neighbour watches and the weekly summary."""

from collections.abc import Iterable
from uuid import NAMESPACE_URL, UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.intake.events import WeekSummed
from contracts.registry.events import (
    AnnouncementTold,
    CareChanged,
    CareNews,
    CommitteeNews,
    CommitteeTold,
    RegisterUpdateChanged,
    UpdateNews,
    WatchChange,
    WatchChanged,
    WatchEvent,
    WatchMissed,
    WatchWorkerCalled,
)
from contracts.vocabulary import Role
from services.notify.message.message import Note
from services.notify.message.recording import save_messages
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Addressees, list_inspectors
from services.notify.texts.community import CommunityTemplate
from services.notify.texts.matters import MatterTemplate

# By whether there is danger, and whether it is over.
_ANNOUNCEMENTS = {
    (False, False): CommunityTemplate.ANNOUNCED,
    (False, True): CommunityTemplate.OVER,
    (True, False): CommunityTemplate.WARNED,
    (True, True): CommunityTemplate.DANGER_OVER,
}
_NEWS_FOR_CLERKS = {
    UpdateNews.SUBMITTED,
    UpdateNews.OVERDUE,
    UpdateNews.RETRACTED,
    UpdateNews.ASKED,
    UpdateNews.DROPPED,
}
_WATCH_CHANGES = {
    WatchChange.ENDED: CommunityTemplate.WATCH_ENDED,
    WatchChange.DELETED: CommunityTemplate.WATCH_DELETED,
    WatchChange.LONG_ABSENCE: CommunityTemplate.WATCH_ABSENCE,
    WatchChange.NEIGHBOUR_LEFT: CommunityTemplate.WATCH_NEIGHBOUR_LEFT,
}
_CARE_NEWS = {
    each: CommunityTemplate["WATCH_WORKER" if each is CareNews.ALARM_ARRIVED else f"CARE_{each.name}"]
    for each in CareNews
}
_FOR_DISTRICT = frozenset(
    {
        CommitteeNews.TOOK_OFFICE,
        CommitteeNews.NO_WINNERS,
        CommitteeNews.UNATTENDED,
        CommitteeNews.HANDOVER_OVERDUE,
        CommitteeNews.MEMBER_RECALLED,
        CommitteeNews.MEMBER_LEAVING,
        CommitteeNews.MEMBER_STAYS,
        CommitteeNews.MEMBER_FAILED,
        CommitteeNews.MEMBER_CLEARED,
        CommitteeNews.MEMBER_LOST,
        CommitteeNews.MEMBER_MOVED,
        CommitteeNews.MEMBER_BACK,
        CommitteeNews.SUPERVISOR_BACK,
    }
)


def notify_of_announcement(event: AnnouncementTold, uow: UnitOfWork) -> None:
    """Notify the residents whom an announcement concerns."""
    template = _ANNOUNCEMENTS[event.danger, event.over]
    save_messages(
        [Note(each, template, event.announcement_id, "", None, event.at) for each in event.persons], uow
    )


def send_weekly_summary(event: WeekSummed, uow: UnitOfWork) -> None:
    """Send the weekly summary to the district's inspectors."""
    week = uuid5(NAMESPACE_URL, f"urn:qiaotou:week:{event.monday}")
    figures = {"reported": event.reported, "closed": event.closed, "open": event.open, "late": event.late}
    leaders = list_inspectors(uow.connection)
    save_messages(
        [Note(each, CommunityTemplate.WEEK, week, "", None, event.at, figures=figures) for each in leaders],
        uow,
    )


def notify_of_register_update(event: RegisterUpdateChanged, uow: UnitOfWork) -> None:
    """Notify the clerks of a waiting update to the register, and grid workers of an objection."""
    waits = event.news in _NEWS_FOR_CLERKS
    relation = Relation(Role.CLERK, event.community) if waits else Relation(Role.GRID_WORKER, event.grid)
    template = CommunityTemplate(f"update.{event.news}")
    staff = uow.store(Addressees).get(relation) or ()
    save_messages([Note(each, template, event.update_id, "", None, event.at) for each in staff], uow)


def notify_of_committee_news(event: CommitteeTold, uow: UnitOfWork) -> None:
    """Notify the people whom a committee's news concerns, and the dispatchers if the district oversees it."""
    district = uow.store(Addressees).get(Relation(Role.DISPATCHER)) if event.news in _FOR_DISTRICT else None
    template = MatterTemplate(f"committee.{event.news}")
    people = dict.fromkeys((*event.persons, *(district or ())))
    save_messages([Note(each, template, event.about, "", None, event.at) for each in people], uow)
    # The supervisors are residents, so the district needs a message that leads to its own desk.
    if event.news is CommitteeNews.SUPERVISOR_LEFT:
        template = MatterTemplate.COMMITTEE_SUPERVISOR_VACANCY
        centre = uow.store(Addressees).get(Relation(Role.DISPATCHER))
        save_messages([Note(each, template, event.about, "", None, event.at) for each in centre or ()], uow)


def watch_missed(event: WatchMissed, uow: UnitOfWork) -> None:
    """Notify the neighbours that a watched person has not signalled that all is well.

    If the watch has no neighbours, the grid worker is notified instead.
    """
    if not event.neighbours:
        call_worker(event, uow)
    _notify(event.neighbours, CommunityTemplate.WATCH_MISSED, event, uow)


def call_worker(event: WatchEvent, uow: UnitOfWork) -> None:
    """Ask the grid worker to visit the person whom a neighbour watch looks after."""
    _notify(_find_responsible_staff(event, uow), CommunityTemplate.WATCH_WORKER, event, uow)


def watch_changed(event: WatchChanged, uow: UnitOfWork) -> None:
    """Notify the grid workers of a change to a neighbour watch, and the helpers if the watch has ended.

    The person who made the change is not notified as a grid worker.
    """
    others = [each for each in _find_responsible_staff(event, uow) if each != event.by]
    _notify(others, _WATCH_CHANGES[event.change], event, uow)
    _notify(event.helpers, CommunityTemplate.WATCH_OVER, event, uow)


def care_changed(event: CareChanged, uow: UnitOfWork) -> None:
    """Notify staff or helpers of what a death, a move or a new boundary has done to somebody's care."""
    people = event.persons or _find_responsible_staff(event, uow)
    template = _CARE_NEWS[event.news]
    names = None
    if event.building:
        template = CommunityTemplate.CARE_HANDED_OVER_FROM
        names = {"building_zh": event.building.name.zh, "building_en": event.building.name.en}
    save_messages(
        [Note(each, template, event.about, "", None, event.at, figures=names) for each in people], uow
    )


def _find_responsible_staff(event: WatchEvent | CareChanged, uow: UnitOfWork) -> Iterable[UUID]:
    """Return the grid's current workers, or the service centre's clerks if it has none."""
    staff = uow.store(Addressees)
    workers = staff.get(Relation(Role.GRID_WORKER, event.grid)) if event.grid else None
    return workers or staff.get(Relation(Role.CLERK, event.community)) or ()


def _notify(people: Iterable[UUID], template: CommunityTemplate, event: WatchEvent, uow: UnitOfWork) -> None:
    save_messages([Note(each, template, event.commitment_id, "", None, event.at) for each in people], uow)


EVENTS: tuple[EventRoute, ...] = (
    on(AnnouncementTold, notify_of_announcement),
    on(WeekSummed, send_weekly_summary),
    on(RegisterUpdateChanged, notify_of_register_update),
    on(CommitteeTold, notify_of_committee_news),
    on(WatchMissed, watch_missed),
    on(WatchWorkerCalled, call_worker),
    on(WatchChanged, watch_changed),
    on(CareChanged, care_changed),
)
