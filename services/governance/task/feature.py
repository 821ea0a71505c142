"""Tasks that departments give to communities."""

from chassis.features import Feature, kept
from services.governance.task import handlers, queries, todos
from services.governance.task.matters import MATTERS

TASKS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("committee_task"),),
    matters=MATTERS,
    todos=todos.TODOS,
)
