"""Loads the queued files of reference data, one at a time.

A file's changes and the end of its job are written in one transaction, so an interrupted job starts again.
"""

from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.jobs.runner import AttemptLimit, JobRunner, iter_with_progress
from chassis.refusal import Refusal
from contracts.registry.commands.reference import LoadReference
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import ReferenceJobView, ReferenceRefusal
from services.registry.places.organisation.place import Place
from services.registry.places.reference.draft import Draft
from services.registry.places.reference.errors import InvalidRows
from services.registry.places.reference.handlers import load_file
from services.registry.places.reference.sheets import MAX_BYTES
from services.registry.reference_jobs import repository
from services.registry.reference_jobs.outcome import summarise_changes
from services.registry.reference_jobs.repository import KEPT_FOR, Job, Jobs
from services.registry.residents.people.settings import get_person_settings

_MAX_REFUSALS = 500


def _run(job: Job, uow: UnitOfWork, database: Database) -> None:
    """Load a job's file, and keep its changes unless it is refused or a dry run."""
    view = _load(job, uow, database)
    if view.dry_run or view.state is not ImportState.DONE:
        uow.discard()
    _save_outcome(job, view, uow)


def _fail(job: Job, uow: UnitOfWork) -> None:
    _save_outcome(job, replace(job.view, state=ImportState.FAILED), uow)


def _save_outcome(job: Job, view: ReferenceJobView, uow: UnitOfWork) -> None:
    """Save a job that has ended, without its file."""
    uow.store(Jobs).put(job.job_id, replace(job, view=view, content=None, expires_at=uow.now + KEPT_FOR))


def _load[T](job: Job, uow: UnitOfWork, database: Database) -> ReferenceJobView:
    """Decrypt and load a job's file, and return the outcome or the refusal."""

    def track(state: ImportState, items: Sequence[T], /) -> Iterator[T]:
        def save_progress(done: int) -> None:
            repository.save_progress(database, replace(job.view, state=state, rows=len(items), handled=done))

        return iter_with_progress(items, save_progress)

    assert job.content is not None, "a finished job is never claimed"
    content = get_person_settings().vault.open_file(job.content, max_bytes=2 * MAX_BYTES)
    try:
        loaded = load_file(msgspec.msgpack.decode(content, type=LoadReference), uow, track)
    except Refusal as error:
        return _refuse(job.view, error)
    changes = loaded.changes
    places = Draft(uow, changes[0].on).list_definitions(Place) if changes else {}
    outcome = summarise_changes(loaded, places)
    return replace(job.view, state=ImportState.DONE, outcome=outcome)


def _refuse(view: ReferenceJobView, error: Refusal) -> ReferenceJobView:
    """Return the view of a refused job, with its faulty rows."""

    def show(each: Refusal) -> ReferenceRefusal:
        return ReferenceRefusal(code=each.code, detail=each.detail, fields=each.fields)

    view = replace(view, state=ImportState.REFUSED, refusal=show(error))
    if not isinstance(error, InvalidRows):
        return view
    return replace(
        view,
        more_refusals=tuple(map(show, error.more[:_MAX_REFUSALS])),
        unlisted_refusals=len(error.more[_MAX_REFUSALS:]),
        unchecked=error.unchecked,
    )


REFERENCE_JOBS = JobRunner(
    claim=repository.claim_next, run=_run, attempts=AttemptLimit(count=repository.count_attempt, fail=_fail)
)
