"""Decides which old files no case needs any more. Cases keep their hashes, so no seal changes."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.timeouts import allow_scans
from chassis.processing.queries import answer_system
from contracts.intake.erasure_queries import FindExpiredFiles
from services.intake.case.model.case import Case
from services.intake.case.model.states import State
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import load_for_command
from services.intake.erasure.queue import may_accuse
from services.intake.transcription.steps import remove_transcripts

# A few scans a night cost less than an index, for which every report would pay.
_HOLDERS = sa.text("""
    SELECT file.media_id, case_id FROM cases, jsonb_to_recordset(documents) AS file (media_id uuid)
    WHERE file.media_id IN (SELECT unnest(CAST(:media_ids AS uuid[])))
""")
_WITH_MERGED = "WHERE case_id = ANY(%(ids)s) OR master_id = ANY(%(ids)s)"


def list_expired_files(database: Database, context: Context, query: FindExpiredFiles) -> tuple[UUID, ...]:
    """Return the files that may be deleted, and erase their transcripts.

    A file that belongs to no case is not returned, because its use is unknown.
    """
    with database.engine.begin() as connection, allow_scans(connection):
        before = cell_now(connection) - timedelta(days=query.days)
        rows = connection.execute(_HOLDERS, {"media_ids": list(query.media_ids)})
        held = [(row.media_id, row.case_id) for row in rows]
        held += [(each.media_id, each.case_id) for each in query.in_orders.results]
        cases = _load_with_related(connection, {case_id for _, case_id in held})
    needing = {each.case_id for each in cases if needs_files(each, before=before)}
    spared = _add_related_ids({*needing, *query.in_orders.supervised}, cases)
    finished: set[UUID] = {each.case_id for each in cases if each.case_id not in spared}
    needed = {media_id for media_id, case_id in held if case_id not in finished}
    published = {each.released_picture for each in cases}
    expired = {media_id for media_id, _ in held} - needed - published
    for case in cases:
        if any(each.transcript and each.media_id in expired for each in case.documents):
            with database.writing(context) as uow:
                uow.store(CaseStore).put(
                    case.case_id, remove_transcripts(load_for_command(uow, case.case_id), expired)
                )
    return tuple(sorted(expired))


def needs_files(case: Case, *, before: datetime) -> bool:
    """Return whether a case must keep its files, although files of cases that ended `before` are expiring.

    A refused or withdrawn report keeps its files, because one member of staff alone can end a report in these
    ways, and the report can be restored. An applicant's papers expire however the application has ended.
    """
    if case.has_papers and not may_accuse(case):
        ended_at = case.ending.aside_at or case.ending.archived_at
        return ended_at is None or ended_at >= before
    ended_at = case.ending.aside_at if case.state is State.MERGED else case.ending.archived_at
    if ended_at is None or ended_at >= before:
        return True
    was_contested = case.work.cycle > 1 or case.work.conferences > 0
    return was_contested or may_accuse(case) or case.danger.is_active or case.unheard


def _list_linked_ids(case: Case) -> set[UUID]:
    """Return the ids of a case, of the cases split from it or with it, and of its main case."""
    return {case.case_id, *case.split_with, *filter(None, [case.master_id])}


def _load_with_related(connection: sa.Connection, case_ids: set[UUID]) -> list[Case]:
    """Load cases with all those that splits and merges connect them to."""
    found: dict[UUID, Case] = {}
    asked: set[UUID] = set()
    while missing := case_ids.union(*map(_list_linked_ids, found.values())) - asked:
        found |= {
            each.case_id: each for each in CaseStore.read(connection, _WITH_MERGED, {"ids": [*missing]})
        }
        asked |= missing
    return list(found.values())


def _add_related_ids(case_ids: Iterable[UUID], cases: Collection[Case]) -> set[UUID]:
    """Return the ids together with those of all related cases."""
    reached = set(case_ids)
    groups = [_list_linked_ids(each) for each in cases]
    while more := {each for group in groups if group & reached for each in group} - reached:
        reached |= more
    return reached


QUERIES = (answer_system(FindExpiredFiles, list_expired_files),)
