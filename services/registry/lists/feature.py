"""Lists of residents, and their release to departments."""

from chassis.features import Feature, NoOpenMatters, erased, kept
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
    matters=NoOpenMatters(
        "A released list is read from today's register, without those who have died or left the district. "
        "The rest is the log of disclosures."
    ),
    hooks=(DELETE_ROWS.attach(_REMOVE_FROM_RELEASES),),
)
