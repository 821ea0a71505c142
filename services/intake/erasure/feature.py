"""Blacking out words and removing files in cases."""

from chassis.features import Feature, NoOpenMatters, impersonal, kept
from services.intake.case.hooks import AFTER_SAVE, LIST_ERASED_FILES
from services.intake.erasure import erasing, expiry, persons, proposals, queue, stripping, todos
from services.intake.hooks import DELETE_HASHES

# Finds each reply that has one of the ids anywhere. Most begin with a case's id and have no other, which
# takes one look however many cases there are.
_CLEAR_FINGERPRINTS = """
UPDATE command_log SET fingerprint = '' WHERE CASE
    WHEN reply LIKE '{"case_id":"%' AND substring(reply FROM 49) NOT LIKE '%-____-____-____-%'
    THEN substring(reply FROM 13 FOR 36) IN (
        SELECT convert_to(id, 'UTF8') FROM unnest(CAST(:case_ids AS text[])) AS id
    )
    ELSE encode(reply, 'escape') LIKE ANY(ARRAY(
        SELECT '%' || id || '%' FROM unnest(CAST(:case_ids AS text[])) AS id
    ))
END
"""

ERASURE = Feature(
    commands=proposals.COMMANDS,
    queries=(*proposals.QUERIES, *persons.QUERIES, *erasing.QUERIES, *expiry.QUERIES, *stripping.QUERIES),
    tables=(kept("case_erasure"), impersonal("sealed_document", "file_to_strip")),
    hooks=(
        AFTER_SAVE.attach(queue.queue_removed_files),
        AFTER_SAVE.attach(stripping.queue_sent_files),
        LIST_ERASED_FILES.attach(queue.list_blacked_out_files),
        DELETE_HASHES.attach(_CLEAR_FINGERPRINTS),
    ),
    matters=NoOpenMatters(
        "A request to black out words belongs to its case, and waits for a role, not for a person."
    ),
    todos=todos.TODOS,
)
