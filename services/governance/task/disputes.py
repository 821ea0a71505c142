"""A committee's dispute of a task, and the district's ruling on it. Pure."""

from datetime import date, datetime
from uuid import UUID

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.tasks import DisputeTask, RuleOnTask
from contracts.governance.views.tasks import TaskDispute, TaskOutcome, TaskRuling
from services.governance.task.task import (
    MAX_FUNDING_FEN,
    MAX_TEXT_LENGTH,
    MIN_TEXT_LENGTH,
    MONEY_WITHIN,
    Task,
    require_open,
    revoke_names,
)
from services.wording import fit_text

_CHANGED = "this dispute has changed; reload the page to see how it stands"


def dispute(task: Task, command: DisputeTask, *, now: datetime) -> Task:
    """提出异议: dispute a task, which suspends its deadline. Raises: Conflict, TextTooShort, TextTooLong."""
    require_open(task)
    if any(each.rulings and each.ground is command.ground for each in task.disputes):
        raise Conflict("the district has ruled on this ground; ask an inspector to correct the ruling")
    raised = TaskDispute(
        at=now,
        ground=command.ground,
        reason=fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        funding_fen=task.funding_fen,
        funding_on=task.money_due_on,
    )
    return replace(task, disputed_at=now, disputes=(*task.disputes, raised))


def retract(task: Task, *, now: datetime) -> Task:
    """撤回异议: retract a dispute.

    The deadline is not extended, so that a committee cannot gain time by disputing a task.

    Raises: Conflict.
    """
    index = _find_dispute(task, ruled=False)
    return _end_dispute(task, index, replace(task.disputes[index], retracted_at=now))


def refer(task: Task, meeting_id: UUID | None) -> Task:
    """提交联席会议: refer the open dispute to a meeting; with None, give it back to the district.

    Raises: Conflict.
    """
    index = _find_dispute(task, ruled=False)
    referred = replace(task.disputes[index], meeting_id=meeting_id)
    return replace(task, disputes=(*task.disputes[:index], referred, *task.disputes[index + 1 :]))


def list_referred(task: Task, meeting_id: UUID) -> list[TaskDispute]:
    """Return the disputes of a task that are on a meeting's agenda."""
    return [each for each in task.disputes if each.meeting_id == meeting_id and not each.retracted_at]


def rule_on_dispute(
    task: Task,
    command: RuleOnTask,
    *,
    arrived_fen: int,
    by: UUID,
    now: datetime,
    meeting_id: UUID | None = None,
) -> Task:
    """裁定: rule on a dispute, or correct the last ruling; `meeting_id` is the conference that does so.

    Raises: Conflict, Invalid, a text's length.
    """
    index = _find_dispute(task, ruled=command.corrects)
    today = to_local_day(now)
    disputed = task.disputes[index]
    withdraws = command.ruling is TaskOutcome.WITHDRAWN
    if disputed.meeting_id != meeting_id:
        raise Conflict(
            _CHANGED
            if meeting_id
            else "a joint conference decides this dispute; record it on that meeting's page"
        )
    if withdraws and task.done_at:
        raise Conflict("this task is reported as done; reopen it if that is wrong")
    funding_fen, funding_on = _decide_funding(disputed, command, today)
    funding_fen = max(funding_fen, arrived_fen)
    reason = fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    due_on = task.due_on + (today - to_local_day(task.disputed_at or task.withdrawn_at or now))
    # A withdrawal takes effect at once, more money has a date of its own, and the rest is the task itself.
    done_by = {TaskOutcome.WITHDRAWN: today, TaskOutcome.FUNDED: funding_on}.get(command.ruling, due_on)
    ruling = TaskRuling(
        at=now, by=by, ruling=command.ruling, reason=reason, funding_fen=funding_fen, due_on=done_by
    )
    task = replace(
        _end_dispute(task, index, replace(disputed, rulings=(*disputed.rulings, ruling))),
        due_on=due_on,
        withdrawn_at=now if withdraws else None,
        funding_fen=funding_fen,
        funding_on=funding_on,
    )
    task = replace(task, paused=task.paused and task.is_late(arrived_fen, today))
    return revoke_names(task, now=now) if withdraws else task


def _decide_funding(disputed: TaskDispute, command: RuleOnTask, today: date) -> tuple[int, date]:
    """Return a task's funding and its due date after a ruling."""
    if command.ruling is not TaskOutcome.FUNDED:
        return disputed.funding_fen, disputed.funding_on
    if not disputed.funding_fen < command.funding_fen <= MAX_FUNDING_FEN:
        raise Invalid("enter the new total, which is more than the disputed funding", field="funding_fen")
    return command.funding_fen, today + MONEY_WITHIN


def _find_dispute(task: Task, *, ruled: bool) -> int:
    """Return the index of the last dispute that was not retracted. Raises: Conflict."""
    standing = [index for index, each in enumerate(task.disputes) if not each.retracted_at]
    if not standing or bool(task.disputes[standing[-1]].rulings) != ruled:
        raise Conflict(_CHANGED)
    return standing[-1]


def _end_dispute(task: Task, index: int, settled: TaskDispute) -> Task:
    """Return the task as no longer disputed, with the dispute at `index` replaced by `settled`."""
    disputes = (*task.disputes[:index], settled, *task.disputes[index + 1 :])
    return replace(task, disputed_at=None, disputes=disputes)
