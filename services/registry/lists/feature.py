"""Lists of residents, and their release to departments."""

from chassis.features import Feature, erased, kept
from services.registry.lists import queries, releases

LISTS = Feature(
    commands=releases.COMMANDS,
    queries=(*queries.QUERIES, *releases.QUERIES),
    tables=(erased("list_release"), kept("list_reveal")),
)
