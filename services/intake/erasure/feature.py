"""Blacking out words and removing files in cases."""

from chassis.features import Feature, NoOpenMatters, impersonal, kept
from services.intake.erasure import erasing, expiry, persons, proposals, todos
from services.intake.hooks import DELETE_HASHES

_CLEAR_FINGERPRINTS = """
UPDATE command_log SET fingerprint = '' WHERE position(convert_to(:case_id, 'UTF8') IN reply) > 0
"""

ERASURE = Feature(
    commands=proposals.COMMANDS,
    queries=(*proposals.QUERIES, *persons.QUERIES, *erasing.QUERIES, *expiry.QUERIES),
    tables=(kept("case_erasure"), impersonal("sealed_document")),
    hooks=(DELETE_HASHES.attach(_CLEAR_FINGERPRINTS),),
    matters=NoOpenMatters(
        "A request to black out words belongs to its case, and waits for a role, not for a person."
    ),
    todos=todos.TODOS,
)
