"""The tasks that departments give to residents' committees 准入清单."""

from typing import Any
from uuid import UUID

from flask import Response
from msgspec import UNSET
from msgspec.structs import replace

from chassis.refusal import Conflict, Forbidden, NotFound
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
from contracts.governance.queries import (
    CheckTaskRelease,
    GetEntryList,
    GetOwnTask,
    GetTaskBurden,
    ListDisputedTasks,
    ListOwnTasks,
    ListTasks,
)
from contracts.governance.views.tasks import OwnTask, TaskCounts, TaskKind, TaskReceipt, TaskRequest
from contracts.registry.commands.canvasses import StartCanvass
from contracts.registry.commands.lists import ReleaseList
from contracts.registry.queries.canvasses import GetCanvass
from contracts.registry.queries.lists import CountResidents, RevealReleasedList
from contracts.registry.views.canvasses import CanvassReceipt
from contracts.registry.views.lists import PeopleFilter, ReleasedList, ResidentListing
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, send_command, send_query, system_time
from gateway.auth.access import CENTRE, CLERK, COMMITTEE, DEPARTMENT, DISTRICT, HANDLERS, PUBLIC, only
from gateway.http.errors import wants_chinese
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.media.serving import SHOWN_TYPES
from gateway.routes import evidence as files
from gateway.routes.common import WORDS
from gateway.routing.pairs import send_pair
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of
from gateway.schemas.fields import Flag, Strict, evidence

_TASK = "/tasks/<uuid:task_id>"
_STEP = (*WORDS, "not_found", "conflict")
_LIST_TIMEOUT_S = 30.0

routes = Routes("tasks", "The tasks that departments give to residents' committees.")

routes.query("/tasks/entry-list", GetEntryList, PUBLIC)
routes.query("/tasks", ListTasks, PUBLIC, problems=("malformed_cursor",))
routes.query("/tasks/own", ListOwnTasks, HANDLERS)
routes.query("/tasks/disputed", ListDisputedTasks, CENTRE)
routes.query("/tasks/burden", GetTaskBurden, DISTRICT)
routes.command(
    "/tasks",
    ProposeTask,
    DEPARTMENT,
    makes="task",
    status=201,
    problems=(*WORDS, "not_on_entry_list", "not_found", "conflict"),
    example={
        "community": "c01",
        "item": "fire_safety_notice",
        "text": "请协助在楼道张贴消防安全须知。",
        "due_on": "2026-04-30",
        "funding_fen": 50000,
    },
)
routes.command(
    f"{_TASK}/reopening", ReopenTask, HANDLERS, problems=_STEP, example={"reason": "3号楼还没有张贴。"}
)
routes.command(
    f"{_TASK}/dispute",
    DisputeTask,
    COMMITTEE,
    problems=_STEP,
    example={"ground": "off_list", "reason": "推广手机应用不属于居家养老服务。"},
)
routes.command(
    f"{_TASK}/dispute-retraction", RetractTaskDispute, COMMITTEE, problems=("not_found", "conflict")
)
routes.command(
    f"{_TASK}/ruling",
    RuleOnTask,
    CENTRE,
    problems=_STEP,
    example={"ruling": "withdrawn", "reason": "不在准入清单内。"},
)
routes.command(f"{_TASK}/release-revocation", RevokeTaskNames, CLERK, problems=("not_found",))


@routes.view(
    "POST",
    f"{_TASK}/completion",
    only(Role.COMMITTEE, Role.CLERK),
    body=body_of(
        ReportTaskDone,
        without=("command_id", "task_id", "counts", "evidence"),
        base=Strict.from_dict({"evidence": evidence(), "with_counts": Flag(load_default=False)}),
    ),
    answer=TaskReceipt,
    problems=(*_STEP, "unknown_media"),
    example={"text": "已在全部楼道张贴。"},
)
def report_task_done(body: dict[str, Any], task_id: UUID) -> Response:
    """Report a task of your community as done.

    The date is public; the rest of the report is for the department. The service centre can add files. With
    `with_counts`, it also adds the current counts of the task's door-to-door check or list.
    """
    caller = principal()
    if (body["evidence"] or body["with_counts"]) and not caller.has(Role.CLERK):
        raise Forbidden("ask the service centre to send counts and files")
    message = ReportTaskDone(
        command_id=command_id(caller.subject),
        task_id=task_id,
        text=body["text"],
        counts=_fetch_counts(task_id) if body["with_counts"] else UNSET,
        evidence=app_services().uploads.evidence(body["evidence"], owner=caller.subject, on_record=True)
        or UNSET,
    )
    return answer(send_command(message))


@routes.view("GET", f"{_TASK}/counts", CLERK, answer=TaskCounts, problems=("not_found", "conflict"))
def task_counts(task_id: UUID) -> Response:
    """Return the counts that a report on this check or list would carry now."""
    return answer(_fetch_counts(task_id))


@routes.view("GET", f"{_TASK}/media/<uuid:media_id>", HANDLERS, binary=SHOWN_TYPES, problems=("not_found",))
def task_media(task_id: UUID, media_id: UUID) -> Response:
    """Return a file of a task's report.

    After 30 days, or once the task is reopened, only the community can read the file.
    """
    for report in send_query(GetOwnTask(task_id=task_id)).reports:
        for each in report.evidence:
            if each.media_id == media_id:
                return files.send(each)
    raise NotFound


@routes.view(
    "POST",
    f"{_TASK}/canvass",
    CLERK,
    body=body_of(
        StartCanvass,
        without=("command_id", "canvass_id", "subject", "questions", "people"),
        name="StartTaskCanvass",
    ),
    answer=CanvassReceipt,
    status=201,
    problems=_STEP,
    example={"title": "商铺消防排查", "due_on": "2026-03-31"},
)
def start_task_canvass(body: dict[str, Any], task_id: UUID) -> Response:
    """Start the door-to-door check that a task asks for. The task's counts come from its latest check."""
    task = send_query(GetOwnTask(task_id=task_id))
    key = command_id(principal().subject)
    request = _require_request_in_force(task, TaskKind.CHECK)
    if task.done_at:
        raise Conflict("this task is reported as done; reopen it if that is wrong")
    start = StartCanvass(
        command_id=key,
        canvass_id=derived_id(key, "canvass"),
        subject=request.subject,
        questions=request.questions,
        people=request.people,
        **body,
    )
    receipt, _ = send_pair(
        start, LinkTaskCanvass(command_id=key, task_id=task_id, canvass_id=start.canvass_id)
    )
    return answer(receipt, status=201)


@routes.view(
    "POST",
    f"{_TASK}/release",
    CLERK,
    body=body_of(ReleaseTaskNames, without=("command_id", "task_id", "released")),
    answer=TaskReceipt,
    problems=_STEP,
    example={"columns": ["name", "phone"], "reason": "用于发放高龄津贴。"},
)
def release_task_names(body: dict[str, Any], task_id: UUID) -> Response:
    """Let the department read these columns of the list that its task asks for, for 30 days.

    The release is logged, and everybody on the list can see the log entry.
    """
    task = send_query(GetOwnTask(task_id=task_id))
    key = command_id(principal().subject)
    request = _require_request_in_force(task, TaskKind.LIST)
    if not request.wants_names:
        raise Conflict("this task does not ask for that; reload the page to see what it needs")
    release = ReleaseList(
        command_id=key,
        release_id=derived_id(key, "release"),
        department=task.department,
        filter=request.people or PeopleFilter(),
        columns=body["columns"],
    )
    # Registry's receipt replaces this placeholder.
    released = ReleasedList(release_id=release.release_id, people=0, until=system_time())
    opening = ReleaseTaskNames(command_id=key, task_id=task_id, released=released, **body)
    send_query(CheckTaskRelease(release=opening))
    # The department reaches the list only through the task, so the first command alone discloses nothing.
    # Do not use `send_pair` here: a second command that is sent later could undo the clerk's revocation.
    return answer(send_command(replace(opening, released=send_command(release))))


@routes.view(
    "POST", f"{_TASK}/names", DEPARTMENT, answer=ResidentListing, keyed=False, problems=("not_found",)
)
def reveal_task_names(task_id: UUID) -> Response:
    """Return the list that the service centre has released for your task. Every reading is recorded."""
    task = send_query(GetOwnTask(task_id=task_id))
    if task.request is None or not task.releases or task.releases[-1].revoked_at:
        raise NotFound("no names are open to you; ask the service centre to release them")
    query = RevealReleasedList(
        release_id=task.releases[-1].release_id,
        filter=task.request.people or PeopleFilter(),
        in_chinese=wants_chinese(),
    )
    return answer(send_query(query, timeout_s=_LIST_TIMEOUT_S))


def _require_request_in_force(task: OwnTask, kind: TaskKind) -> TaskRequest:
    """Return what a task asks for.

    Raises: Conflict if the task asks for another kind of work, is disputed or is withdrawn.
    """
    if task.request is None or task.request.kind is not kind or task.disputed_at or task.withdrawn_at:
        raise Conflict("this task does not ask for that; reload the page to see what it needs")
    return task.request


def _fetch_counts(task_id: UUID) -> TaskCounts:
    """Return the counts of a task's check or list. Raises: NotFound, Conflict."""
    task = send_query(GetOwnTask(task_id=task_id))
    if task.canvass_id:
        return TaskCounts(check=send_query(GetCanvass(canvass_id=task.canvass_id)).counts)
    if task.request is None or task.request.kind is not TaskKind.LIST:
        raise Conflict("there is nothing to count; start the check, or report without counts")
    total = send_query(CountResidents(filter=task.request.people or PeopleFilter())).total
    return TaskCounts(people=total.people, households=total.households)
