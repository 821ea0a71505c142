"""The tasks that departments may give to residents' committees: only those on the entry list 准入清单."""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.commands.governance import GovernanceCommand
from contracts.limits import Code, described, limited, words

_FundingOn = Annotated[date, described("By when the money arrives; by default within 30 days.")]


class TaskReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a task."""

    task_id: UUID


class ProposeTask(GovernanceCommand[TaskReceipt]):
    """Ask a residents' committee for help; what is not on the entry list is refused.

    `funding_fen` is the money that goes with the task 费随事转, in fen.
    """

    method: ClassVar[str] = "propose_task"
    command_id: UUID
    task_id: UUID
    community: Code
    item: Annotated[Code, described("A code of `GET /tasks/entry-list`.")]
    text: Annotated[str, words(2, 5_000)]
    due_on: date
    funding_fen: Annotated[int, limited(minimum=0, maximum=10**12)] = 0
    funding_on: _FundingOn | UnsetType | None = UNSET


COMMANDS = (ProposeTask,)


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


class TaskPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of tasks, newest first."""

    items: tuple[TaskView, ...]
    next_cursor: str | None
