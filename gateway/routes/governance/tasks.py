"""The tasks that departments give to residents' committees 准入清单."""

from contracts.governance.commands.tasks import ProposeTask, ReopenTask, ReportTaskDone
from contracts.governance.queries import GetEntryList, ListOwnTasks, ListTasks
from contracts.vocabulary import Role
from gateway.auth.access import COMMITTEE, DEPARTMENT, HANDLERS, PUBLIC, only
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("tasks", "The tasks that departments give to residents' committees.")

routes.query("/tasks/entry-list", GetEntryList, PUBLIC)
routes.query("/tasks", ListTasks, PUBLIC, problems=("malformed_cursor",))
routes.query("/tasks/own", ListOwnTasks, HANDLERS)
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
    "/tasks/<uuid:task_id>/completion",
    ReportTaskDone,
    COMMITTEE,
    problems=(*WORDS, "not_found", "conflict"),
    example={"text": "已在全部楼道张贴。"},
)
routes.command(
    "/tasks/<uuid:task_id>/reopening",
    ReopenTask,
    only(Role.COMMITTEE, Role.DEPARTMENT),
    problems=(*WORDS, "not_found", "conflict"),
    example={"reason": "3号楼还没有张贴。"},
)
