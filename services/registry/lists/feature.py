"""Lists of residents, and their release to departments."""

from chassis.features import Feature, erased, kept
from services.registry.hooks import DELETE_ROWS
from services.registry.lists import queries, releases

_REMOVE_FROM_RELEASES = """
UPDATE list_release SET person_ids = ARRAY(SELECT p FROM unnest(person_ids) p WHERE p <> ALL(:ids))
WHERE person_ids && CAST(:ids AS uuid[])
"""

LISTS = Feature(
    commands=releases.COMMANDS,
    queries=(*queries.QUERIES, *releases.QUERIES),
    tables=(erased("list_release"), kept("list_reveal")),
    hooks=(DELETE_ROWS.attach(_REMOVE_FROM_RELEASES),),
)
