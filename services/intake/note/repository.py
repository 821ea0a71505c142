"""Notes in PostgreSQL."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data.table_store import TableJournal
from services.intake.note.note import Note

MAX_NOTES = 200
metadata = sa.MetaData()

notes = sa.Table(
    "case_note",
    metadata,
    sa.Column("note_id", ID, primary_key=True),
    sa.Column("case_id", ID, nullable=False),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("by", ID, nullable=False),
    sa.Column("to", ID),
    sa.Column("text", sa.Text, nullable=False),
)

_OF_CASE = "WHERE case_id = %(case_id)s ORDER BY at DESC, note_id DESC LIMIT %(limit)s"


class NoteJournal(TableJournal[Note], table=notes):
    """The notes that this unit of work adds."""


def load_notes(connection: Connection, case_id: UUID) -> Sequence[Note]:
    """Return the latest notes on a case, latest first."""
    return NoteJournal.read(connection, _OF_CASE, {"case_id": case_id, "limit": MAX_NOTES})
