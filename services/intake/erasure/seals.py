"""Makes sure that nobody can test a guessed text against the seal of an erased document.

The case's salt is replaced by one blinding value for each document, and the value of an erased document is
deleted. The commitments and the seal never change.
"""

from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from services.intake.case.model import seal
from services.intake.case.model.case import Case
from services.intake.case.model.states import Step
from services.intake.case.store import reads

# The bytes of each document by its kind and reference, in the order of the commitments.
Documents = dict[tuple[str, str], bytes]

_TAKE_SALT = sa.text("DELETE FROM case_salt WHERE case_id = :case_id RETURNING salt")
_KEEP = sa.text(
    "INSERT INTO sealed_document (case_id, position, document, reference, blinding) "
    "VALUES (:case_id, :position, :document, :reference, :blinding)"
)
_DESTROY = sa.text(
    "UPDATE sealed_document SET blinding = NULL, erased_at = :at "
    "WHERE case_id = :case_id AND document = :document AND reference = :reference"
)


def load_sealed_documents(connection: Connection, case: Case) -> Documents:
    """Return the sealed documents of a case as they are now; none if it has no seal."""
    if case.ending.seal is None:
        return {}
    found = {("text", ""): seal.text_document(case.report.text)}
    found |= {("evidence", str(each.media_id)): seal.evidence_document(each) for each in case.documents}
    for entry in reads.load_timeline(connection, case.case_id):
        if entry.step is Step.ARCHIVE and not entry.late:
            break
        found["entry", str(entry.position)] = seal.entry_document(entry.shown())
    return found


def destroy_blindings(connection: Connection, case: Case, *, before: Documents, at: datetime) -> None:
    """Delete the blinding values of the documents that differ from their version `before`."""
    after = load_sealed_documents(connection, case)
    rows = {key: {"case_id": case.case_id, "document": key[0], "reference": key[1]} for key in before}
    erased = [{**rows[key], "at": at} for key in before if before[key] != after.get(key)]
    if not erased:
        return
    if (salt := connection.scalar(_TAKE_SALT, {"case_id": case.case_id})) is not None:
        kept = [
            {**row, "position": position, "blinding": seal.blinding(bytes(salt), position)}
            for position, row in enumerate(rows.values())
        ]
        connection.execute(_KEEP, kept)
    connection.execute(_DESTROY, erased)
