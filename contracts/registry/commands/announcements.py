"""Commands on announcements 通知 to everyone who lives in certain places."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import described, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.announcements import LONGEST, SHORTEST, AnnouncementReceipt, Places

Text = Annotated[str, words(SHORTEST, LONGEST)]


class Announce(RegistryCommand[AnnouncementReceipt]):
    """发通知: send an announcement to everyone who lives in these places, once per person."""

    method: ClassVar[str] = "announce"
    command_id: UUID
    announcement_id: UUID
    places: Places
    text: Text
    danger: Annotated[bool, described("It is sent at once, also at night.")] = False
    public: Annotated[bool, described("Anybody can read it until it is ended, without signing in.")] = False


class EndAnnouncement(RegistryCommand[AnnouncementReceipt]):
    """解除: end an announcement and notify its recipients."""

    method: ClassVar[str] = "end_announcement"
    command_id: UUID
    announcement_id: UUID
    text: Text
