"""Queries about announcements 通知 to everyone who lives in certain places."""

from typing import Annotated, ClassVar

from contracts.limits import Code, described, limited
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.announcements import (
    MAX_ANNOUNCEMENT_LENGTH,
    AnnouncementPreview,
    Announcements,
    Places,
    PublicAnnouncements,
    TextAllowances,
)


class ListAnnouncements(RegistryQuery[Announcements]):
    """The announcements that were sent to you; for staff, those of the whole district.

    The staff of a community do not get what other communities have sent.
    """

    method: ClassVar[str] = "announcements"


class PreviewAnnouncement(RegistryQuery[AnnouncementPreview]):
    """Preview an announcement's audience, text and sending time."""

    method: ClassVar[str] = "preview_announcement"
    places: Places
    text: Annotated[str, limited(maxLength=MAX_ANNOUNCEMENT_LENGTH)] = ""
    danger: bool = False
    without_sms: bool = False


class ListPublicAnnouncements(RegistryQuery[PublicAnnouncements]):
    """The ongoing announcements that anybody may read."""

    method: ClassVar[str] = "public_announcements"
    place: (
        Annotated[Code, described("Only those for this place, a part of it, or what it lies in.")] | None
    ) = None


class ListTextAllowances(RegistryQuery[TextAllowances]):
    """Each community's allowance of text messages, and its use in this month."""

    method: ClassVar[str] = "text_allowances"
