"""The tasks that departments give to residents' committees 准入清单."""

from contracts.governance.commands.tasks import ProposeTask
from contracts.governance.queries import GetEntryList, ListTasks
from gateway.auth.access import DEPARTMENT, PUBLIC
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("tasks", "The tasks that departments give to residents' committees.")

routes.query("/tasks/entry-list", GetEntryList, PUBLIC)
routes.query("/tasks", ListTasks, PUBLIC, problems=("malformed_cursor",))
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
