"""Query handlers that list and preview announcements."""

import msgspec

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.registry.queries.announcements import (
    ListAnnouncements,
    ListPublicAnnouncements,
    PreviewAnnouncement,
)
from contracts.registry.views.announcements import (
    AnnouncementPreview,
    Announcements,
    AnnouncementView,
    PublicAnnouncement,
    PublicAnnouncements,
)
from contracts.vocabulary import Role
from services.quiet_hours import by_day, is_day
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.handlers import require_dispatcher
from services.registry.messaging.delivery.message import ANNOUNCED, WARNED, Channel, fit_to_channel
from services.registry.messaging.delivery.settings import delivery_settings
from services.registry.messaging.delivery.sms_variables import as_variable, changes_to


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


def preview(database: Database, principal: Principal, query: PreviewAnnouncement) -> AnnouncementPreview:
    """Return how many people an announcement would reach, with which text, and when.

    Raises: Forbidden, UnknownPlace.
    """
    require_dispatcher(principal)
    settings, template = delivery_settings(), WARNED if query.danger else ANNOUNCED
    channels = [each for each in settings.channels if template in settings.approved.get(each, (template,))]
    with database.reading() as connection:
        now = cell_now(connection)
        repository.place_names(connection, query.places, on=local_day(now))
        audience = repository.audience(connection, query.places, on=local_day(now), channels=channels)
    return AnnouncementPreview(
        households=audience.households,
        persons=audience.persons,
        unreached=audience.households - audience.reached,
        sms=as_variable(query.text) if Channel.SMS in channels else None,
        sms_changes=changes_to(query.text) if Channel.SMS in channels else (),
        wechat=fit_to_channel(query.text, Channel.WECHAT) if Channel.WECHAT in channels else None,
        not_before=None if query.danger or is_day(now) else by_day(now),
    )


QUERIES = (
    answer(ListAnnouncements, announcements),
    answer(PreviewAnnouncement, preview),
    answer_anyone(ListPublicAnnouncements, public_announcements),
)
