"""Writes the files of the queued exports, which take turns chunk by chunk.

Each chunk is read from one snapshot and committed, so an interrupted export resumes after its last chunk.
"""

from hashlib import sha256

import structlog
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.jobs.runner import JobRunner
from contracts.intake.views.cases import PageOrder
from services.intake.case.lists import reads
from services.intake.case.lists.category_groups import expand_group
from services.intake.case.lists.filters import Cursor
from services.intake.case.lists.reads import ListRow
from services.intake.export import export as exports
from services.intake.export import repository, table
from services.intake.export.export import MAX_ROWS, Export
from services.intake.reference.repository import CategoryStore, load_own_numbers

log = structlog.get_logger()
# A chunk of this many rows has about 300 KB at most, and a third more when it is encoded in an answer.
ROWS_PER_CHUNK = 1_000
# The pause between two chunks lets lists and commands go first.
_PAUSE_S = 0.02


def _write_chunk(export: Export, uow: UnitOfWork, _database: Database) -> None:
    """Write an export's next chunk, and end the export if that was the last or it has too many rows."""
    lines = reads.read_page(
        uow.connection,
        expand_group(uow.connection, export.listing),
        behind=export.behind,
        limit=ROWS_PER_CHUNK,
        further=table.EXTRA_COLUMNS,
    )
    head = table.encode_header(export.language, export.encoding) if export.chunks == 0 else b""
    categories = {each.code: each for each in CategoryStore.read(uow.connection, "", {})}
    reference = table.Reference(categories, load_own_numbers(uow.connection))
    content = head + table.encode_rows(
        lines, export.encoding, reference, plain_codes=bool(export.plain_codes)
    )
    written = exports.add_chunk(
        export,
        rows=len(lines),
        size_bytes=len(content),
        last=_find_last_cursor(lines),
        now=uow.now,
    )
    repository.save(uow.connection, written, content)
    if len(lines) < ROWS_PER_CHUNK or written.rows > MAX_ROWS:
        ended = _finish_export(uow.connection, written)
        uow.after_commit(lambda: _log_export(ended))


def _find_last_cursor(lines: list[ListRow]) -> Cursor | None:
    if not lines:
        return None
    return Cursor(lines[-1].summary.reported_at, lines[-1].summary.case_id, PageOrder.NEWEST)


def _finish_export(connection: Connection, export: Export) -> Export:
    """Mark an export as ready with its file's hash, or as too large, and save it."""
    if export.rows > MAX_ROWS:
        ended = exports.mark_too_large(export)
        repository.delete_chunks(connection, [export.export_id])
    else:
        digest = sha256()
        for chunk in repository.iter_chunks(connection, export):
            digest.update(chunk)
        ended = exports.mark_ready(export, sha256=digest.hexdigest())
    repository.save(connection, ended)
    return ended


def _log_export(export: Export) -> None:
    """Log who exported how many rows, but never the search terms."""
    log.info(
        "export.finished",
        export_id=str(export.export_id),
        account_id=str(export.account_id),
        state=export.state,
        rows=export.rows,
    )


EXPORTS = JobRunner(claim=repository.claim_next, run=_write_chunk, snapshot=True, pause_s=_PAUSE_S)
