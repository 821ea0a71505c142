"""The preview of an announcement: whom it reaches, and what each channel shows of it."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.registry.queries.announcements import (
    PreviewAnnouncement,
)
from contracts.registry.views.announcements import (
    AnnouncementPreview,
)
from services.quiet_hours import is_day, postpone_to_daytime
from services.registry.messaging.announcements import repository
from services.registry.messaging.announcements.allowance import list_allowances
from services.registry.messaging.announcements.handlers import check_may_announce, get_sending_community
from services.registry.messaging.delivery.message import (
    ANNOUNCED,
    WARNED,
    Channel,
    TemplateMessage,
    TextMessage,
)
from services.registry.messaging.delivery.settings import get_delivery_settings
from services.registry.messaging.delivery.sms_variables import list_applied_changes
from services.registry.messaging.delivery.warning_layout import is_complete
from services.registry.messaging.delivery.wechat import Wechat
from services.registry.messaging.notices.composing import ChannelConfig, compose_sample_announcement
from services.registry.messaging.sender import find_sms_client, get_clients


def preview_announcement(
    database: Database, principal: Principal, query: PreviewAnnouncement
) -> AnnouncementPreview:
    """Return how many people an announcement would reach, with which text, and when.

    Raises: Forbidden, UnknownPlace.
    """
    community = get_sending_community(principal)
    settings = get_delivery_settings()
    template = WARNED if query.danger else ANNOUNCED
    channels = [each for each in settings.channels if template in settings.approved.get(each, (template,))]
    with database.reading() as connection:
        now = cell_now(connection)
        repository.load_place_names(connection, query.places, on=to_local_day(now))
        check_may_announce(connection, community, query)
        allowance = list_allowances(connection, to_local_day(now)).get(community) if community else None
        by_sms = query.danger or not query.without_sms
        texts = (
            repository.count_max_texts(connection, query.places, on=to_local_day(now))
            if allowance and by_sms
            else 0
        )
        by_sms = by_sms and (allowance is None or texts <= allowance.left)
        channels = [each for each in channels if by_sms or each != Channel.SMS]
        audience = repository.count_audience(
            connection, query.places, on=to_local_day(now), channels=channels
        )
    sms = _preview_fields(query, Channel.SMS) if by_sms else None
    wechat = _preview_fields(query, Channel.WECHAT)
    return AnnouncementPreview(
        households=audience.households,
        persons=audience.persons,
        unreached=audience.households - audience.reached,
        sms=None if sms is None else "\n".join(sms),
        sms_changes=list_applied_changes(query.text, sms or ()),
        wechat=None if wechat is None else "\n".join(wechat),
        wechat_shortened=bool(wechat and not is_complete(query.text, wechat)),
        not_before=None if query.danger or is_day(now) else postpone_to_daytime(now),
        texts=texts,
        texts_left=allowance.left if allowance else None,
    )


def _preview_fields(query: PreviewAnnouncement, channel: Channel) -> list[str] | None:
    """Return what the fields of a channel's template would show of the text; None without a template."""
    # Any name keeps the text out of a field for the sender.
    config = ChannelConfig((channel,), get_delivery_settings().approved, {}, district="-")
    match compose_sample_announcement(query.text, channel, "", config, danger=query.danger):
        case TextMessage() as message if sms := find_sms_client():
            return sms.preview(message)
        case TemplateMessage() as message if isinstance(client := get_clients()[TemplateMessage], Wechat):
            return client.preview(message)
    return None


QUERIES = (answer(PreviewAnnouncement, preview_announcement),)
