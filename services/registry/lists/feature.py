"""Lists of residents, and their release to departments."""

from chassis.features import Feature, NoOpenMatters, erased, kept
from services.registry.hooks import DELETE_ROWS, DELETE_UNREADABLE, ENCRYPTED_TABLES, EncryptedTable
from services.registry.lists import approvals, queries, releases

_REMOVE_FROM_RELEASES = """
UPDATE list_release SET person_ids = ARRAY(SELECT p FROM unnest(person_ids) p WHERE p <> ALL(:ids))
WHERE person_ids && CAST(:ids AS uuid[])
"""

LISTS = Feature(
    commands=releases.COMMANDS,
    queries=(*queries.QUERIES, *releases.QUERIES),
    events=approvals.EVENTS,
    tables=(erased("service_approval"), erased("list_release"), kept("list_reveal")),
    matters=NoOpenMatters(
        "A released list is read from today's register, without those who have died or left the district. "
        "The rest is the log of disclosures, and a mirror of approvals, which stay with the person."
    ),
    hooks=(
        DELETE_ROWS.attach(_REMOVE_FROM_RELEASES),
        DELETE_ROWS.attach("DELETE FROM service_approval WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("service_approval", "case_id", ("approval",))),
        DELETE_UNREADABLE.attach("DELETE FROM service_approval WHERE approval < :oldest"),
    ),
)
