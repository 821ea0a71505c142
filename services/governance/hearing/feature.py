"""Hearings."""

from chassis.features import Feature, WhenDue, kept
from services.governance.hearing import handlers, people_handlers, queries, timers, todos
from services.governance.hearing.matters import MATTERS

HEARINGS = Feature(
    commands=(*handlers.COMMANDS, *people_handlers.COMMANDS),
    queries=queries.QUERIES,
    timers=(WhenDue("run_hearings", timers.run_all, wakes_at=timers.NEXT_STEP),),
    tables=(kept("hearing", "hearing_registration", why="the speakers are named in the signed minutes"),),
    matters=MATTERS,
    todos=todos.TODOS,
)
