"""Views of announcements 通知 to everyone who lives in certain places."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import Code, described, limited
from contracts.vocabulary import Name

SHORTEST, LONGEST = 1, 300
Places = Annotated[
    tuple[Code, ...],
    limited(minItems=1, maxItems=200),
    described("Communities, grids, buildings or doorways."),
]


class AnnouncementReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement after a command; `persons` are told."""

    announcement_id: UUID
    persons: int


class AnnouncementView(msgspec.Struct, frozen=True, kw_only=True):
    """An announcement; `ending` was said when it was over."""

    announcement_id: UUID
    places: tuple[Name, ...]
    text: str
    danger: bool
    persons: int
    made_at: datetime
    ending: str | None
    ended_at: datetime | None


class Announcements(msgspec.Struct, frozen=True, kw_only=True):
    """Those that are not over, then the latest others: a hundred at most."""

    items: tuple[AnnouncementView, ...]


class AnnouncementPreview(msgspec.Struct, frozen=True, kw_only=True):
    """Whom an announcement would reach, and what of its text fits into the channels that are set up.

    Nobody in the `unreached` households is sent anything. It is sent at `not_before` if it is night now.
    """

    households: int
    persons: int
    unreached: int
    sms: str | None
    wechat: str | None
    not_before: datetime | None
