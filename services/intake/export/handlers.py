"""The export command, and the timer jobs that write chunks and delete expired exports."""

import time
from hashlib import sha256

import structlog
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import own_account
from chassis.processing.commands import command
from chassis.processing.faults import is_contention
from contracts.intake.commands.exports import MakeExport
from contracts.intake.views.cases import PageOrder
from contracts.intake.views.exports import ExportReceipt, ExportState
from services.intake.case.lists import reads
from services.intake.case.lists.filters import Cursor
from services.intake.case.lists.reads import ListRow
from services.intake.export import export as exports
from services.intake.export import repository, table
from services.intake.export.export import MOST_ROWS, Export
from services.intake.export.repository import PendingExports

log = structlog.get_logger()
# A part of so many rows is at most 200 KB, and less than 270 KB in an answer.
ROWS_OF_A_PART = 1_000
# Whoever waits for a list or a command comes first.
_PAUSE_S = 0.02
_EXPIRED_TOGETHER = 20


def queue_export(command: MakeExport, uow: UnitOfWork) -> ExportReceipt:
    """导出: queue an export of a case list."""
    account = own_account(uow.principal)
    under_way = uow.store(PendingExports).get(account) or ()
    export = exports.create(command, uow.principal, len(under_way), now=uow.now)
    uow.store(PendingExports).put(account, (*under_way, export))
    return export.receipt()


def write_all(database: Database) -> None:
    """Write chunks for all pending exports in turn, until none is left."""
    while write_part(database):
        time.sleep(_PAUSE_S)


def write_part(database: Database) -> bool:
    """Write one chunk of the export that has waited longest; return False if no export is waiting.

    Each chunk is read from one snapshot. If the process is killed, another process resumes after the last
    chunk.
    """
    try:
        written = _write_next_chunk(database)
    except Exception as error:
        if not is_contention(error):
            raise
        # Another process has just written a part of the same export: there may be more to do.
        return True
    if written is not None:
        _log_export(written)
    return written is not None


def _write_next_chunk(database: Database) -> Export | None:
    """Write the next chunk in one transaction; return the updated export, or None if none waits."""
    with database.snapshot() as connection:
        export = repository.lock_next(connection)
        if export is None:
            return None
        lines = reads.read_page(
            connection, export.listing, behind=export.behind, limit=ROWS_OF_A_PART, further=table.FURTHER
        )
        head = table.head(export.language, export.encoding) if export.chunks == 0 else b""
        content = head + table.body(lines, export.encoding, plain_codes=bool(export.plain_codes))
        more = exports.with_chunk(
            export,
            rows=len(lines),
            size_bytes=len(content),
            last=_last_cursor(lines),
            now=cell_now(connection),
        )
        repository.save(connection, more, content)
        whole = len(lines) < ROWS_OF_A_PART
        return _finish_export(connection, more) if whole or more.rows > MOST_ROWS else more


def _last_cursor(lines: list[ListRow]) -> Cursor | None:
    if not lines:
        return None
    return Cursor(lines[-1].summary.reported_at, lines[-1].summary.case_id, PageOrder.NEWEST)


def drop_expired(database: Database) -> None:
    """Delete exports older than a day, in batches."""
    left = _EXPIRED_TOGETHER
    while left == _EXPIRED_TOGETHER:
        with database.engine.begin() as connection:
            left = repository.drop_expired(connection, limit=_EXPIRED_TOGETHER)


def _finish_export(connection: Connection, export: Export) -> Export:
    """Mark an export as ready with its file's hash, or as too large, and save it."""
    if export.rows > MOST_ROWS:
        ended = exports.too_large(export)
        repository.drop_parts(connection, [export.export_id])
    else:
        whole = sha256()
        for part in repository.parts(connection, export):
            whole.update(part)
        ended = exports.finished(export, sha256=whole.hexdigest())
    repository.save(connection, ended)
    return ended


def _log_export(export: Export) -> None:
    """Log who exported how many rows, but never the search terms."""
    if export.state in (ExportState.READY, ExportState.TOO_LARGE):
        log.info(
            "export.finished",
            export_id=str(export.export_id),
            account_id=str(export.account_id),
            state=export.state,
            rows=export.rows,
        )


COMMANDS = (command(MakeExport, queue_export),)
