"""Views of the tasks that departments may give to residents' committees 准入清单."""

from datetime import date, datetime
from uuid import UUID

import msgspec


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
    """A task that a department has given to a residents' committee; `paused` while its money is late."""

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


class TaskReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report that a task is done, or the reason why it is not; `role` is that of its writer."""

    at: datetime
    done: bool
    role: str
    text: str


class OwnTask(TaskView, frozen=True, kw_only=True):
    """A task with its reports, oldest first, which only the community and the department read."""

    reports: tuple[TaskReport, ...]


class OwnTasks(msgspec.Struct, frozen=True, kw_only=True):
    """The open tasks, the most pressing first, and then those done last; at most 500."""

    items: tuple[OwnTask, ...]


class TaskPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of tasks, newest first."""

    items: tuple[TaskView, ...]
    next_cursor: str | None
