"""Query handlers that list announcements."""

import msgspec

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.registry.queries.announcements import (
    ListAnnouncements,
    ListPublicAnnouncements,
)
from contracts.registry.views.announcements import (
    Announcements,
    AnnouncementView,
    PublicAnnouncement,
    PublicAnnouncements,
)
from contracts.vocabulary import Role
from services.registry.messaging.announcements import repository


def announcements(database: Database, principal: Principal, _query: ListAnnouncements) -> Announcements:
    """Return the announcements that concern the caller. Raises: Forbidden."""
    if principal.account is None:
        raise Forbidden
    is_staff = bool(principal.roles - {Role.RESIDENT})
    with database.reading() as connection:
        found = repository.latest(connection, told_to=None if is_staff else principal.account)
    return Announcements(items=msgspec.convert(found, tuple[AnnouncementView, ...], from_attributes=True))


def public_announcements(database: Database, query: ListPublicAnnouncements) -> PublicAnnouncements:
    """Return what anybody may read; no sign-in is needed."""
    with database.reading() as connection:
        found = repository.public(connection, query.place)
    return PublicAnnouncements(
        items=msgspec.convert(found, tuple[PublicAnnouncement, ...], from_attributes=True)
    )


QUERIES = (
    answer(ListAnnouncements, announcements),
    answer_anyone(ListPublicAnnouncements, public_announcements),
)
