"""Handlers that make and end announcements, and forward news of consultations and small hearings."""

from collections.abc import Sequence
from uuid import UUID

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import EventRoute, on
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.envelope import uuid7
from contracts.governance.events import CourtyardChanged
from contracts.registry.commands.announcements import Announce, EndAnnouncement, SetTextAllowance
from contracts.registry.events import AnnouncementTold, CourtyardTold
from contracts.registry.queries.announcements import PreviewAnnouncement
from contracts.registry.views.announcements import (
    MAX_ANNOUNCEMENT_LENGTH,
    MIN_ANNOUNCEMENT_LENGTH,
    AnnouncementReceipt,
    TextAllowance,
)
from contracts.vocabulary import Role
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.allowance import Allowances, list_allowances
from services.registry.messaging.announcements.repository import (
    Announcement,
    AnnouncementStore,
    Recipient,
    Recipients,
)
from services.registry.messaging.delivery.repository import EndedAnnouncements
from services.registry.residents.people.reads import find_place_community
from services.wording import fit_text

BATCH_SIZE = 1000


def get_sending_community(principal: Principal) -> str | None:
    """Return the community in whose name the caller sends announcements; None if they send for the district.

    Raises: Forbidden.
    """
    if principal.has(Role.DISPATCHER):
        return None
    if principal.working_community is None:
        raise Forbidden
    return principal.working_community


def check_may_announce(
    connection: Connection, community: str | None, message: Announce | PreviewAnnouncement
) -> None:
    """Check that a community announces only to its own places, and sends no warning of danger.

    Raises: Forbidden.
    """
    if community is None:
        return
    if message.danger:
        raise Forbidden("the district's centre sends warnings of danger; ring it now")
    if any(find_place_community(connection, each) != community for each in message.places):
        raise Forbidden("choose places in your own community; the district's centre announces to others")


def announce(command: Announce, uow: UnitOfWork) -> AnnouncementReceipt:
    """发通知: send an announcement to the residents of some places.

    Raises: Forbidden, UnknownPlace, TextTooShort, TextTooLong.
    """
    community = get_sending_community(uow.principal)
    today = to_local_day(uow.now)
    places = repository.load_place_names(uow.connection, command.places, on=today)
    check_may_announce(uow.connection, community, command)
    persons = repository.list_residents(uow.connection, command.places, on=today)
    without_sms = command.without_sms and not command.danger
    if community is not None and not without_sms:
        texts = repository.count_max_texts(uow.connection, command.places, on=today)
        without_sms = not uow.store(Allowances).reserve(community, texts, on=today)
    made = Announcement(
        announcement_id=command.announcement_id,
        places=places,
        text=fit_text(command.text, "text", MIN_ANNOUNCEMENT_LENGTH, MAX_ANNOUNCEMENT_LENGTH),
        danger=command.danger,
        persons=len(persons),
        made_by=require_account_id(uow.principal),
        made_at=uow.now,
        public_at=command.places if command.public else (),
        community=community,
        without_sms=without_sms,
    )
    for each in persons:
        uow.store(Recipients).append(Recipient(made.announcement_id, each))
    return _save_and_publish(made, persons, uow)


def end(command: EndAnnouncement, uow: UnitOfWork) -> AnnouncementReceipt:
    """解除: end an announcement and notify its recipients.

    Raises: Forbidden, NotFound, IllegalTransition, TextTooShort, TextTooLong.
    """
    is_district = get_sending_community(uow.principal) is None
    found = uow.store(AnnouncementStore).get(command.announcement_id)
    if found is None or not (is_district or found.community in uow.principal.communities):
        raise NotFound
    if found.ended_at is not None:
        raise IllegalTransition("ended", "end")
    if found.incident_id is not None:
        raise Forbidden("this announcement ends with its incident; go to the incident's page")
    ended = replace(
        found,
        ending=fit_text(command.text, "text", MIN_ANNOUNCEMENT_LENGTH, MAX_ANNOUNCEMENT_LENGTH),
        ended_at=uow.now,
    )
    uow.store(EndedAnnouncements).append(ended.announcement_id)
    return _save_and_publish(ended, repository.list_recipient_ids(uow.connection, found.announcement_id), uow)


def set_allowance(command: SetTextAllowance, uow: UnitOfWork) -> TextAllowance:
    """Set a community's monthly allowance of text messages. Raises: Forbidden, NotFound."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    store = uow.store(Allowances)
    today = to_local_day(uow.now)
    if command.community not in list_allowances(uow.connection, today):
        raise NotFound
    changed = replace(store.load_current(command.community, on=today), monthly_texts=command.monthly_texts)
    store.put(command.community, changed)
    return changed.view


def forward_courtyard_news(event: CourtyardChanged, uow: UnitOfWork) -> None:
    """Announce news of a consultation or a small hearing to the residents of the places that it concerns."""
    persons = repository.list_residents(uow.connection, event.places, on=to_local_day(uow.now))
    for first in range(0, len(persons), BATCH_SIZE):
        some = tuple(persons[first : first + BATCH_SIZE])
        told = CourtyardTold(matter_id=event.matter_id, news=event.news, persons=some, at=event.at)
        uow.outbox.event(told, subject=f"news:{uuid7()}", sequence=1, ordering_key=str(event.matter_id))


def _save_and_publish(
    announcement: Announcement, persons: Sequence[UUID], uow: UnitOfWork
) -> AnnouncementReceipt:
    """Store an announcement, and publish one event for each batch of its recipients."""
    uow.store(AnnouncementStore).put(announcement.announcement_id, announcement)
    over = announcement.ended_at is not None
    for first in range(0, len(persons), BATCH_SIZE):
        event = AnnouncementTold(
            announcement_id=announcement.announcement_id,
            persons=tuple(persons[first : first + BATCH_SIZE]),
            danger=announcement.danger,
            over=over,
            at=uow.now,
        )
        # At the end there are no more people than at the beginning, so each part follows its first event.
        subject = f"announcement:{announcement.announcement_id}:{first}"
        uow.outbox.event(event, subject=subject, sequence=2 if over else 1, ordering_key=subject)
    return AnnouncementReceipt(announcement_id=announcement.announcement_id, persons=len(persons))


EVENTS: tuple[EventRoute, ...] = (on(CourtyardChanged, forward_courtyard_news),)
COMMANDS: tuple[CommandRoute, ...] = (
    command(Announce, announce),
    command(EndAnnouncement, end),
    command(SetTextAllowance, set_allowance),
)
