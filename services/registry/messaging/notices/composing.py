"""What a message looks like on each channel. Pure."""

from collections.abc import Collection, Mapping
from typing import NamedTuple
from uuid import uuid5

from msgspec.structs import replace

from contracts.notify.events import Notice
from services.registry.messaging.delivery.message import (
    Channel,
    Content,
    Email,
    Forwarded,
    StaffMessage,
    TemplateMessage,
    TextMessage,
    variable,
)

Contacts = Mapping[Channel, str]


class Composing(NamedTuple):
    """What the channels of this cell can carry.

    `approved` are the texts that have a template, for channels that need one. `site` is the client's address,
    for links.
    """

    channels: Collection[Channel]
    approved: Mapping[Channel, Collection[str]]
    site: str = ""


class Composed(NamedTuple):
    """A message on one channel; `notice` has the channels that are left."""

    notice: Notice
    channel: Channel
    content: Content


def composed(notice: Notice, contacts: Contacts, can: Composing) -> Composed | None:
    """Return a message for the first channel that reaches its recipient, or None if there is none."""
    for position, channel in enumerate(notice.channels):
        if channel not in contacts or channel not in can.channels:
            continue
        content = _content(notice, channel, contacts[channel], can)
        if content is not None:
            return Composed(replace(notice, channels=notice.channels[position + 1 :]), channel, content)
    return None


def _content(notice: Notice, channel: Channel, contact: str, can: Composing) -> Content | None:
    if notice.template not in can.approved.get(channel, (notice.template,)):
        return None
    link = f"{can.site}{notice.path}" if can.site else ""
    match channel:
        case Channel.SMS:
            mailing = notice.announcement_id and uuid5(notice.announcement_id, notice.template)
            return TextMessage(
                phone=contact, template=notice.template, values=_values(notice), mailing=mailing
            )
        case Channel.WECHAT:
            value = notice.number or variable(notice.text_zh, channel)
            return TemplateMessage(open_id=contact, template=notice.template, number=value, link=link)
        case Channel.WECOM:
            return StaffMessage(user_id=contact, text=notice.text_zh, link=link)
        case Channel.WEBHOOK:
            return Forwarded(
                to=contact,
                template=notice.template,
                text_zh=notice.text_zh,
                text_en=notice.text_en,
                link=link,
                urgent=notice.urgent,
            )
        case Channel.EMAIL:
            text = "\n\n".join(part for part in (notice.text_zh, notice.text_en, link) if part)
            subject = variable(notice.text_zh.partition("\n")[0], channel)
            return Email(address=contact, subject=subject, text=f"{text}\n")


def _values(notice: Notice) -> dict[str, str]:
    """Return the variables of an approved text. They are short, so a number has no code of the district."""
    if notice.announcement_id is not None:
        return {"text": variable(notice.text_zh, Channel.SMS)}
    district, _, rest = notice.number.partition("-")
    return {"number": rest or district} if notice.number else {}
