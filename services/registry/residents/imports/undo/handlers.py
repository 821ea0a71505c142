"""Queues the undoing of an import, and runs it.

The changes and the request's final state are written in one transaction, so an interrupted one starts again.
"""

from datetime import datetime

import sqlalchemy as sa
import structlog
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.jobs.runner import AttemptLimit, JobRunner
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, NotFound
from contracts.registry.commands.imports import UndoImport
from contracts.registry.views.import_undo import UndoState
from contracts.registry.views.imports import ImportReceipt, ImportState
from contracts.vocabulary import Role
from services.registry.places.organisation.repository import lock_definitions
from services.registry.residents.imports.repository import prefer_indexes
from services.registry.residents.imports.undo import repository
from services.registry.residents.imports.undo.applying import apply_undo
from services.registry.residents.imports.undo.entry import UNDO_WITHIN, ImportRecord, Undo
from services.registry.residents.imports.undo.planning import plan_undo
from services.registry.residents.imports.undo.repository import Records, Undos
from services.registry.residents.people.authority import require_import_community

log = structlog.get_logger()

# An answer at the door locks its target. A sign-in, a correction and whatever names somebody in another
# service lock the person. So none of them slips in between the plan and its writing.
_LOCK_TARGETS = sa.text("""
SELECT FROM canvass_target WHERE NOT is_done AND building IN (
    SELECT building FROM import_entry WHERE import_id = :import_id AND building = ANY(:buildings)
) ORDER BY target_id FOR UPDATE
""")
_LOCK_PERSONS = sa.text("""
SELECT FROM person WHERE person_id IN (
    SELECT person_id FROM import_entry WHERE import_id = :import_id AND building = ANY(:buildings)
) ORDER BY person_id FOR UPDATE
""")
_COUNT_ATTEMPT = sa.text(
    "INSERT INTO import_progress (import_id, tries, state, handled) VALUES (:undo_id, 1, 'writing', 0) "
    "ON CONFLICT (import_id) DO UPDATE SET tries = import_progress.tries + 1 RETURNING tries"
)
_FORGET_ATTEMPTS = sa.text("DELETE FROM import_progress WHERE import_id = :undo_id")


def may_import(principal: Principal, record: ImportRecord) -> bool:
    """Return whether the caller could have made such an import; operators do not correct records."""
    return not record.correct or principal.has(Role.CLERK, Role.COMMITTEE)


def is_recent(record: ImportRecord, now: datetime) -> bool:
    """Return whether an import may still be undone."""
    return now < record.imported_at + UNDO_WITHIN


def request_undo(message: UndoImport, uow: UnitOfWork) -> ImportReceipt:
    """撤销导入: queue the undoing of an import. Raises: Forbidden, NotFound, Conflict."""
    connection = uow.connection
    community = require_import_community(uow.principal, correct=False)
    buildings = repository.list_buildings(connection, community)
    found = repository.list_records(connection, community, buildings, import_id=message.import_id)
    if not found:
        raise NotFound
    (record,) = found
    if not may_import(uow.principal, record):
        raise Forbidden("this import corrected records; ask the community's service centre to undo it")
    if not is_recent(record, uow.now):
        raise Conflict("this import is more than 30 days old; correct the records one by one or by file")
    receipt = ImportReceipt(
        import_id=record.import_id, state=ImportState.DONE, rows=record.added + record.changed
    )
    if not repository.filter_with_entries(connection, [record.import_id], buildings):
        return receipt
    undo = Undo(
        undo_id=message.command_id, import_id=record.import_id, principal=uow.principal, requested_at=uow.now
    )
    uow.store(Undos).put(undo.undo_id, undo)
    return replace(receipt, state=ImportState.QUEUED)


def _run(undo: Undo, uow: UnitOfWork, _database: Database) -> None:
    connection = uow.connection
    record = Records.find(connection, [undo.import_id])[undo.import_id]
    lock_definitions(connection)
    community = require_import_community(undo.principal, correct=record.correct)
    buildings = repository.list_buildings(connection, community)
    for lock in (_LOCK_TARGETS, _LOCK_PERSONS):
        connection.execute(lock, {"import_id": undo.import_id, "buildings": buildings})
    plan = plan_undo(connection, record, buildings)
    prefer_indexes(connection)
    apply_undo(plan, uow)
    _finish(replace(undo, state=UndoState.DONE, counts=plan.count(), removed=tuple(plan.list_removed())), uow)


def _fail(undo: Undo, uow: UnitOfWork) -> None:
    _finish(replace(undo, state=UndoState.FAILED), uow)


def _finish(undo: Undo, uow: UnitOfWork) -> None:
    uow.store(Undos).put(undo.undo_id, undo)
    uow.connection.execute(_FORGET_ATTEMPTS, {"undo_id": undo.undo_id})
    uow.after_commit(lambda: log.info("import.undone", import_id=str(undo.import_id), state=undo.state))


def _count_attempt(connection: Connection, undo: Undo) -> int:
    return int(connection.execute(_COUNT_ATTEMPT, {"undo_id": undo.undo_id}).scalar_one())


UNDOS = JobRunner(
    claim=repository.claim_next, run=_run, attempts=AttemptLimit(count=_count_attempt, fail=_fail)
)
COMMANDS: tuple[CommandRoute, ...] = (command(UndoImport, request_undo),)
