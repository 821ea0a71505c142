"""Views of the tasks that departments may give to residents' committees 准入清单."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import words
from contracts.registry.views.canvasses import MAX_QUESTION_LENGTH, CanvassCounts, CanvassSubject
from contracts.registry.views.lists import ListColumn, PeopleFilter
from contracts.vocabulary import Evidence


class TaskKind(StrEnum):
    """Work that the service centre does with the register."""

    CHECK = "check"  # 上门排查
    LIST = "list"  # 人数或名单


class TaskRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A check of `subject` with `questions`, or a list of `people`. Only a list can ask for names."""

    kind: TaskKind
    subject: CanvassSubject = CanvassSubject.PEOPLE
    questions: tuple[Annotated[str, words(2, MAX_QUESTION_LENGTH)], ...] = ()
    people: PeopleFilter | None = None
    wants_names: bool = False


class TaskPeople(PeopleFilter, frozen=True, kw_only=True):
    """The residents whom a task is about."""


class TaskRequestView(TaskRequest, frozen=True, kw_only=True):
    """The check or list that a task asks for."""

    people: TaskPeople | None = None


class TaskCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The results of a check, or how many people and households are on a list."""

    check: CanvassCounts | None = None
    people: int | None = None
    households: int | None = None


class TaskGround(StrEnum):
    """Why a committee disputes a task."""

    OFF_LIST = "off_list"  # 不在准入清单内
    UNFUNDED = "unfunded"  # 经费不足


class TaskOutcome(StrEnum):
    """How the district rules on a disputed task."""

    WITHDRAWN = "withdrawn"  # 撤销
    CONFIRMED = "confirmed"  # 维持
    FUNDED = "funded"  # 追加经费


class TaskRuling(msgspec.Struct, frozen=True, kw_only=True):
    """A ruling by the account `by`, and the task's funding after it.

    `due_on` is the day by which it is to be carried out, if that is on record.
    """

    at: datetime
    by: UUID
    ruling: TaskOutcome
    reason: str
    funding_fen: int
    due_on: date | None = None


class TaskDispute(msgspec.Struct, frozen=True, kw_only=True):
    """A committee's objection to a task, with the task's funding at that time.

    Each of the `rulings` corrects the ruling before it. With a `meeting_id`, that joint conference decides.
    """

    at: datetime
    ground: TaskGround
    reason: str
    funding_fen: int
    funding_on: date
    rulings: tuple[TaskRuling, ...] = ()
    retracted_at: datetime | None = None
    meeting_id: UUID | None = None


class TaskRelease(msgspec.Struct, frozen=True, kw_only=True):
    """The release of a list of names to the department by the account `by`; `people` counts the names."""

    release_id: UUID
    at: datetime
    by: UUID
    people: int
    columns: tuple[ListColumn, ...]
    reason: str
    until: datetime
    revoked_at: datetime | None = None


class TaskReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a task."""

    task_id: UUID


class EntryView(msgspec.Struct, frozen=True, kw_only=True):
    """A kind of task, and the departments that may give it."""

    code: str
    name_zh: str
    name_en: str
    departments: tuple[str, ...]
    basis: str


class EntryList(msgspec.Struct, frozen=True, kw_only=True):
    """The entry list in its official order."""

    items: tuple[EntryView, ...]


class TaskView(msgspec.Struct, frozen=True, kw_only=True):
    """A task that a department has given to a residents' committee.

    `paused` is true while the task is paused because its funding is late. `disputed_at` is set while a
    dispute awaits its ruling.
    """

    task_id: UUID
    department: str
    community: str
    item: str
    text: str
    due_on: date
    funding_fen: int
    proposed_at: datetime
    paused: bool = False
    done_at: datetime | None = None
    disputed_at: datetime | None = None
    withdrawn_at: datetime | None = None


class TaskReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report that a task is done, or the reason why it is not; `role` is that of its writer."""

    at: datetime
    done: bool
    role: str
    text: str
    counts: TaskCounts | None = None
    evidence: tuple[Evidence, ...] = ()
    by: UUID | None = None


class OwnTask(TaskView, frozen=True, kw_only=True):
    """A task with its reports, oldest first, which only the community and the department read.

    `rule_by` is the day by which the district must rule on its open dispute.
    """

    reports: tuple[TaskReport, ...]
    request: TaskRequestView | None = None
    canvass_id: UUID | None = None
    disputes: tuple[TaskDispute, ...] = ()
    releases: tuple[TaskRelease, ...] = ()
    rule_by: date | None = None


class OwnTasks(msgspec.Struct, frozen=True, kw_only=True):
    """At most 500 tasks: the open ones, most pressing first, and then the most recently finished ones."""

    items: tuple[OwnTask, ...]


class TaskPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of tasks, newest first."""

    items: tuple[TaskView, ...]
    next_cursor: str | None


class TaskBurden(msgspec.Struct, frozen=True, kw_only=True):
    """What a department has asked of communities. The amounts leave withdrawn tasks out."""

    department: str
    tasks: int
    communities: int
    funding_fen: int
    arrived_fen: int
    disputed: int
    withdrawn: int


class TaskBurdens(msgspec.Struct, frozen=True, kw_only=True):
    """The departments that have given tasks, the one with most first."""

    items: tuple[TaskBurden, ...]
