"""The command that queues an import, and the queries for its progress and result."""

import msgspec

from chassis.crypto.transit import seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer
from chassis.refusal import NotFound
from chassis.tables.reader import build_aligned_table
from contracts.registry.commands.imports import StartImport
from contracts.registry.queries.imports import GetImport, GetImportFile, GetImportKey
from contracts.registry.views.import_previews import PreviewList
from contracts.registry.views.imports import (
    ImportFile,
    ImportKey,
    ImportReceipt,
    ImportView,
)
from contracts.tables import NO_CHOICE
from services.registry.residents.imports import job as imports
from services.registry.residents.imports import job_repository, mappings, preview
from services.registry.residents.imports.errors import NotFinished
from services.registry.residents.imports.excerpts import open_excerpts
from services.registry.residents.imports.job import MAX_BYTES, MAX_ROWS
from services.registry.residents.imports.job_repository import Jobs
from services.registry.residents.imports.runner import match_encrypted_file
from services.registry.residents.people.authority import require_import_community
from services.registry.residents.people.settings import get_person_settings


def start(command: StartImport, uow: UnitOfWork) -> ImportReceipt:
    """导入: validate a file and queue its import. Raises: Forbidden, InvalidFile, TooManyImports."""
    community = require_import_community(uow.principal, correct=command.correct)
    choice = command.choice or NO_CHOICE
    remembered = mappings.load_column_mappings(uow.connection, kind=command.kind, community=community)
    match = match_encrypted_file(command.content, command.kind, choice, remembered)
    rows = (
        len(build_aligned_table(match, max_rows=MAX_ROWS).lines) if match.is_settled or not choice.ask else 0
    )
    unfinished = job_repository.count_unfinished(uow.connection, uow.principal.subject)
    job = imports.create_job(command, uow.principal, rows=rows, unfinished=unfinished, now=uow.now)
    uow.store(Jobs).put(job.import_id, job)
    return job.to_receipt()


def get_import_key(_database: Database, _principal: Principal, _query: GetImportKey) -> ImportKey:
    """Return the public key with which uploaded files are encrypted."""
    return ImportKey(public=get_person_settings().vault.recipient().public)


def get_import(database: Database, principal: Principal, query: GetImport) -> ImportView:
    """Return an import's progress and report.

    Raises: NotFound if the import has expired or belongs to another account.
    """
    with database.reading() as connection:
        job = job_repository.find_job(connection, query.import_id, principal.subject)
        if job is None:
            raise NotFound
        progress = job_repository.load_progress(connection, query.import_id)
    excerpts = open_excerpts(job.excerpts)
    view = imports.build_view(job, progress, excerpts)
    if excerpts.rows is None:
        return view
    page = preview.select_page(excerpts.rows, query.rows or PreviewList.ALL, query.offset or 0)
    return msgspec.structs.replace(view, preview=page, doubts=preview.group_questions(excerpts.questions))


def get_import_file(database: Database, principal: Principal, query: GetImportFile) -> ImportFile:
    """Return the result of an import. Raises: NotFound, NotFinished."""
    with database.reading() as connection:
        job = job_repository.find_job(connection, query.import_id, principal.subject)
    if job is None:
        raise NotFound
    if job.result is None:
        raise NotFinished(state=job.state)
    content = get_person_settings().vault.open_file(job.result, max_bytes=2 * MAX_BYTES)
    return ImportFile(content=seal_for(query.reader, content))


COMMANDS: tuple[CommandRoute, ...] = (command(StartImport, start),)
QUERIES = (
    answer(GetImportKey, get_import_key),
    answer(GetImport, get_import),
    answer(GetImportFile, get_import_file),
)
