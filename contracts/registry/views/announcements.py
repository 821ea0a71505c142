"""Views of announcements 通知 to everyone who lives in certain places."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import Code, described, limited
from contracts.vocabulary import Name

MIN_ANNOUNCEMENT_LENGTH, MAX_ANNOUNCEMENT_LENGTH = 1, 300
Places = Annotated[
    tuple[Code, ...],
    limited(minItems=1, maxItems=200),
    described("Communities, grids, buildings or doorways."),
]


class AnnouncementReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement after a command; `persons` is the number of recipients."""

    announcement_id: UUID
    persons: int


class AnnouncementView(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement; `ending` is the text that was sent when it ended.

    `community` is the sender, and is None if the district sent the announcement. An announcement with an
    `incident_id` ends automatically.
    """

    announcement_id: UUID
    places: tuple[Name, ...]
    text: str
    danger: bool
    persons: int
    made_at: datetime
    ending: str | None
    ended_at: datetime | None
    public: bool = False
    community: str | None = None
    without_sms: bool = False
    incident_id: UUID | None = None


class Announcements(msgspec.Struct, frozen=True, kw_only=True):
    """Up to a hundred announcements: ongoing ones first, then the latest."""

    items: tuple[AnnouncementView, ...]


class SmsChange(StrEnum):
    """A providers' rule that makes a text message differ from the announcement."""

    LINK = "link"
    PHONE = "phone"
    BRACKETS = "brackets"
    LENGTH = "length"


class AnnouncementPreview(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement's audience, and its text as shortened for each configured channel.

    The `unreached` households have no usable channel. At night, sending is delayed until `not_before`. `sms`
    and `wechat` have a line for each field of the template, and are empty if the template has no field for
    the text. `wechat_shortened` is true if WeChat leaves something out. For a community, `texts` is the
    maximum number of text messages needed for the announcement and its ending. If that is more than
    `texts_left` of the month's allowance, no text message is sent.
    """

    households: int
    persons: int
    unreached: int
    sms: str | None
    wechat: str | None
    not_before: datetime | None
    sms_changes: tuple[SmsChange, ...] = ()
    wechat_shortened: bool = False
    texts: int = 0
    texts_left: int | None = None


class PublicAnnouncement(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement as anybody may read it."""

    announcement_id: UUID
    places: tuple[Name, ...]
    text: str
    danger: bool
    made_at: datetime


class PublicAnnouncements(msgspec.Struct, frozen=True, kw_only=True):
    """Up to a hundred ongoing announcements: dangers first, then the latest."""

    items: tuple[PublicAnnouncement, ...]


class TextAllowance(msgspec.Struct, frozen=True, kw_only=True):
    """短信额度: how many text messages a community may send in a month, and has `used` in this one."""

    community: str
    monthly_texts: int
    used: int


class TextAllowances(msgspec.Struct, frozen=True, kw_only=True):
    """The allowance of each community, by code."""

    items: tuple[TextAllowance, ...]
