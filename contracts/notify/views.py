"""Views of a person's messages."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.vocabulary import DeliveryChannel


class ReadReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The messages that are marked as read."""

    message_ids: tuple[UUID, ...]


class NotificationSettings(msgspec.Struct, frozen=True, kw_only=True):
    """A person's settings for notifications on external channels.

    `channels` lists the channels in the order in which they are tried. `reached_by` lists the channels that
    can reach the person now; the others lack an address or are not set up here. If `optional` is false, only
    messages that need an answer or have legal effect are sent. If `daily` is true, the optional messages are
    combined into one message in the evening.
    """

    channels: tuple[DeliveryChannel, ...]
    reached_by: tuple[DeliveryChannel, ...]
    optional: bool
    daily: bool


class MessageView(msgspec.Struct, frozen=True, kw_only=True):
    """An in-app message 站内信. `template` names its text in the client's catalogue.

    A message that is not about a case has no `number`, and its `case_id` names what it is about.
    If `danger` is true, the message says that a life may be in danger. `path` is the page of the
    topic, consultation, small hearing, election, task or joint conference that it is about.
    """

    message_id: UUID
    template: str
    text_zh: str
    text_en: str
    case_id: UUID
    number: str
    at: datetime
    read: bool
    vote_id: UUID | None = None
    danger: bool = False
    path: str | None = None


class MessagePage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a person's messages, newest first."""

    items: tuple[MessageView, ...]
    next_cursor: str | None
    unread: int


class TextPreview(msgspec.Struct, frozen=True, kw_only=True):
    """A message text. Its `kind` is `urgent`, `mandatory` or `optional`; None if it is in-app only."""

    template: str
    kind: str | None
    text_zh: str
    text_en: str


class TextPreviews(msgspec.Struct, frozen=True, kw_only=True):
    """Every text, the most pressing kinds first."""

    items: tuple[TextPreview, ...]
