"""Small hearings among neighbours."""

from chassis.features import Feature, NoOpenMatters, kept
from services.governance.small_hearing import handlers, queries, todos

SMALL_HEARINGS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("small_hearing"),),
    matters=NoOpenMatters(
        "A small hearing invites whoever lives in some buildings on the day, and its record is of the past. "
        "In a reorganisation it moves with those buildings."
    ),
    todos=todos.TODOS,
)
