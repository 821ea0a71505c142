"""Carries out queued erasures. Each request can be repeated."""

from collections.abc import Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.timeouts import allow_scans
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.queries import answer_system
from contracts.intake.erasure import ErasedInCase, Wording
from contracts.intake.erasure_queries import EraseInCase, FinishErasure, ListQueuedErasures, RepeatErasure
from contracts.intake.views.erasure import ErasureCause, ErasureRecord, ErasureState, Mark
from services.blackout import black_out_case
from services.intake.case.model.case import Case
from services.intake.case.store.repository import CaseStore
from services.intake.erasure import seals
from services.intake.erasure.queue import Erasure, ErasureStore
from services.intake.hooks import CASE_TEXTS, DELETE_HASHES
from services.intake.transcription.queue import jobs
from services.intake.transcription.steps import remove_transcripts

_QUEUED = sa.text("SELECT erasure_id FROM case_erasure WHERE state = 'queued' ORDER BY at DESC LIMIT 100")
_DROP = sa.text("DELETE FROM case_erasure WHERE erasure_id = :erasure_id AND state = 'queued'")
# Erasures are rare, so they scan the cases and the command log: every report would pay for an index.
_IS_HELD = sa.text("SELECT EXISTS (SELECT FROM cases WHERE documents @> CAST(:file AS jsonb))")


def list_queued(database: Database, _context: Context, _query: ListQueuedErasures) -> tuple[UUID, ...]:
    """Return the ids of the newest queued erasures."""
    with database.reading() as connection:
        return tuple(connection.scalars(_QUEUED))


def erase_in_case(database: Database, context: Context, query: EraseInCase) -> ErasedInCase | None:
    """Carry out a queued erasure in intake, and return what the other services still have to erase."""
    with database.writing(context) as uow:
        erasure = uow.store(ErasureStore).get(query.erasure_id)
        if erasure is None or erasure.state is not ErasureState.QUEUED:
            return None
        marks = _erase(erasure, (), uow)
        case = CaseStore.find(uow.connection, [erasure.case_id])[erasure.case_id]
    # A result that changed right after a deletion would tell local staff whose report it was.
    spares_orders = erasure.cause is ErasureCause.PERSON_DELETED and case.confidential
    return ErasedInCase(
        record=replace(msgspec.convert(erasure, ErasureRecord, from_attributes=True), marks=marks),
        wording=Wording() if spares_orders or erasure.wording is None else erasure.wording,
        unused_files=_list_unused_files(database, erasure.media_id),
    )


def repeat_erasure(database: Database, context: Context, query: RepeatErasure) -> ErasedInCase:
    """Repeat and record an erasure, using its stored marks, after a restore has brought the text back."""
    record = query.record
    erasure = msgspec.convert(record, Erasure, from_attributes=True)
    with database.writing(context) as uow:
        uow.store(ErasureStore).prefetch([record.erasure_id])
        # The case may be younger than the backup.
        if CaseStore.find(uow.connection, [record.case_id]):
            _erase(erasure, record.marks, uow)
            uow.store(ErasureStore).put(record.erasure_id, erasure)
    return ErasedInCase(
        record=record, wording=Wording(), unused_files=_list_unused_files(database, record.media_id)
    )


def finish_erasure(database: Database, context: Context, query: FinishErasure) -> None:
    """Finish erasures: delete their wording, and the hashes of their cases' texts."""
    records = (query.record, *(query.others or ()))
    with database.writing(context) as uow:
        store = uow.store(ErasureStore)
        case_ids = set[str]()
        store.prefetch([each.erasure_id for each in records])
        for record in records:
            erasure = store.get(record.erasure_id)
            if erasure is None or erasure.state is not ErasureState.QUEUED:
                continue
            if record.is_empty and record.cause is ErasureCause.PERSON_DELETED:
                uow.connection.execute(_DROP, {"erasure_id": record.erasure_id})
                continue
            if record.media_id is None:
                case_ids.add(str(record.case_id))
            store.put(record.erasure_id, replace(erasure, state=ErasureState.DONE, wording=None))
        if case_ids:
            with allow_scans(uow.connection):
                for statement in DELETE_HASHES.collect():
                    uow.connection.execute(sa.text(statement), {"case_ids": sorted(case_ids)})


def _erase(erasure: Erasure, marks: Sequence[Mark], uow: UnitOfWork) -> tuple[Mark, ...]:
    """Black out a case's texts and remove the erasure's file; return the marks of what is blacked out."""
    connection = uow.connection
    case_id = erasure.case_id
    store = uow.store(CaseStore)
    before = store.get(case_id)
    assert before is not None, "no case is ever deleted"
    sealed = seals.load_sealed_documents(connection, before)
    found = black_out_case(
        connection, CASE_TEXTS.collect(), case_id, wording=erasure.wording or Wording(), marks=marks
    )
    after = _remove_file(CaseStore.find(connection, [case_id])[case_id], erasure.media_id)
    if erasure.cause is ErasureCause.PERSON_DELETED:
        # A machine spells a name by its sound, so no search for the name would find it.
        after = remove_transcripts(after, [each.media_id for each in after.documents])
        connection.execute(jobs.delete().where(jobs.c.case_id == case_id))
    # The store rewrites the search index.
    store.put(case_id, after)
    seals.destroy_blindings(connection, after, before=sealed, at=erasure.at)
    return found


def _remove_file(case: Case, media_id: UUID | None) -> Case:
    redaction = case.redaction and replace(
        case.redaction, files=tuple(each for each in case.redaction.files if each != media_id)
    )
    documents = tuple(each for each in case.documents if each.media_id != media_id)
    return case.with_changes(documents=documents, redaction=redaction)


def _list_unused_files(database: Database, media_id: UUID | None) -> tuple[UUID, ...]:
    """Return the removed file, unless another case still has it."""
    if media_id is None:
        return ()
    with database.engine.begin() as connection, allow_scans(connection):
        is_held = connection.scalar(_IS_HELD, {"file": f'[{{"media_id": "{media_id}"}}]'})
    return () if is_held else (media_id,)


QUERIES = (
    answer_system(ListQueuedErasures, list_queued),
    answer_system(EraseInCase, erase_in_case),
    answer_system(RepeatErasure, repeat_erasure),
    answer_system(FinishErasure, finish_erasure),
)
