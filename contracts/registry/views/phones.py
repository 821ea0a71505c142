"""Views of the phone numbers that staff have entered. Names and numbers are masked."""

from datetime import datetime, timedelta
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.vocabulary import Name

# An unconfirmed number votes online only if it was entered longer than this before the roll was frozen.
BEFORE_ROLL = timedelta(days=30)


class PhoneCheck(StrEnum):
    """Where the person showed their document and named the number."""

    AT_CENTRE = "at_centre"
    AT_HOME = "at_home"
    BY_VIDEO = "by_video"


class PhoneHolderView(msgspec.Struct, frozen=True, kw_only=True):
    """A person and their home; an owner who lives elsewhere has none."""

    person_id: UUID
    name: str
    home: Name | None


class PhoneChangeView(msgspec.Struct, frozen=True, kw_only=True):
    """A change of a person's number, with the names of the staff who made and confirmed it.

    `is_pending` means that the number is in use and unconfirmed. `vote_id` is a vote on whose roll the person
    was put around that time. `old_number_told` says whether a message to the old number could be queued; it
    is None if no message was needed.
    """

    change_id: UUID
    person: PhoneHolderView
    changed_at: datetime
    changed_by: str | None
    is_removal: bool
    is_pending: bool
    old_number_told: bool | None
    vote_id: UUID | None
    confirmed_at: datetime | None
    confirmed_by: str | None
    checked: PhoneCheck | None


class PhoneChanges(msgspec.Struct, frozen=True, kw_only=True):
    """A page of changes, newest first."""

    items: tuple[PhoneChangeView, ...]
    next_cursor: str | None


class SharedPhone(msgspec.Struct, frozen=True, kw_only=True):
    """A number with up to fifty of its holders. An owner who lives elsewhere counts as a household."""

    phone: str
    households: int
    holders: tuple[PhoneHolderView, ...]


class SharedPhones(msgspec.Struct, frozen=True, kw_only=True):
    """A page of shared phone numbers, beginning with those that the most households share."""

    items: tuple[SharedPhone, ...]
    next_cursor: str | None


class PhoneConfirmed(msgspec.Struct, frozen=True, kw_only=True):
    """The person whose number was confirmed."""

    person_id: UUID
