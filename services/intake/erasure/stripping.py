"""The queue of files whose position and device could give away a confidential or anonymous reporter."""

from datetime import timedelta
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.store import Journal
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.queries import answer_system
from contracts.intake.erasure_queries import ClaimFilesToStrip
from services.intake.case.model.case import Case
from services.intake.case.steps.inheritance import is_made_from
from services.intake.case.store.repository import CaseStore

RETRY_AFTER = timedelta(minutes=10)
_BATCH_SIZE = 10

_ADD = sa.text("INSERT INTO file_to_strip SELECT unnest(CAST(:ids AS uuid[])) ON CONFLICT DO NOTHING")
_DELETE = sa.text("DELETE FROM file_to_strip WHERE media_id = ANY(:ids)")
_CLAIM = sa.text("""
UPDATE file_to_strip SET due_at = now() + :retry_after WHERE media_id IN (
    SELECT media_id FROM file_to_strip WHERE due_at <= now()
    ORDER BY due_at LIMIT :limit FOR UPDATE SKIP LOCKED
) RETURNING media_id
""")


class FilesToStrip(Journal[UUID]):
    """The queue of files whose metadata about the position and the device must be removed."""

    def write_many(self, rows: list[UUID]) -> None:
        """Insert the ids that are not queued yet."""
        self.connection.execute(_ADD, {"ids": rows})


def queue_sent_files(case: Case, before: Case | None, uow: UnitOfWork) -> None:
    """Queue the files that a step adds to a report that is confidential or anonymous at that moment.

    Earlier files are not queued. Otherwise anybody who may mark a case as confidential could spoil evidence.
    """
    if not (case.confidential or case.report.anonymous):
        return
    earlier = {each.media_id for each in before.documents} if before else set()
    added = {each.media_id for each in case.report_files} - earlier
    is_new_case = before is None
    if not added or (is_new_case and _is_split_off(case, uow)):
        return
    for media_id in sorted(added):
        uow.store(FilesToStrip).append(media_id)


def _is_split_off(case: Case, uow: UnitOfWork) -> bool:
    """Return whether a new case was split off an earlier one, so that its files are not newly sent."""
    source = uow.store(CaseStore).get(case.split_with[0]) if case.split_with else None
    return source is not None and is_made_from(case, source)


def claim_files(database: Database, _context: Context, query: ClaimFilesToStrip) -> tuple[UUID, ...]:
    """Remove the stripped files from the queue, and claim the next ones."""
    with database.engine.begin() as connection:
        connection.execute(_DELETE, {"ids": list(query.stripped)})
        return tuple(connection.scalars(_CLAIM, {"retry_after": RETRY_AFTER, "limit": _BATCH_SIZE}))


QUERIES = (answer_system(ClaimFilesToStrip, claim_files),)
