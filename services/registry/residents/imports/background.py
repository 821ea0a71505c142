"""Background imports: accepts them, runs them one at a time and reports their progress.

An import's changes and its final state are written in one transaction. If the process stops midway, nothing
is saved and the next process starts the import again.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

import msgspec
import structlog

from chassis.context import Context
from chassis.crypto.transit import Recipient, UnreadableFileError, seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from chassis.tables.errors import UnfitFile
from chassis.tables.matching import Forms, Match, match_file
from chassis.tables.reader import aligned_table_of
from chassis.yielding import iter_yielding
from contracts.registry.commands.imports import StartImport
from contracts.registry.queries.imports import GetImport, GetImportFile, GetImportKey
from contracts.registry.views.imports import (
    ImportFile,
    ImportKey,
    ImportReceipt,
    ImportState,
    ImportView,
    RowMention,
    RowQuote,
)
from contracts.registry.views.people import ImportKind
from contracts.tables import NO_CHOICE, TableChoice
from services.registry.residents.imports import job as imports
from services.registry.residents.imports import jobs, mappings, repository
from services.registry.residents.imports.errors import NotFinished
from services.registry.residents.imports.excerpts import open_excerpts, quotes_in, seal_excerpts
from services.registry.residents.imports.handlers import write
from services.registry.residents.imports.job import LARGEST_BYTES, MOST_ROWS, MOST_TRIES, Excerpts, Job
from services.registry.residents.imports.jobs import Jobs
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.plan import (
    ImportOptions,
    Plan,
    compare_rows,
    compare_valid_rows,
    lines_of,
)
from services.registry.residents.imports.presence import read_as
from services.registry.residents.imports.result_file import result_file
from services.registry.residents.imports.screening import QUESTION, mentions_in
from services.registry.residents.people.authority import imported_community
from services.registry.residents.people.settings import person_settings

log = structlog.get_logger()
T = TypeVar("T")
_STEP = 200


def start(command: StartImport, uow: UnitOfWork) -> ImportReceipt:
    """导入: validate a file and queue its import. Raises: Forbidden, UnfitFile, TooManyImports."""
    community = imported_community(uow.principal, correct=command.correct)
    choice = command.choice or NO_CHOICE
    remembered = mappings.remembered(uow.connection, choice, kind=command.kind, community=community)
    match = _match_encrypted_file(command.content, command.kind, choice, remembered)
    rows = (
        len(aligned_table_of(match, most_rows=MOST_ROWS).lines) if match.is_settled or not choice.ask else 0
    )
    under_way = jobs.count_unfinished(uow.connection, uow.principal.subject)
    job = imports.new_job(command, uow.principal, rows=rows, under_way=under_way, now=uow.now)
    uow.store(Jobs).put(job.import_id, job)
    return job.receipt()


def _match_encrypted_file(content: bytes, kind: ImportKind, choice: TableChoice, remembered: Forms) -> Match:
    """Read an encrypted file. Raises: UnfitFile."""
    try:
        found = person_settings().vault.open_file(content, largest=LARGEST_BYTES + 1)
    except UnreadableFileError as error:
        raise Invalid("the file was not encrypted for registry", field="file") from error
    if len(found) > LARGEST_BYTES:
        raise UnfitFile("too_large")
    return match_file(found, LAYOUTS[kind], choice, remembered={}, forms=remembered, most_rows=MOST_ROWS)


def run_queued(database: Database) -> None:
    """Run all queued imports. An interrupted one is restarted on the next call."""
    try:
        while run_next(database):
            pass
    except Exception as error:  # noqa: BLE001 - its text may quote the file
        log.warning("import.interrupted", error=type(error).__name__)


def run_next(database: Database) -> bool:
    """Run the oldest queued import; return whether there was one."""
    with database.transaction(Context.for_system(correlation_id="")) as uow:
        if not repository.try_lock_imports(uow.connection):
            return False
        job = jobs.claim_next(uow.connection)
        if job is None:
            return False
        uow.context = Context(principal=job.principal, correlation_id=str(job.import_id))
        if jobs.count_attempt(database, job.import_id) > MOST_TRIES:
            ended = imports.fail(job)
        else:
            ended = _run_import(job, uow, database)
        uow.store(Jobs).put(job.import_id, ended)
        uow.keep()
        uow.flush()
    log.info("import.finished", import_id=str(job.import_id), state=ended.state, rows=job.rows)
    return True


def _run_import(job: Job, uow: UnitOfWork, database: Database) -> Job:
    def tell(state: ImportState) -> Callable[[Iterable[T]], Iterator[T]]:
        def told(done: int) -> None:
            # What has been decided is written in parts: a statement for all would take too long.
            uow.keep()
            uow.flush()
            jobs.save_progress(database, job.import_id, state, done)

        return lambda each: _with_progress(each, told)

    assert job.content is not None, "a finished import is not taken"
    community = imported_community(job.principal, correct=job.correct)
    remembered = mappings.remembered(uow.connection, job.choice, kind=job.kind, community=community)
    match = _match_encrypted_file(job.content, job.kind, job.choice, remembered)
    if not match.is_settled:
        return imports.refuse(_with_excerpts(job, match))
    table = aligned_table_of(match, most_rows=MOST_ROWS)
    lines = lines_of(table, job.kind, grid=job.grid)
    terms = ImportOptions(
        job.kind,
        job.correct,
        community,
        local_day(uow.now),
        frozenset(job.present_rows),
        is_previewed=job.choice.ask,
        estates=job.estates,
    )
    compare = compare_valid_rows if job.skip_faulty else compare_rows
    plan: Plan = compare(uow.connection, table, lines, terms, tell(ImportState.CHECKING))
    if not job.dry_run and (job.skip_faulty or not plan.report.faults):
        repository.prefer_indexes(uow.connection)
        write(plan, uow, tell(ImportState.WRITING))
        mappings.remember(uow.connection, match, job.choice, kind=job.kind, community=community)
    result = seal_for(_registry_recipient().public, result_file(table, lines, plan.report, job))
    asked = {*job.present_rows, *(each.row for each in plan.report.faults if each.code == QUESTION)}
    mentions = mentions_in(table, job.kind, asked) if job.dry_run else ()
    ended = imports.finish(job, plan.report, result, now=uow.now)
    return _with_excerpts(ended, match, mentions, quotes_in(table, lines, ended.report or plan.report))


def _with_excerpts(
    job: Job, match: Match, mentions: tuple[RowMention, ...] = (), quotes: tuple[RowQuote, ...] = ()
) -> Job:
    if not job.choice.ask:
        return job
    excerpts = Excerpts(match=match.view(read_as), mentions=mentions, quotes=quotes)
    return msgspec.structs.replace(job, excerpts=seal_excerpts(excerpts))


def _with_progress(items: Iterable[T], report: Callable[[int], None]) -> Iterator[T]:
    """Yield the items, reporting the number done at intervals."""
    for done, one in enumerate(iter_yielding(items)):
        if done % _STEP == 0:
            report(done)
        yield one


def drop_expired(database: Database) -> None:
    """Delete the import results that are more than a day old."""
    with database.engine.begin() as connection:
        jobs.drop_expired(connection)


def import_key(_database: Database, _principal: Principal, _query: GetImportKey) -> ImportKey:
    """Return the public key with which uploaded files are encrypted."""
    return ImportKey(public=_registry_recipient().public)


def get_import(database: Database, principal: Principal, query: GetImport) -> ImportView:
    """Return an import's progress and report.

    Raises: NotFound if the import has expired or belongs to another account.
    """
    with database.reading() as connection:
        job = jobs.job_of(connection, query.import_id, principal.subject)
        if job is None:
            raise NotFound
        return imports.view(job, jobs.progress_of(connection, query.import_id), open_excerpts(job.excerpts))


def import_file(database: Database, principal: Principal, query: GetImportFile) -> ImportFile:
    """Return the result of an import. Raises: NotFound, NotFinished."""
    with database.reading() as connection:
        job = jobs.job_of(connection, query.import_id, principal.subject)
    if job is None:
        raise NotFound
    if job.result is None:
        raise NotFinished(state=job.state)
    content = person_settings().vault.open_file(job.result, largest=2 * LARGEST_BYTES)
    return ImportFile(content=seal_for(query.reader, content))


def _registry_recipient() -> Recipient:
    """Return registry's key for receiving encrypted files."""
    return person_settings().vault.recipient()


COMMANDS: tuple[CommandRoute, ...] = (command(StartImport, start),)
QUERIES = (
    answer(GetImportKey, import_key),
    answer(GetImport, get_import),
    answer(GetImportFile, import_file),
)
