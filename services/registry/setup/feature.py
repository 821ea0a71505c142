"""The checklist for setting up a district."""

from chassis.features import Feature, impersonal
from services.registry.setup import handlers, todos

SETUP = Feature(
    commands=handlers.COMMANDS,
    queries=handlers.QUERIES,
    tables=(impersonal("setup_tick"),),
    todos=todos.TODOS,
)
