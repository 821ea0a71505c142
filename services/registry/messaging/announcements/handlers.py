"""Makes and ends announcements."""

from collections.abc import Sequence
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.registry.commands.announcements import Announce, EndAnnouncement
from contracts.registry.events import AnnouncementTold
from contracts.registry.views.announcements import LONGEST, SHORTEST, AnnouncementReceipt
from contracts.vocabulary import Role
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.repository import (
    Announcement,
    AnnouncementStore,
    Recipient,
    Recipients,
)
from services.registry.messaging.delivery.repository import Overtaken
from services.wording import fit_text

AT_ONCE = 1000


def dispatcher(principal: Principal) -> UUID:
    """Return the caller's account. Raises: Forbidden."""
    if principal.account is None or not principal.has(Role.DISPATCHER):
        raise Forbidden
    return principal.account


def announce(command: Announce, uow: UnitOfWork) -> AnnouncementReceipt:
    """发通知. Raises: Forbidden, UnknownPlace, a text's length."""
    by, today = dispatcher(uow.principal), local_day(uow.now)
    places = repository.names(uow.connection, command.places, on=today)
    persons = repository.residents(uow.connection, command.places, on=today)
    made = Announcement(
        announcement_id=command.announcement_id,
        places=places,
        text=fit_text(command.text, "text", SHORTEST, LONGEST),
        danger=command.danger,
        persons=len(persons),
        made_by=by,
        made_at=uow.now,
    )
    for each in persons:
        uow.store(Recipients).append(Recipient(made.announcement_id, each))
    return _tell(made, persons, uow)


def end(command: EndAnnouncement, uow: UnitOfWork) -> AnnouncementReceipt:
    """解除. Raises: Forbidden, NotFound, IllegalTransition, a text's length."""
    dispatcher(uow.principal)
    found = uow.store(AnnouncementStore).get(command.announcement_id)
    if found is None:
        raise NotFound
    if found.ended_at is not None:
        raise IllegalTransition("ended", "end")
    ended = replace(found, ending=fit_text(command.text, "text", SHORTEST, LONGEST), ended_at=uow.now)
    uow.store(Overtaken).append(ended.announcement_id)
    return _tell(ended, repository.told(uow.connection, found.announcement_id), uow)


def _tell(said: Announcement, persons: Sequence[UUID], uow: UnitOfWork) -> AnnouncementReceipt:
    uow.store(AnnouncementStore).put(said.announcement_id, said)
    over = said.ended_at is not None
    for first in range(0, len(persons), AT_ONCE):
        event = AnnouncementTold(
            announcement_id=said.announcement_id,
            persons=tuple(persons[first : first + AT_ONCE]),
            danger=said.danger,
            over=over,
            at=uow.now,
        )
        # At the end there are no more people than at the beginning, so each part follows its first event.
        subject = f"announcement:{said.announcement_id}:{first}"
        uow.outbox.event(event, subject=subject, sequence=2 if over else 1, ordering_key=subject)
    return AnnouncementReceipt(announcement_id=said.announcement_id, persons=len(persons))


COMMANDS: tuple[CommandRoute, ...] = (command(Announce, announce), command(EndAnnouncement, end))
