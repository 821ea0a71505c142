"""Views of the joint conference 联席会议."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning
from contracts.governance.views.assemblies import WorkView
from contracts.governance.views.tasks import TaskDispute, TaskOutcome


class MeetingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a meeting, and those of the items on its agenda."""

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
    The gateway adds `is_private` to the same items; it is false only for a repair that is not confidential.
    `is_complaint` marks a complaint about staff.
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
    is_private: bool = True
    is_complaint: bool = False
    meaning: Meaning | UnsetType = UNSET


class CertifiedView(msgspec.Struct, frozen=True, kw_only=True):
    """A certified resolution and its case. Only an old one can lack `lead` and `due_on`."""

    resolution_id: UUID
    case_id: UUID
    grid: str
    category: str
    text: str
    recorded_at: datetime
    due_on: date | None = None
    lead: str | None = None


class Assignment(msgspec.Struct, frozen=True, kw_only=True):
    """The department or community that has to carry out a resolution, and its last day."""

    owner: str
    due_on: date


class AgendaTask(msgspec.Struct, frozen=True, kw_only=True):
    """A task that a department gave to a community, and whose dispute is on a meeting's agenda.

    The last ruling of its `dispute` is the meeting's resolution. `assignment` says who must carry that out,
    and by when; it is null until there is a resolution with a due day.
    """

    task_id: UUID
    department: str
    community: str
    text: str
    dispute: TaskDispute
    assignment: Assignment | None


class TaskResult(Assignment, frozen=True, kw_only=True):
    """The public resolution on a disputed task, without anybody's reasons."""

    text: str
    ruling: TaskOutcome


class MeetingNote(msgspec.Struct, frozen=True, kw_only=True):
    """A committee's reply to the notice of a meeting, or a correction of the meeting's record.

    A correction has no `community`. Its `text` is the reason, and `earlier` has the replaced values.
    """

    at: datetime
    text: str
    community: str | None = None
    attends: bool | None = None
    earlier: str | None = None


class MeetingView(msgspec.Struct, frozen=True, kw_only=True):
    """A meeting with its agenda and its other certified resolutions, oldest first.

    `members`, `present` and `quorum` are None until attendance is recorded. `invited` are the communities
    concerned, and `communities` those whose committees attended. `deferred` items were left undecided.
    """

    meeting_id: UUID
    held_on: date
    title: str
    items: tuple[AgendaItem, ...]
    certified: tuple[CertifiedView, ...] = ()
    tasks: tuple[AgendaTask, ...] = ()
    members: int | None = None
    present: int | None = None
    quorum: bool | None = None
    departments: tuple[str, ...] = ()
    communities: tuple[str, ...] = ()
    invited: tuple[str, ...] = ()
    venue: str = ""
    notes: tuple[MeetingNote, ...] = ()
    closed_at: datetime | None = None
    deferred: int = 0


class MeetingResult(msgspec.Struct, frozen=True, kw_only=True):
    """The public result of a closed meeting.

    To protect the reporters' privacy, an `adopted` case has only its department and date, and the other cases
    are only counted. `leads` has the departments of the `work`, by case.
    """

    meeting_id: UUID
    held_on: date
    title: str
    members: int | None
    present: int | None
    departments: tuple[str, ...]
    communities: tuple[str, ...]
    adopted: tuple[Assignment, ...]
    declined: int
    deferred: int
    work: tuple[WorkView, ...]
    leads: dict[UUID, str]
    tasks: tuple[TaskResult, ...]


class MeetingResults(msgspec.Struct, frozen=True, kw_only=True):
    """The results of the latest fifty meetings, newest first."""

    items: tuple[MeetingResult, ...]


class Agenda(msgspec.Struct, frozen=True, kw_only=True):
    """The items that wait for a meeting, oldest first, and all meetings, newest first."""

    waiting: tuple[AgendaItem, ...]
    meetings: tuple[MeetingView, ...]


class ResolutionTexts(msgspec.Struct, frozen=True, kw_only=True):
    """The texts of resolutions by their ids."""

    texts: dict[UUID, str]
