"""Volunteers, their teams and their hours."""

from chassis.features import Feature, erased, impersonal
from services.registry.care.volunteers import handlers, queries
from services.registry.hooks import DELETE_ROWS

VOLUNTEERS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("team_member", "volunteer_service"), impersonal("team")),
    hooks=(
        DELETE_ROWS.attach(
            "DELETE FROM team_member WHERE person_id = ANY(:ids)",
            "DELETE FROM volunteer_service WHERE person_id = ANY(:ids)",
        ),
    ),
)
