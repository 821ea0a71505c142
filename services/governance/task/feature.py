"""Tasks that departments give to communities."""

from chassis.features import Feature, kept
from services.governance.task import handlers, queries

TASKS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("committee_task"),),
)
