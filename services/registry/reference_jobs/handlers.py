"""Accepts files of reference data, runs them one at a time and reports their progress.

A file's changes and the end of its job are written in one transaction, so an interrupted job starts again.
A waiting file is encrypted, since lists of grids often have columns with their workers' phones.
"""

from collections.abc import Iterator, Sequence
from typing import TypeVar

import msgspec
import structlog
from msgspec.structs import replace

from chassis.context import Context
from chassis.crypto.transit import seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound, Refusal
from chassis.tables.errors import UnfitFile
from chassis.yielding import iter_yielding
from contracts.registry.commands.reference import LoadReference, StartReferenceJob
from contracts.registry.queries.reference import GetReferenceJob
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import ReferenceJobView, ReferenceRefusal
from contracts.retention import period_of
from contracts.vocabulary import Role
from services.registry.places.organisation.place import Place
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.handlers import load_file
from services.registry.places.reference.tables import LARGEST_BYTES
from services.registry.reference_jobs import repository
from services.registry.reference_jobs.outcome import outcome_of
from services.registry.reference_jobs.repository import Job, Jobs
from services.registry.residents.imports.job import AT_A_TIME, MOST_TRIES, TooManyImports
from services.registry.residents.people.settings import person_settings

log = structlog.get_logger()
T = TypeVar("T")
_KEPT_FOR = period_of("registry", "reference_job")
_STEP = 500


def start(command: StartReferenceJob, uow: UnitOfWork) -> ReferenceJobView:
    """Queue a file. Raises: Forbidden, UnfitFile, TooManyImports."""
    if not uow.principal.has(Role.OPERATOR):
        raise Forbidden
    if len(command.content) > LARGEST_BYTES:
        raise UnfitFile("too_large")
    if repository.count_waiting(uow.connection) >= AT_A_TIME:
        raise TooManyImports(at_a_time=AT_A_TIME)
    asked = LoadReference(
        command_id=command.command_id, content=command.content, on=command.on, coordinates=command.coordinates
    )
    job = Job(
        job_id=command.job_id,
        principal=uow.principal,
        requested_at=uow.now,
        expires_at=uow.now + _KEPT_FOR,
        view=ReferenceJobView(job_id=command.job_id, state=ImportState.QUEUED, dry_run=command.dry_run),
        content=seal_for(person_settings().vault.recipient().public, msgspec.msgpack.encode(asked)),
    )
    uow.store(Jobs).put(job.job_id, job)
    return job.view


def run_queued(database: Database) -> None:
    """Run all queued jobs. An interrupted one is restarted on the next call."""
    try:
        while run_next(database):
            pass
    except Exception as error:  # noqa: BLE001 - its text may quote the file
        log.warning("reference_job.interrupted", error=type(error).__name__)


def run_next(database: Database) -> bool:
    """Run the oldest queued job; return whether there was one."""
    with database.writing(Context.for_system(correlation_id="")) as uow:
        job = repository.claim_next(uow.connection)
        if job is None:
            return False
        uow.context = Context(principal=job.principal, correlation_id=str(job.job_id))
        repository.count_try(database, job.job_id)
        view = (
            _run(job, uow, database)
            if job.tries < MOST_TRIES
            else replace(job.view, state=ImportState.FAILED)
        )
        if view.dry_run or view.state is not ImportState.DONE:
            uow.discard()
        uow.store(Jobs).put(job.job_id, replace(job, view=view, content=None, expires_at=uow.now + _KEPT_FOR))
    return True


def _run(job: Job, uow: UnitOfWork, database: Database) -> ReferenceJobView:
    def progress(state: ImportState, items: Sequence[T], /) -> Iterator[T]:
        for done, item in enumerate(iter_yielding(items)):
            if done % _STEP == 0:
                repository.save_progress(
                    database, replace(job.view, state=state, rows=len(items), handled=done)
                )
            yield item

    assert job.content is not None, "a job that has ended is not taken"
    content = person_settings().vault.open_file(job.content, largest=2 * LARGEST_BYTES)
    try:
        loaded, unused = load_file(msgspec.msgpack.decode(content, type=LoadReference), uow, progress)
    except Refusal as error:
        refusal = ReferenceRefusal(code=error.code, detail=error.detail, fields=error.fields)
        return replace(job.view, state=ImportState.REFUSED, refusal=refusal)
    changes = loaded.items
    places = Draft(uow, changes[0].on).definitions(Place) if changes else {}
    outcome = replace(outcome_of(changes, places), unused_columns=unused)
    return replace(job.view, state=ImportState.DONE, outcome=outcome)


def get_job(database: Database, principal: Principal, query: GetReferenceJob) -> ReferenceJobView:
    """Return a job's progress or outcome. Raises: NotFound if it is another account's, or has expired."""
    with database.reading() as connection:
        found = repository.view_of(connection, query.job_id, principal.subject)
    if found is None:
        raise NotFound
    return found


COMMANDS = (command(StartReferenceJob, start),)
QUERIES = (answer(GetReferenceJob, get_job),)
