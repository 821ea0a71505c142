"""Formats a notice for each delivery channel. Pure."""

from collections.abc import Collection, Mapping
from typing import NamedTuple
from uuid import UUID, uuid5

from msgspec.structs import replace

from contracts.notify.events import Notice
from services.registry.messaging.delivery.message import (
    ALL_CLEAR,
    ANNOUNCED,
    WARNED,
    Channel,
    Content,
    Email,
    StaffMessage,
    TemplateMessage,
    TextMessage,
    WebhookMessage,
    fit_to_channel,
)
from services.registry.messaging.delivery.sms_variables import fit_to_variable, remove_forbidden

Contacts = Mapping[Channel, str]


class ChannelConfig(NamedTuple):
    """The channels that this cell can use.

    For each channel that requires approved templates, `approved` lists the texts that have a template, and
    `by_subject` lists the texts whose template names a case by its subject instead of its number. `site` is
    the web client's URL, for links. `signature` ends an e-mail. `district` is the district's name for WeChat,
    WeCom and the webhook. `time` is the local time in WeChat's format.
    """

    channels: Collection[Channel]
    approved: Mapping[Channel, Collection[str]]
    by_subject: Mapping[Channel, Collection[str]]
    site: str = ""
    signature: str = ""
    district: str = ""
    time: str = ""


class ComposedMessage(NamedTuple):
    """A message formatted for one channel; `notice` lists the remaining fallback channels."""

    notice: Notice
    channel: Channel
    content: Content


def compose(notice: Notice, contacts: Contacts, config: ChannelConfig) -> ComposedMessage | None:
    """Return a message for the first channel that reaches its recipient, or None if there is none."""
    for position, channel in enumerate(notice.channels):
        if channel not in contacts or channel not in config.channels:
            continue
        content = _format_for_channel(notice, channel, contacts[channel], config)
        if content is not None:
            return ComposedMessage(
                replace(notice, channels=notice.channels[position + 1 :]), channel, content
            )
    return None


def compose_all(notice: Notice, contacts: Contacts, config: ChannelConfig) -> list[ComposedMessage]:
    """Return the messages to send now: one on every channel if the notice is urgent, else at most one.

    An urgent notice uses every channel, because a message that a vendor accepts may still fail to wake the
    recipient.
    """
    notices = [replace(notice, channels=(each,)) for each in notice.channels] if notice.urgent else [notice]
    return [found for each in notices if (found := compose(each, contacts, config))]


def _format_for_channel(
    notice: Notice, channel: Channel, contact: str, config: ChannelConfig
) -> Content | None:
    """Build a notice's message for one channel; None if the channel has no approved template for it."""
    if notice.template not in config.approved.get(channel, (notice.template,)):
        return None
    link = f"{config.site}{notice.path}" if config.site else ""
    by_subject = notice.template in config.by_subject.get(channel, ())
    match channel:
        case Channel.SMS:
            mailing = notice.announcement_id and uuid5(notice.announcement_id, notice.template)
            values = _build_template_values(notice, by_subject=by_subject)
            warning = remove_forbidden(notice.text_zh) if notice.template == WARNED else ""
            return TextMessage(
                phone=contact, template=notice.template, values=values, mailing=mailing, warning=warning
            )
        case Channel.WECHAT:
            return TemplateMessage(
                open_id=contact,
                template=notice.template,
                number=notice.number,
                link=link,
                subject=notice.subject_zh,
                text=fit_to_channel(notice.text_zh, channel),
                sender=config.district,
                at=config.time,
                warning=notice.text_zh if notice.urgent and notice.template != ALL_CLEAR else "",
            )
        case Channel.WECOM:
            sender = f"【{config.district}】" if config.district else ""
            return StaffMessage(user_id=contact, text=sender + notice.text_zh, link=link)
        case Channel.WEBHOOK:
            return WebhookMessage(
                to=contact,
                template=notice.template,
                text_zh=notice.text_zh,
                text_en=notice.text_en,
                link=link,
                urgent=notice.urgent,
                district=config.district,
            )
        case Channel.EMAIL:
            text = "\n\n".join(
                part for part in (notice.text_zh, notice.text_en, link, config.signature) if part
            )
            subject = fit_to_channel(notice.text_zh.partition("\n")[0], channel)
            return Email(address=contact, subject=subject, text=f"{text}\n")


def _build_template_values(notice: Notice, *, by_subject: bool) -> dict[str, str]:
    """Return the variables of an SMS template; case numbers drop the district prefix to fit."""
    if notice.announcement_id is not None:
        return {"text": fit_to_variable(notice.text_zh, is_warning=notice.template == WARNED)}
    district, _, rest = notice.number.partition("-")
    if by_subject:
        return {"subject": fit_to_variable(notice.subject_zh) or rest or district}
    return {"number": rest or district} if notice.number else {}


def compose_sample_announcement(
    text: str, channel: Channel, contact: str, config: ChannelConfig, *, danger: bool
) -> Content | None:
    """Return an announcement as it would be sent on a channel; None if the channel has no template for it."""
    unused = UUID(int=0)
    notice = Notice(
        notice_id=unused,
        person_id=unused,
        announcement_id=unused,
        template=WARNED if danger else ANNOUNCED,
        channels=(channel,),
        number="",
        text_zh=text,
        text_en="",
        path="/",
        urgent=danger,
    )
    return _format_for_channel(notice, channel, contact, config)
