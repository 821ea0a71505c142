"""Volunteers, their teams and their hours."""

from chassis.features import Feature, erased, impersonal
from services.registry.care.volunteers import handlers, queries

VOLUNTEERS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("team_member", "volunteer_service"), impersonal("team")),
)
