"""Keeps a deleted person's names until they are erased everywhere, and records erasures for restores."""

from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_system
from contracts.intake.erasure import DeletedPerson, DueErasures
from contracts.intake.views.erasure import ErasureRecord
from contracts.registry.queries.privacy import FinishDeletion, ListDueErasures, RecordErasure
from services.registry.residents.people.sealed_store import SealedStore
from services.registry.residents.people.settings import get_person_settings

metadata = sa.MetaData()

persons_to_erase = sa.Table(
    "person_to_erase",
    metadata,
    sa.Column("person_id", sa.UUID, primary_key=True),
    sa.Column("deleted_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("callers", JSONB, nullable=False),
    sa.Column("community", sa.Text),
    sa.Column("wording", BYTEA),
    sa.Column("tried_at", TIMESTAMP(timezone=True)),
)

_BATCH_SIZE = 50
_DUE = (
    "WHERE tried_at IS NULL OR tried_at < cell_now() - interval '1 hour' ORDER BY deleted_at LIMIT %(limit)s"
)
_POSTPONE = sa.text("UPDATE person_to_erase SET tried_at = cell_now() WHERE person_id = :person_id")
_DELETE = sa.text("DELETE FROM person_to_erase WHERE person_id = :person_id")
_UNDONE = sa.text(
    "SELECT unnest(CAST(:ids AS uuid[])) EXCEPT SELECT erasure_id FROM recorded_erasure LIMIT :limit"
)
_RECORD = sa.text("INSERT INTO recorded_erasure VALUES (:erasure_id) ON CONFLICT DO NOTHING")


class PersonsToErase(SealedStore[UUID, DeletedPerson], table=persons_to_erase, upsert=True):
    """Deleted persons whose details must still be erased from reports, by id.

    Their names and numbers are encrypted.
    """

    sealed = as_json = ("wording",)


def list_due_erasures(database: Database, _context: Context, _query: ListDueErasures) -> DueErasures:
    """Return the deleted persons still to be erased from reports, and the erasures that a restore undid."""
    periods = get_person_settings().vault.periods
    erased = {} if periods is None else periods.erased
    with database.reading() as connection:
        undone = connection.scalars(_UNDONE, {"ids": list(erased), "limit": _BATCH_SIZE}).all()
        persons = PersonsToErase.read(connection, _DUE, {"limit": _BATCH_SIZE})
    records = (msgspec.json.decode(erased[each], type=ErasureRecord) for each in undone)
    return DueErasures(persons=tuple(persons), undone=tuple(records))


def finish_deletion(database: Database, context: Context, query: FinishDeletion) -> None:
    """Delete the names and numbers that were kept for erasing a deleted person from reports.

    If a case is still open, they are kept, and the person's erasure is postponed by an hour.
    """
    with database.writing(context) as uow:
        uow.connection.execute(_POSTPONE if query.waits else _DELETE, {"person_id": query.person_id})


def record_erasure(database: Database, context: Context, query: RecordErasure) -> None:
    """Record an erasure in the database and in the key file."""
    record, periods = query.record, get_person_settings().vault.periods
    with database.writing(context) as uow:
        uow.connection.execute(_RECORD, {"erasure_id": record.erasure_id})
    if periods is not None and record.erasure_id not in periods.erased:
        periods.record_erased(record.erasure_id, msgspec.json.encode(record).decode())


QUERIES = (
    answer_system(ListDueErasures, list_due_erasures),
    answer_system(FinishDeletion, finish_deletion),
    answer_system(RecordErasure, record_erasure),
)
