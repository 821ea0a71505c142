"""Query handlers that list announcements."""

import msgspec

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.registry.queries.announcements import (
    ListAnnouncements,
    ListPublicAnnouncements,
    ListTextAllowances,
)
from contracts.registry.views.announcements import (
    Announcements,
    AnnouncementView,
    PublicAnnouncement,
    PublicAnnouncements,
    TextAllowances,
)
from contracts.vocabulary import Role
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.allowance import list_allowances


def list_announcements(database: Database, principal: Principal, _query: ListAnnouncements) -> Announcements:
    """Return the announcements that concern the caller. Raises: Forbidden."""
    if principal.account is None:
        raise Forbidden
    is_staff = bool(principal.roles - {Role.RESIDENT})
    with database.reading() as connection:
        # A department may be the property company that a community's notice is about.
        is_limited = principal.communities or principal.has(Role.DEPARTMENT)
        if is_staff and is_limited and not principal.has(Role.DISPATCHER):
            found = repository.list_latest_of_communities(connection, principal.communities)
        else:
            found = repository.list_latest(connection, told_to=None if is_staff else principal.account)
    return Announcements(items=msgspec.convert(found, tuple[AnnouncementView, ...], from_attributes=True))


def list_public_announcements(database: Database, query: ListPublicAnnouncements) -> PublicAnnouncements:
    """Return the public announcements; no sign-in is needed."""
    with database.reading() as connection:
        found = repository.list_public(connection, query.place)
    return PublicAnnouncements(
        items=msgspec.convert(found, tuple[PublicAnnouncement, ...], from_attributes=True)
    )


def list_text_allowances(
    database: Database, principal: Principal, _query: ListTextAllowances
) -> TextAllowances:
    """Return every community's allowance of text messages. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        found = list_allowances(connection, to_local_day(cell_now(connection)))
    return TextAllowances(items=tuple(each.view for each in found.values()))


QUERIES = (
    answer(ListTextAllowances, list_text_allowances),
    answer(ListAnnouncements, list_announcements),
    answer_anyone(ListPublicAnnouncements, list_public_announcements),
)
