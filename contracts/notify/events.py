"""What notify asks registry to send: registry has the phones and addresses.

Subject and ordering key are the id of the batch, so that each event is the only one about its subject.
"""

from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.vocabulary import DeliveryChannel


class Notice(msgspec.Struct, frozen=True, kw_only=True):
    """A message to a person, to be sent by the first of `channels` that carries it.

    `template` names the text, for channels that only send approved ones. `path` is its page in the client. If
    it is `mandatory`, the next channel is tried after a failure. What is `urgent` is also sent at night.
    Registry has the text of an announcement.
    """

    notice_id: UUID
    person_id: UUID
    template: str
    channels: tuple[DeliveryChannel, ...]
    number: str
    text_zh: str
    text_en: str
    path: str
    mandatory: bool = False
    urgent: bool = False
    announcement_id: UUID | None = None


class NoticesDue(msgspec.Struct, frozen=True, kw_only=True):
    """Messages that are to leave the system now."""

    type: ClassVar[str] = "notify.notices.due.v1"
    notices: tuple[Notice, ...]


class NoticesChosen(msgspec.Struct, frozen=True, kw_only=True):
    """By which channels somebody wants the messages that can be declined; it applies to those that wait."""

    type: ClassVar[str] = "notify.notices.chosen.v1"
    person_id: UUID
    channels: tuple[DeliveryChannel, ...]


class MessagesStored(msgspec.Struct, frozen=True, kw_only=True):
    """These people have a new message that is not about a case, for their open pages."""

    type: ClassVar[str] = "notify.messages.stored.v1"
    recipients: tuple[UUID, ...]


ALL = (NoticesDue, NoticesChosen, MessagesStored)
