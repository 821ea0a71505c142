"""Commands on announcements 通知 to everyone who lives in certain places."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.announcements import (
    MAX_ANNOUNCEMENT_LENGTH,
    MIN_ANNOUNCEMENT_LENGTH,
    AnnouncementReceipt,
    Places,
    TextAllowance,
)

Text = Annotated[str, words(MIN_ANNOUNCEMENT_LENGTH, MAX_ANNOUNCEMENT_LENGTH)]


class Announce(RegistryCommand[AnnouncementReceipt]):
    """发通知: send an announcement to everyone who lives in these places, once per person.

    Clerks and committees can send only to their own community, and cannot announce a danger.
    """

    method: ClassVar[str] = "announce"
    command_id: UUID
    announcement_id: UUID
    places: Places
    text: Text
    danger: Annotated[bool, described("It is sent at once, also at night.")] = False
    public: Annotated[bool, described("Anybody can read it until it is ended, without signing in.")] = False
    without_sms: Annotated[bool, described("No text message is sent, unless there is danger.")] = False


class EndAnnouncement(RegistryCommand[AnnouncementReceipt]):
    """解除: end an announcement and notify its recipients."""

    method: ClassVar[str] = "end_announcement"
    command_id: UUID
    announcement_id: UUID
    text: Text


class SetTextAllowance(RegistryCommand[TextAllowance]):
    """Set how many text messages a community may use for announcements each month, starting this month."""

    method: ClassVar[str] = "set_text_allowance"
    command_id: UUID
    community: Code
    monthly_texts: Annotated[int, limited(minimum=0, maximum=1_000_000)]
