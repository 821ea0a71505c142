"""Lists the cases of each queued export.

The list is fixed, so that the file neither repeats nor misses a case whose position in the view changes.
"""

from itertools import batched

import structlog

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.jobs.runner import JobRunner
from contracts.intake.views.table import EXPORT_BATCH_SIZE
from services.intake.export import export as exports
from services.intake.export import repository
from services.intake.export.export import Export
from services.intake.table.queries import list_case_ids

log = structlog.get_logger()


def _list_cases(export: Export, uow: UnitOfWork, _database: Database) -> None:
    """Store the ids of an export's cases in chunks, and finish the export."""
    assert export.filters is not None, "a finished export is never claimed"
    # One id more than the maximum is enough to tell that the export is too large.
    case_ids = export.filters.case_ids or list_case_ids(
        uow.connection, export.principal, export.filters, limit=exports.MAX_ROWS + 1
    )
    fits = len(case_ids) <= exports.MAX_ROWS
    chunks = [list(each) for each in batched(case_ids, EXPORT_BATCH_SIZE, strict=False)] if fits else []
    ended = exports.finish(export, rows=len(case_ids), chunks=len(chunks))
    repository.save(uow.connection, ended, chunks)
    uow.after_commit(lambda: _log_export(ended))


def _log_export(export: Export) -> None:
    """Log who exported how many rows, but never the search terms."""
    log.info(
        "export.finished",
        export_id=str(export.export_id),
        account_id=str(export.account_id),
        state=export.state,
        rows=export.rows,
    )


EXPORTS = JobRunner(claim=repository.claim_next, run=_list_cases)
