"""The command that queues a file of reference data, and the query for its progress and outcome.

A waiting file is encrypted, since lists of grids often have columns with their workers' phones.
"""

import msgspec

from chassis.crypto.transit import seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from chassis.tables.errors import InvalidFile
from contracts.registry.commands.reference import LoadReference, StartReferenceJob
from contracts.registry.queries.reference import GetReferenceJob
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import ReferenceJobView
from contracts.vocabulary import Role
from services.registry.places.reference.sheets import MAX_BYTES
from services.registry.reference_jobs import repository
from services.registry.reference_jobs.repository import KEPT_FOR, Job, Jobs
from services.registry.residents.imports.job import MAX_UNFINISHED, TooManyImports
from services.registry.residents.people.settings import get_person_settings


def start(command: StartReferenceJob, uow: UnitOfWork) -> ReferenceJobView:
    """Queue a file. Raises: Forbidden, InvalidFile, TooManyImports."""
    if not uow.principal.has(Role.OPERATOR):
        raise Forbidden
    if len(command.content) > MAX_BYTES:
        raise InvalidFile("too_large")
    if repository.count_waiting(uow.connection) >= MAX_UNFINISHED:
        raise TooManyImports(at_a_time=MAX_UNFINISHED)
    load = LoadReference(**{name: getattr(command, name) for name in LoadReference.__struct_fields__})
    job = Job(
        job_id=command.job_id,
        principal=uow.principal,
        requested_at=uow.now,
        expires_at=uow.now + KEPT_FOR,
        view=ReferenceJobView(job_id=command.job_id, state=ImportState.QUEUED, dry_run=command.dry_run),
        content=seal_for(get_person_settings().vault.recipient().public, msgspec.msgpack.encode(load)),
    )
    uow.store(Jobs).put(job.job_id, job)
    return job.view


def get_job(database: Database, principal: Principal, query: GetReferenceJob) -> ReferenceJobView:
    """Return a job's progress or outcome. Raises: NotFound if it is another account's, or has expired."""
    with database.reading() as connection:
        found = repository.find_view(connection, query.job_id, principal.subject)
    if found is None:
        raise NotFound
    return found


COMMANDS = (command(StartReferenceJob, start),)
QUERIES = (answer(GetReferenceJob, get_job),)
