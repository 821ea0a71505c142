"""Cases nearby, which residents can support."""

from chassis.features import Feature
from services.intake.nearby import handlers, queries

NEARBY = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
)
