"""Command handlers for the tasks that departments give to committees."""

from operator import attrgetter
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden, NotFound
from contracts.governance.commands.tasks import ProposeTask, ReopenTask, ReportTaskDone
from contracts.governance.events import TaskChanged, TaskNews
from contracts.governance.views.tasks import TaskReceipt
from contracts.vocabulary import Role
from services.governance import metrics
from services.governance.authority import account_of, authorize
from services.governance.ledger.repository import Ledger
from services.governance.live_notices import publish_news
from services.governance.reference.reorganisations import is_active
from services.governance.task.errors import TaskExists, UnknownCommunity
from services.governance.task.repository import Tasks
from services.governance.task.task import Task, propose, reopen, report_done


def propose_task(message: ProposeTask, uow: UnitOfWork) -> TaskReceipt:
    """准入审核: accept a task that is on the entry list.

    Raises: Forbidden, NotOnEntryList, UnknownCommunity, TaskExists, Invalid, TextTooShort, TextTooLong.
    """
    department = uow.principal.scope.get("department")
    if department is None or not uow.principal.has(Role.DEPARTMENT):
        raise Forbidden("only a department can propose a task")
    if uow.store(Tasks).get(message.task_id) is not None:
        raise TaskExists
    task = propose(message, department=department, by=account_of(uow.principal), now=uow.now)
    uow.store(Ledger).hold()
    if not is_active(uow.connection, task.community):
        raise UnknownCommunity(community=task.community)
    return _save(task, TaskNews.GIVEN, uow, step="propose")


def report_task_done(message: ReportTaskDone, uow: UnitOfWork) -> TaskReceipt:
    """办结: report a task as done. Raises: NotFound, Forbidden, Conflict, TextTooLong."""
    task = _load(message.task_id, uow)
    authorize(uow.principal, task.community, Role.COMMITTEE)
    return _save(report_done(task, message.text, now=uow.now), TaskNews.DONE, uow, step="report_done")


def reopen_task(message: ReopenTask, uow: UnitOfWork) -> TaskReceipt:
    """重新办理: reopen a task. Raises: NotFound, Forbidden, Conflict, TextTooShort, TextTooLong."""
    task, caller = _load(message.task_id, uow), uow.principal
    is_giver = caller.has(Role.DEPARTMENT) and caller.scope.get("department") == task.department
    by = Role.DEPARTMENT if is_giver else authorize(caller, task.community, Role.COMMITTEE)
    return _save(reopen(task, message.reason, by=by, now=uow.now), TaskNews.REOPENED, uow, step="reopen")


def _load(task_id: UUID, uow: UnitOfWork) -> Task:
    uow.store(Ledger).hold()
    task = uow.store(Tasks).get(task_id)
    if task is None:
        raise NotFound
    return task


def _save(task: Task, news: TaskNews, uow: UnitOfWork, *, step: str) -> TaskReceipt:
    uow.store(Tasks).put(task.id, task)
    event = TaskChanged(
        task_id=task.id,
        news=news,
        community=task.community,
        department=task.department,
        by=account_of(uow.principal),
        at=uow.now,
    )
    publish_news(event, task.id, uow)
    uow.after_commit(metrics.CIVIC.labels("task", step).inc)
    return TaskReceipt(task_id=task.id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(ProposeTask, propose_task, loads=((Tasks, attrgetter("task_id")),)),
    command(ReportTaskDone, report_task_done),
    command(ReopenTask, reopen_task),
)
