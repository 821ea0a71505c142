"""Commands on the tasks that departments may give to residents' committees 准入清单."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.tasks import TaskReceipt
from contracts.limits import Code, described, limited, words

_FundingOn = Annotated[date, described("By when the money arrives; by default within 30 days.")]


class ProposeTask(GovernanceCommand[TaskReceipt]):
    """Ask a residents' committee to take on a task; only kinds on the entry list are accepted.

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


class ReportTaskDone(GovernanceCommand[TaskReceipt]):
    """Report a task of your community as done. The day is public; the text is for the department."""

    method: ClassVar[str] = "report_task_done"
    command_id: UUID
    task_id: UUID
    text: Annotated[str, words(0, 5_000)] = ""


class ReopenTask(GovernanceCommand[TaskReceipt]):
    """Say why a task is not done after all, as its committee or its department. Earlier reports stay."""

    method: ClassVar[str] = "reopen_task"
    command_id: UUID
    task_id: UUID
    reason: Annotated[str, words(2, 5_000)]
