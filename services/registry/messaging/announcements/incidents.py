"""Announces incidents. Each new estimate is an announcement of its own, which replaces the one before."""

from uuid import UUID, uuid5

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.events import EventRoute, on
from contracts.envelope import uuid7
from contracts.intake.incident_events import IncidentTold
from contracts.intake.views.incidents import IncidentState
from contracts.registry.events import AnnouncementTold
from contracts.vocabulary import Name
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.handlers import BATCH_SIZE
from services.registry.messaging.announcements.incident_texts import compose_text
from services.registry.messaging.announcements.repository import (
    Announcement,
    AnnouncementStore,
    Recipient,
    Recipients,
)
from services.registry.messaging.delivery.repository import EndedAnnouncements, expire_announced

_NOBODY = UUID(int=0)
_CATEGORY = sa.text("SELECT name_zh FROM category WHERE code = :code")
_NAMES = sa.text("SELECT name_zh, name_en FROM place WHERE code = ANY(:places) ORDER BY code")


def announce_incident(event: IncidentTold, uow: UnitOfWork) -> None:
    """Announce news of an incident to the residents of its places and to its reporters, once each."""
    if event.absorbed:
        _end_earlier(event, uow)
        return
    store = uow.store(AnnouncementStore)
    announcement_id = _derive_announcement_id(event, event.position)
    residents = repository.list_residents(uow.connection, event.places, on=to_local_day(event.at))
    if (made := store.get(announcement_id)) is None:
        if not event.partial:
            _end_earlier(event, uow)
        made = _build_announcement(event, uow)
        persons = list(dict.fromkeys((*residents, *event.reporters)))
    else:
        told = {*residents, *repository.list_recipient_ids(uow.connection, announcement_id)}
        persons = [each for each in event.reporters if each not in told]
    store.put(announcement_id, replace(made, persons=made.persons + len(persons)))
    expire_announced(uow.connection, _list_earlier_ids(event), persons)
    for each in persons:
        uow.store(Recipients).append(Recipient(announcement_id, each))
    for first in range(0, len(persons), BATCH_SIZE):
        part = AnnouncementTold(
            announcement_id=announcement_id,
            persons=tuple(persons[first : first + BATCH_SIZE]),
            danger=made.danger,
            over=made.ended_at is not None,
            at=event.at,
        )
        uow.outbox.event(part, subject=f"news:{uuid7()}", sequence=1, ordering_key=str(event.incident_id))


def _derive_announcement_id(event: IncidentTold, position: int) -> UUID:
    return uuid5(event.incident_id, str(position))


def _list_earlier_ids(event: IncidentTold) -> list[UUID]:
    return [_derive_announcement_id(event, each) for each in range(1, event.position)]


def _end_earlier(event: IncidentTold, uow: UnitOfWork) -> None:
    """End an incident's earlier announcements without a message.

    This cancels their queued messages, so that nobody gets an outdated estimate the next morning.
    """
    store = uow.store(AnnouncementStore)
    ids = _list_earlier_ids(event)
    store.prefetch(ids)
    for earlier in filter(None, map(store.get, ids)):
        if earlier.ended_at is None:
            store.put(
                earlier.announcement_id, replace(earlier, ending=repository.REPLACED, ended_at=event.at)
            )
            uow.store(EndedAnnouncements).append(earlier.announcement_id)


def _build_announcement(event: IncidentTold, uow: UnitOfWork) -> Announcement:
    category = uow.connection.scalar(_CATEGORY, {"code": event.category})
    text = compose_text(event, category)
    names = uow.connection.execute(_NAMES, {"places": list(event.places)})
    made = Announcement(
        announcement_id=_derive_announcement_id(event, event.position),
        places=tuple(Name(zh=zh, en=en) for zh, en in names),
        text=text,
        danger=event.urgent,
        persons=0,
        made_by=_NOBODY,
        made_at=event.at,
        incident_id=event.incident_id,
    )
    is_over = event.state in {IncidentState.ENDED, IncidentState.DISMISSED}
    return replace(made, ending=text, ended_at=event.at) if is_over else made


EVENTS: tuple[EventRoute, ...] = (on(IncidentTold, announce_incident),)
