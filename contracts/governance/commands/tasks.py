"""Commands on the tasks that departments may give to residents' committees 准入清单."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.tasks import TaskCounts, TaskGround, TaskOutcome, TaskReceipt, TaskRequest
from contracts.limits import Code, described, limited, words
from contracts.registry.views.lists import ListColumn, ReleasedList
from contracts.vocabulary import Evidence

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
    request: TaskRequest | UnsetType = UNSET


class ReportTaskDone(GovernanceCommand[TaskReceipt]):
    """Report a task of your community as done. The day is public; the text is for the department."""

    method: ClassVar[str] = "report_task_done"
    worked_out: ClassVar[tuple[str, ...]] = ("counts",)
    command_id: UUID
    task_id: UUID
    text: Annotated[str, words(0, 5_000)] = ""
    counts: TaskCounts | UnsetType = UNSET
    evidence: tuple[Evidence, ...] | UnsetType = UNSET


class ReopenTask(GovernanceCommand[TaskReceipt]):
    """Reopen a task, giving a reason. Earlier reports are kept.

    The task's community and its department may send this command.
    """

    method: ClassVar[str] = "reopen_task"
    command_id: UUID
    task_id: UUID
    reason: Annotated[str, words(2, 5_000)]


class DisputeTask(GovernanceCommand[TaskReceipt]):
    """提出异议: dispute a task, which suspends its deadline until the district rules.

    A task can be ruled on only once for each ground.
    """

    method: ClassVar[str] = "dispute_task"
    command_id: UUID
    task_id: UUID
    ground: TaskGround
    reason: Annotated[str, words(2, 5_000)]


class RetractTaskDispute(GovernanceCommand[TaskReceipt]):
    """撤回异议: retract a dispute that has no ruling yet. The due date does not change."""

    method: ClassVar[str] = "retract_task_dispute"
    command_id: UUID
    task_id: UUID


class RuleOnTask(GovernanceCommand[TaskReceipt]):
    """裁定: rule on a disputed task. Its due date is extended by the days spent in dispute."""

    method: ClassVar[str] = "rule_on_task"
    command_id: UUID
    task_id: UUID
    ruling: TaskOutcome
    reason: Annotated[str, words(2, 5_000)]
    funding_fen: Annotated[
        int, limited(minimum=0, maximum=10**12), described("The new total, for `funded`.")
    ] = 0
    corrects: Annotated[bool, described("It replaces the last ruling, which stays on record.")] = False


class ReferTask(GovernanceCommand[TaskReceipt]):
    """提交联席会议: put a disputed task on a meeting's agenda, instead of ruling on it.

    The task's committee is invited. If the meeting closes without a resolution, the district has to rule.
    """

    method: ClassVar[str] = "refer_task"
    command_id: UUID
    task_id: UUID
    meeting_id: UUID


class ResolveTask(RuleOnTask):
    """Record or correct a meeting's resolution on a disputed task, which ends the dispute like a ruling."""

    method: ClassVar[str] = "resolve_task"
    meeting_id: UUID


class LinkTaskCanvass(GovernanceCommand[TaskReceipt]):
    """Link a task to the canvass whose results answer it."""

    method: ClassVar[str] = "link_task_canvass"
    command_id: UUID
    task_id: UUID
    canvass_id: UUID


class ReleaseTaskNames(GovernanceCommand[TaskReceipt]):
    """Give a task's department access to a list of residents in registry, replacing any earlier list."""

    method: ClassVar[str] = "release_task_names"
    command_id: UUID
    task_id: UUID
    released: ReleasedList
    columns: Annotated[tuple[ListColumn, ...], limited(minItems=1, maxItems=len(ListColumn))]
    reason: Annotated[str, words(2, 5_000)]


class RevokeTaskNames(GovernanceCommand[TaskReceipt]):
    """收回名单: end the department's access to the names released for a task."""

    method: ClassVar[str] = "revoke_task_names"
    command_id: UUID
    task_id: UUID
