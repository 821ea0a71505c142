"""Imports in the background: taken in, carried out one after the other, and what is told of them.

The changes of an import and its end are one transaction. A process that stops meanwhile leaves nothing of it,
and the next one begins again.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

import structlog

from chassis.context import Context
from chassis.crypto.transit import Recipient, UnreadableFileError, seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import Principal, the_system
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from chassis.yielding import iter_yielding
from contracts.registry.commands.imports import StartImport
from contracts.registry.queries.imports import GetImport, GetImportFile, GetImportKey
from contracts.registry.views.imports import ImportFile, ImportKey, ImportReceipt, ImportState, ImportView
from contracts.registry.views.people import ImportKind
from services.registry.residents.imports import job as imports
from services.registry.residents.imports import jobs, repository
from services.registry.residents.imports.errors import NotFinished
from services.registry.residents.imports.handlers import write
from services.registry.residents.imports.job import LARGEST_BYTES, MOST_ROWS, MOST_TRIES, Job
from services.registry.residents.imports.jobs import Jobs
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.plan import Plan, Terms, compared, lines_of, right_part
from services.registry.residents.imports.result_file import result_file
from services.registry.residents.people.authority import kept_community
from services.registry.residents.people.settings import person_settings
from services.registry.tables.reader import Table, read

log = structlog.get_logger()
T = TypeVar("T")
_STEP = 1_000


def start(command: StartImport, uow: UnitOfWork) -> ImportReceipt:
    """导入. Raises: Forbidden, UnfitFile, TooManyImports."""
    kept_community(uow.principal)
    rows = len(_read(command.content, command.kind).lines)
    under_way = jobs.under_way(uow.connection, uow.principal.subject)
    job = imports.begun(command, uow.principal, rows=rows, under_way=under_way, now=uow.now)
    uow.store(Jobs).put(job.import_id, job)
    return job.receipt()


def _read(content: bytes, kind: ImportKind) -> Table:
    """Read an encrypted file. Raises: UnfitFile."""
    try:
        found = person_settings().vault.open_file(content, largest=LARGEST_BYTES + 1)
    except UnreadableFileError as error:
        raise Invalid("the file was not encrypted for registry", field="file") from error
    return read(found, LAYOUTS[kind], most_rows=MOST_ROWS, largest_bytes=LARGEST_BYTES)


def work(database: Database) -> None:
    """Carry out the imports that wait. One that is interrupted is begun again the next time."""
    try:
        while work_once(database):
            pass
    except Exception as error:  # noqa: BLE001 - its text may quote the file
        log.warning("import.interrupted", error=type(error).__name__)


def work_once(database: Database) -> bool:
    """Carry out the import that has waited longest; return whether there was any."""
    with database.transaction(Context(principal=the_system(), correlation_id="")) as uow:
        if not repository.is_alone(uow.connection):
            return False
        job = jobs.take(uow.connection)
        if job is None:
            return False
        uow.context = Context(principal=job.principal, correlation_id=str(job.import_id))
        if jobs.begin(database, job.import_id) > MOST_TRIES:
            ended = imports.failed(job)
        else:
            ended = _carry_out(job, uow, database)
        uow.store(Jobs).put(job.import_id, ended)
        uow.keep()
        uow.flush()
    log.info("import.finished", import_id=str(job.import_id), state=ended.state, rows=job.rows)
    return True


def _carry_out(job: Job, uow: UnitOfWork, database: Database) -> Job:
    def tell(state: ImportState) -> Callable[[Iterable[T]], Iterator[T]]:
        def told(done: int) -> None:
            # What has been decided is written in parts: a statement for all would take too long.
            uow.keep()
            uow.flush()
            jobs.tell(database, job.import_id, state, done)

        return lambda each: _paced(each, told)

    assert job.content is not None, "a finished import is not taken"
    table = _read(job.content, job.kind)
    lines = lines_of(table, job.kind)
    terms = Terms(job.kind, job.correct, kept_community(job.principal), local_day(uow.now))
    compare = right_part if job.skip_faulty else compared
    plan: Plan = compare(uow.connection, table, lines, terms, tell(ImportState.CHECKING))
    if not job.dry_run and (job.skip_faulty or not plan.report.faults):
        write(plan, uow, tell(ImportState.WRITING))
    result = seal_for(_own().public, result_file(table, lines, plan.report, job))
    return imports.finished(job, plan.report, result, now=uow.now)


def _paced(each: Iterable[T], tell: Callable[[int], None]) -> Iterator[T]:
    """Pass things on, and tell how many."""
    for done, one in enumerate(iter_yielding(each)):
        if done % _STEP == 0:
            tell(done)
        yield one


def drop_expired(database: Database) -> None:
    """Delete the results of more than a day ago."""
    with database.engine.begin() as connection:
        jobs.drop_expired(connection)


def import_key(_database: Database, _principal: Principal, _query: GetImportKey) -> ImportKey:
    """Return the public key for files."""
    return ImportKey(public=_own().public)


def get_import(database: Database, principal: Principal, query: GetImport) -> ImportView:
    """Return how far an import is. Raises: NotFound for another account's, and for an expired one."""
    with database.reading() as connection:
        job = jobs.job_of(connection, query.import_id, principal.subject)
        if job is None:
            raise NotFound
        return imports.view(job, jobs.progress_of(connection, query.import_id))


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


def _own() -> Recipient:
    return person_settings().vault.recipient()


COMMANDS: tuple[CommandRoute, ...] = (command(StartImport, start),)
QUERIES = (
    answer(GetImportKey, import_key),
    answer(GetImport, get_import),
    answer(GetImportFile, import_file),
)
