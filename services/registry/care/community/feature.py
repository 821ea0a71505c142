"""Each community's directory, office and counts."""

from chassis.features import Feature, impersonal
from services.registry.care.community import handlers, queries

COMMUNITY = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(impersonal("community_count", "listing", "office"),),
)
