"""Sends what notify hands over, and tells it by which channels people can be reached."""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from uuid import UUID, uuid5

import structlog
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import the_system
from chassis.processing.events import EventRoute, on
from contracts.envelope import uuid7
from contracts.notify.events import Notice, NoticesChosen, NoticesDue
from contracts.registry.events import ReachChanged
from services.registry import metrics
from services.registry.messaging.announcements.repository import AnnouncementStore
from services.registry.messaging.delivery.message import ANNOUNCED, WARNED, Channel, Delivery
from services.registry.messaging.delivery.repository import Declined, Deliveries
from services.registry.messaging.delivery.settings import delivery_settings
from services.registry.messaging.notices.composing import Composing, composed
from services.registry.messaging.notices.contacts import changed, contacts_of
from services.registry.residents.people.settings import person_settings

log = structlog.get_logger()

# Nobody needs yesterday's news twice over: after that it stays in the list of messages.
LIFETIME = timedelta(days=1)
PERSONS_AT_ONCE = 1000


def send(event: NoticesDue, uow: UnitOfWork) -> None:
    """Send each message by the first channel that reaches its recipient."""
    _send(event.notices, uow)


def send_otherwise(failed: Sequence[Notice], uow: UnitOfWork) -> None:
    """Send those messages that are mandatory by the next of their channels."""
    if again := [each for each in failed if each.mandatory and each.channels]:
        _send(again, uow)


def _send(notices: Sequence[Notice], uow: UnitOfWork) -> None:
    contacts = contacts_of(uow.connection, {each.person_id for each in notices})
    can, deliveries = _composing(), uow.store(Deliveries)
    for notice in _worded(notices, uow):
        found = composed(notice, contacts.get(notice.person_id, {}), can)
        if found is None:
            uow.after_commit(metrics.DELIVERIES.labels("none", "unreachable").inc)
            continue
        delivery = Delivery(
            delivery_id=_key(notice, found.channel, contacts[notice.person_id][found.channel]),
            content=found.content,
            lifetime=LIFETIME,
            notice=found.notice,
        )
        deliveries.append(delivery)


def delivery_ids(notice: Notice) -> list[UUID]:
    """Return the ids of a message on all channels; none for an announcement, which people may share."""
    return [] if notice.announcement_id else [_key(notice, channel, "") for channel in Channel]


def _key(notice: Notice, channel: Channel, contact: str) -> UUID:
    """Return the id of a delivery: the same for a repeat, and for an announcement to a shared phone."""
    if notice.announcement_id is None:
        return uuid5(notice.notice_id, channel.value)
    unnamed = person_settings().vault.index(contact, column="delivery").hex()
    return uuid5(notice.announcement_id, f"{notice.template} {channel} {unnamed}")


def _worded(notices: Sequence[Notice], uow: UnitOfWork) -> Iterator[Notice]:
    """Yield messages with the texts of their announcements. Of one that is over, only the end is sent."""
    wanted = {each.announcement_id for each in notices if each.announcement_id is not None}
    found = AnnouncementStore.find(uow.connection, wanted) if wanted else {}
    for each in notices:
        if each.announcement_id is None:
            yield each
        elif (said := found.get(each.announcement_id)) and not (
            said.ending and each.template in (ANNOUNCED, WARNED)
        ):
            yield replace(each, text_zh=said.ending or said.text)


def chosen(event: NoticesChosen, uow: UnitOfWork) -> None:
    """Send nothing that somebody has declined while it waited for its vendor."""
    uow.store(Declined).append(event)


def tell_reach(database: Database) -> int:
    """Tell notify who can be reached by other channels than before; return their number."""
    total = 0
    while True:
        context = Context(principal=the_system(), correlation_id=str(uuid7()))
        with database.writing(context) as uow:
            persons = changed(uow.connection, _channels(), limit=PERSONS_AT_ONCE)
            if persons:
                batch = str(uuid7())
                event = ReachChanged(persons=persons)
                uow.outbox.event(event, subject=f"reach:{batch}", sequence=1, ordering_key=batch)
        total += len(persons)
        if len(persons) < PERSONS_AT_ONCE:
            return total


def _composing() -> Composing:
    settings = delivery_settings()
    return Composing(_channels(), settings.approved, settings.site)


def _channels() -> tuple[Channel, ...]:
    """Return the channels that carry messages of notify."""
    settings = delivery_settings()
    return tuple(each for each in settings.channels if settings.approved.get(each, True))


EVENTS: tuple[EventRoute, ...] = (on(NoticesDue, send), on(NoticesChosen, chosen))
