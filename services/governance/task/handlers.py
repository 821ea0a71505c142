"""Command handlers for the tasks that departments give to committees."""

from operator import attrgetter
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden, NotFound
from contracts.governance.commands.tasks import (
    DisputeTask,
    LinkTaskCanvass,
    ProposeTask,
    ReleaseTaskNames,
    ReopenTask,
    ReportTaskDone,
    RetractTaskDispute,
    RevokeTaskNames,
    RuleOnTask,
)
from contracts.governance.events import TaskChanged, TaskNews
from contracts.governance.views.tasks import TaskReceipt
from contracts.procedures import GUIDANCE_CENTRE
from contracts.vocabulary import Role
from services.governance import metrics
from services.governance.authority import authorize, require_account
from services.governance.ledger.repository import Ledger
from services.governance.live_notices import publish_news
from services.governance.reference.reorganisations import is_active
from services.governance.task import disputes
from services.governance.task.errors import TaskExists, UnknownCommunity
from services.governance.task.repository import Tasks
from services.governance.task.task import (
    Task,
    propose,
    release_names,
    reopen,
    report_done,
    require_open,
    revoke_names,
)


def propose_task(message: ProposeTask, uow: UnitOfWork) -> TaskReceipt:
    """准入审核: accept a task that is on the entry list.

    Raises: Forbidden, NotOnEntryList, UnknownCommunity, TaskExists, Invalid, TextTooShort, TextTooLong.
    """
    department = uow.principal.scope.get("department")
    if department is None or not uow.principal.has(Role.DEPARTMENT):
        raise Forbidden("only a department can propose a task")
    if uow.store(Tasks).get(message.task_id) is not None:
        raise TaskExists
    task = propose(message, department=department, by=require_account(uow.principal), now=uow.now)
    uow.store(Ledger).lock()
    if not is_active(uow.connection, task.community):
        raise UnknownCommunity(community=task.community)
    return save(task, TaskNews.GIVEN, uow, step="propose")


def report_task_done(message: ReportTaskDone, uow: UnitOfWork) -> TaskReceipt:
    """办结: report a task as done. Raises: NotFound, Forbidden, Conflict, TextTooLong."""
    task = load(message.task_id, uow)
    role = authorize(uow.principal, task.community, Role.CLERK, Role.COMMITTEE)
    task = report_done(task, message, role=role, by=require_account(uow.principal), now=uow.now)
    return save(task, TaskNews.DONE, uow, step="report_done")


def reopen_task(message: ReopenTask, uow: UnitOfWork) -> TaskReceipt:
    """重新办理: reopen a task. Raises: NotFound, Forbidden, Conflict, TextTooShort, TextTooLong."""
    task = load(message.task_id, uow)
    caller = uow.principal
    is_giver = caller.has(Role.DEPARTMENT) and caller.scope.get("department") == task.department
    by = Role.DEPARTMENT if is_giver else authorize(caller, task.community, Role.CLERK, Role.COMMITTEE)
    return save(reopen(task, message.reason, by=by, now=uow.now), TaskNews.REOPENED, uow, step="reopen")


def dispute_task(message: DisputeTask, uow: UnitOfWork) -> TaskReceipt:
    """提出异议: dispute a task. Raises: NotFound, Forbidden, Conflict, a text's length."""
    task = disputes.dispute(_load_as(Role.COMMITTEE, message.task_id, uow), message, now=uow.now)
    return save(task, TaskNews.DISPUTED, uow, step="dispute")


def retract_dispute(message: RetractTaskDispute, uow: UnitOfWork) -> TaskReceipt:
    """撤回异议: retract a dispute. Raises: NotFound, Forbidden, Conflict."""
    task = disputes.retract(_load_as(Role.COMMITTEE, message.task_id, uow), now=uow.now)
    return save(task, TaskNews.RETRACTED, uow, step="retract_dispute")


def rule_on_task(message: RuleOnTask, uow: UnitOfWork) -> TaskReceipt:
    """裁定: rule on a disputed task. Raises: NotFound, Forbidden, Conflict, Invalid, a text's length."""
    return record_ruling(load_for_ruling(message.task_id, uow), message, uow)


def load_for_ruling(task_id: UUID, uow: UnitOfWork) -> Task:
    """Load a task, and check that the caller may rule on it. Raises: NotFound, Forbidden."""
    if not uow.principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    task = load(task_id, uow)
    is_own_task = require_account(uow.principal) == task.proposed_by
    is_from_own_office = task.department == GUIDANCE_CENTRE and not uow.principal.has(Role.INSPECTOR)
    if is_own_task or is_from_own_office:
        raise Forbidden("you or your office gave this task; leave the ruling to an inspector")
    return task


def record_ruling(
    task: Task, message: RuleOnTask, uow: UnitOfWork, *, meeting_id: UUID | None = None
) -> TaskReceipt:
    """Save the caller's ruling, or a meeting's resolution. Raises: Conflict, Invalid, a text's length."""
    arrived_fen = uow.store(Ledger).sum_arrived_fen(task.id)
    by = require_account(uow.principal)
    task = disputes.rule_on_dispute(
        task, message, arrived_fen=arrived_fen, by=by, now=uow.now, meeting_id=meeting_id
    )
    return save(task, TaskNews.RULED, uow, step="rule")


def link_canvass(message: LinkTaskCanvass, uow: UnitOfWork) -> TaskReceipt:
    """Link a task to the canvass that collects its answers. Raises: NotFound, Forbidden, Conflict."""
    task = _load_as(Role.CLERK, message.task_id, uow)
    require_open(task)
    return save(replace(task, canvass_id=message.canvass_id), None, uow, step="link_canvass")


def release_task_names(message: ReleaseTaskNames, uow: UnitOfWork) -> TaskReceipt:
    """提供名单: give the department access to a list of names.

    Raises: NotFound, Forbidden, Conflict, a text's length.
    """
    task = _load_as(Role.CLERK, message.task_id, uow)
    task = release_names(task, message, by=require_account(uow.principal), now=uow.now)
    return save(task, TaskNews.RELEASED, uow, step="release_names")


def revoke_task_names(message: RevokeTaskNames, uow: UnitOfWork) -> TaskReceipt:
    """收回名单: revoke the department's access to a list of names. Raises: NotFound, Forbidden."""
    task = revoke_names(_load_as(Role.CLERK, message.task_id, uow), now=uow.now)
    return save(task, None, uow, step="revoke_names")


def _load_as(role: Role, task_id: UUID, uow: UnitOfWork) -> Task:
    """Load a task, and check that the caller has this role in its community."""
    task = load(task_id, uow)
    authorize(uow.principal, task.community, role)
    return task


def load(task_id: UUID, uow: UnitOfWork) -> Task:
    """Lock and return a task. Raises: NotFound."""
    uow.store(Ledger).lock()
    task = uow.store(Tasks).get(task_id)
    if task is None:
        raise NotFound
    return task


def save(task: Task, news: TaskNews | None, uow: UnitOfWork, *, step: str) -> TaskReceipt:
    """Save a task, and publish the news if there is any."""
    uow.store(Tasks).put(task.id, task)
    if news is not None:
        _publish(task, news, uow)
    uow.after_commit(metrics.CIVIC.labels("task", step).inc)
    return TaskReceipt(task_id=task.id)


def _publish(task: Task, news: TaskNews, uow: UnitOfWork) -> None:
    event = TaskChanged(
        task_id=task.id,
        news=news,
        community=task.community,
        department=task.department,
        by=require_account(uow.principal),
        at=uow.now,
        for_clerks=True if task.request else UNSET,
    )
    publish_news(event, task.id, uow)


COMMANDS: tuple[CommandRoute, ...] = (
    command(ProposeTask, propose_task, loads=((Tasks, attrgetter("task_id")),)),
    command(ReportTaskDone, report_task_done),
    command(ReopenTask, reopen_task),
    command(DisputeTask, dispute_task),
    command(RetractTaskDispute, retract_dispute),
    command(RuleOnTask, rule_on_task),
    command(LinkTaskCanvass, link_canvass),
    command(ReleaseTaskNames, release_task_names),
    command(RevokeTaskNames, revoke_task_names),
)
