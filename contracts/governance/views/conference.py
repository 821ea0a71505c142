"""Views of the joint conference 联席会议."""

from datetime import date, datetime
from uuid import UUID

import msgspec


class MeetingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a new meeting, and those of the items on its agenda."""

    meeting_id: UUID
    items: tuple[UUID, ...]


class AttendanceReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """Whether more than half of the members are present; otherwise nothing can be decided."""

    meeting_id: UUID
    quorum: bool


class ResolutionReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id and the outcome of a recorded resolution."""

    resolution_id: UUID
    item_id: UUID
    outcome: str


class CertifiedReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The ids of a certified resolution and of the case created from it."""

    resolution_id: UUID
    case_id: UUID


class AgendaItem(msgspec.Struct, frozen=True, kw_only=True):
    """An escalated case on the agenda; `meeting_id` is None while it waits for a meeting.

    `excerpt` is how the report begins. The gateway adds it to the first hundred items; it is None for others.
    """

    item_id: UUID
    case_id: UUID
    number: str
    category: str
    community: str
    escalated_at: datetime
    meeting_id: UUID | None
    outcome: str | None
    resolution_id: UUID | None
    lead: str | None
    due_on: date | None
    text: str | None
    excerpt: str | None = None


class CertifiedView(msgspec.Struct, frozen=True, kw_only=True):
    """A certified resolution and its case."""

    resolution_id: UUID
    case_id: UUID
    grid: str
    category: str
    text: str
    recorded_at: datetime
    due_on: date | None = None


class MeetingView(msgspec.Struct, frozen=True, kw_only=True):
    """A meeting with its agenda and its other certified resolutions, oldest first.

    `members`, `present` and `quorum` are None until attendance is recorded.
    """

    meeting_id: UUID
    held_on: date
    title: str
    items: tuple[AgendaItem, ...]
    certified: tuple[CertifiedView, ...] = ()
    members: int | None = None
    present: int | None = None
    quorum: bool | None = None
    departments: tuple[str, ...] = ()


class Agenda(msgspec.Struct, frozen=True, kw_only=True):
    """The items that wait for a meeting, oldest first, and all meetings, newest first."""

    waiting: tuple[AgendaItem, ...]
    meetings: tuple[MeetingView, ...]


class ResolutionTexts(msgspec.Struct, frozen=True, kw_only=True):
    """The words of resolutions by their ids."""

    texts: dict[UUID, str]
