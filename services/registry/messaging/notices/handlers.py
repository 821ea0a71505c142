"""Queues deliveries for notify's events, and publishes the channels on which people can be reached."""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from uuid import UUID, uuid5

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from chassis.working_calendar import OFFICE_HOURS
from contracts.envelope import uuid7
from contracts.notify.events import Notice, NoticesChosen, NoticesDue
from contracts.registry.events import ReachChanged
from services.registry import metrics
from services.registry.messaging.announcements.repository import AnnouncementStore
from services.registry.messaging.delivery.message import ANNOUNCED, WARNED, Channel, Delivery
from services.registry.messaging.delivery.repository import ChannelChoices, Deliveries
from services.registry.messaging.delivery.settings import get_delivery_settings
from services.registry.messaging.notices.composing import ChannelConfig, compose_all
from services.registry.messaging.notices.contacts import load_contacts, record_reach_changes
from services.registry.places.district.district import format_signature
from services.registry.places.district.repository import load_district
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.settings import get_person_settings

# After this time a message is no longer sent. It stays in the person's list of messages.
LIFETIME = timedelta(days=1)
PERSON_BATCH_SIZE = 1000
_NAMING_THE_DISTRICT = frozenset({Channel.EMAIL, Channel.WECHAT, Channel.WECOM, Channel.WEBHOOK})


def send(event: NoticesDue, uow: UnitOfWork) -> None:
    """Send each message by the first channel that reaches its recipient, an urgent one by all of them."""
    _queue_deliveries(event.notices, uow)


def send_by_fallback(failed: Sequence[Notice], uow: UnitOfWork, *, unreached: Sequence[Notice] = ()) -> None:
    """Queue notices on their next channel: all the `unreached`, and the `failed` that are mandatory."""
    mandatory = (each for each in failed if each.mandatory and each not in unreached)
    if again := [each for each in (*mandatory, *unreached) if each.channels]:
        _queue_deliveries(again, uow)


def _queue_deliveries(notices: Sequence[Notice], uow: UnitOfWork) -> None:
    """Compose the messages for these notices and queue them; count the recipients who are unreachable."""
    contacts = load_contacts(uow.connection, {each.person_id for each in notices})
    config = load_channel_config(uow)
    deliveries = uow.store(Deliveries)
    for notice in _add_announcement_texts(_filter_for_unconfirmed_phones(notices, uow), uow):
        messages = compose_all(notice, contacts.get(notice.person_id, {}), config)
        if not messages:
            uow.after_commit(metrics.DELIVERIES.labels("none", "unreachable").inc)
        for each in messages:
            delivery = Delivery(
                delivery_id=_derive_delivery_id(
                    notice, each.channel, contacts[notice.person_id][each.channel]
                ),
                content=each.content,
                lifetime=LIFETIME,
                notice=each.notice,
            )
            deliveries.append(delivery)


def _filter_for_unconfirmed_phones(notices: Sequence[Notice], uow: UnitOfWork) -> list[Notice]:
    """Drop the notices that could reveal a confidential report to an unconfirmed phone number.

    A notice is dropped if the recipient's number is unconfirmed and was entered after the report.
    """
    changed = find_unconfirmed(uow.connection, {each.person_id for each in notices if each.secret_since})
    return [
        each
        for each in notices
        if each.secret_since is None
        or each.person_id not in changed
        or each.secret_since > changed[each.person_id]
    ]


def list_delivery_ids(notice: Notice) -> list[UUID]:
    """Return the ids of a notice's deliveries on all channels.

    The list is empty for an announcement, because its recipients can share a delivery.
    """
    return [] if notice.announcement_id else [_derive_delivery_id(notice, channel, "") for channel in Channel]


def _derive_delivery_id(notice: Notice, channel: Channel, contact: str) -> UUID:
    """Derive a delivery's id.

    A repeated notice gets the same id, and so does one announcement to several people who share a phone. Such
    a message is therefore sent only once.
    """
    if notice.announcement_id is None:
        return uuid5(notice.notice_id, channel.value)
    unnamed = get_person_settings().vault.index(contact, column="delivery").hex()
    return uuid5(notice.announcement_id, f"{notice.template} {channel} {unnamed}")


def _add_announcement_texts(notices: Sequence[Notice], uow: UnitOfWork) -> Iterator[Notice]:
    """Yield the notices with the text of their announcement, and the channels that it may use.

    For an announcement that has ended, only the all-clear notices are yielded.
    """
    ids = {each.announcement_id for each in notices if each.announcement_id is not None}
    found = AnnouncementStore.find(uow.connection, ids) if ids else {}
    for each in notices:
        if each.announcement_id is None:
            yield each
        elif (announcement := found.get(each.announcement_id)) and not (
            announcement.ending and each.template in (ANNOUNCED, WARNED)
        ):
            channels = tuple(
                one for one in each.channels if one != Channel.SMS or not announcement.without_sms
            )
            yield replace(each, text_zh=announcement.ending or announcement.text, channels=channels)


def apply_channel_choice(event: NoticesChosen, uow: UnitOfWork) -> None:
    """Expire a person's queued messages on the channels that they have just declined."""
    uow.store(ChannelChoices).append(event)


def publish_reach_changes(database: Database) -> int:
    """Publish changes in the channels on which people can be reached; return how many people changed."""
    total = 0
    while True:
        context = Context.for_system()
        with database.writing(context) as uow:
            persons = record_reach_changes(uow.connection, _list_usable_channels(), limit=PERSON_BATCH_SIZE)
            if persons:
                batch = str(uuid7())
                event = ReachChanged(persons=persons)
                uow.outbox.event(event, subject=f"reach:{batch}", sequence=1, ordering_key=batch)
        total += len(persons)
        if len(persons) < PERSON_BATCH_SIZE:
            return total


def load_channel_config(uow: UnitOfWork) -> ChannelConfig:
    """Load the settings and the district's details that are needed to compose messages."""
    settings = get_delivery_settings()
    channels = _list_usable_channels()
    config = ChannelConfig(channels, settings.approved, settings.by_subject, settings.site)
    if _NAMING_THE_DISTRICT.isdisjoint(channels):
        return config
    district = load_district(uow.connection)
    now = uow.now.astimezone(OFFICE_HOURS.zone)
    time = f"{now.year}年{now.month}月{now.day}日 {now:%H:%M}"
    return config._replace(signature=format_signature(district), district=district.name_zh, time=time)


def _list_usable_channels() -> tuple[Channel, ...]:
    """Return the configured channels that can send notify's messages."""
    settings = get_delivery_settings()
    return tuple(each for each in settings.channels if settings.approved.get(each, True))


EVENTS: tuple[EventRoute, ...] = (on(NoticesDue, send), on(NoticesChosen, apply_channel_choice))
