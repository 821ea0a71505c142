"""Runs the queued imports, one at a time.

An import's changes and its final state are written in one transaction, so an interrupted one starts again.
"""

from collections.abc import Callable, Iterable, Iterator

import msgspec
import structlog

from chassis.crypto.transit import UnreadableFileError, seal_for
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.jobs.runner import AttemptLimit, JobRunner, iter_with_progress
from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from chassis.tables.errors import InvalidFile
from chassis.tables.matching import Forms, Match, match_file
from chassis.tables.reader import build_aligned_table
from contracts.registry.views.imports import ImportState
from contracts.registry.views.people import ImportKind
from contracts.tables import TableChoice, TableMatch
from services.registry.residents.electors.looks import log_access
from services.registry.residents.imports import job as imports
from services.registry.residents.imports import job_repository, mappings, repository
from services.registry.residents.imports.excerpts import collect_excerpts, seal_excerpts
from services.registry.residents.imports.job import MAX_BYTES, MAX_ROWS, Excerpts, Job
from services.registry.residents.imports.job_repository import Jobs
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.misplaced import find_needed_field
from services.registry.residents.imports.plan import (
    ImportOptions,
    Plan,
    compare_rows,
    compare_valid_rows,
    fill_lines,
)
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.imports.preview import list_shown_facts
from services.registry.residents.imports.result_file import build_result_file
from services.registry.residents.imports.writing import write
from services.registry.residents.people.authority import require_import_community
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.settings import get_person_settings

log = structlog.get_logger()
_PREVIEWED = "核对导入文件 an import was previewed"


def match_encrypted_file(content: bytes, kind: ImportKind, choice: TableChoice, remembered: Forms) -> Match:
    """Decrypt a file, and match its columns to the layout of its kind. Raises: InvalidFile."""
    try:
        found = get_person_settings().vault.open_file(content, max_bytes=MAX_BYTES + 1)
    except UnreadableFileError as error:
        raise Invalid("the file was not encrypted for registry", field="file") from error
    if len(found) > MAX_BYTES:
        raise InvalidFile("too_large")
    return match_file(found, LAYOUTS[kind], choice, remembered=remembered, max_rows=MAX_ROWS)


def _run(job: Job, uow: UnitOfWork, database: Database) -> None:
    _save_outcome(_import_file(job, uow, database), uow)


def _fail(job: Job, uow: UnitOfWork) -> None:
    _save_outcome(imports.fail(job), uow)


def _save_outcome(job: Job, uow: UnitOfWork) -> None:
    """Save an import that has ended, and log it after the commit."""
    uow.store(Jobs).put(job.import_id, job)
    uow.after_commit(
        lambda: log.info("import.finished", import_id=str(job.import_id), state=job.state, rows=job.rows)
    )


def _import_file[T](job: Job, uow: UnitOfWork, database: Database) -> Job:
    """Check a job's file, write its rows unless it is refused or a dry run, and return the ended job."""

    def track(state: ImportState) -> Callable[[Iterable[T]], Iterator[T]]:
        def save_progress(done: int) -> None:
            # Flush the changes so far, because one statement for a whole file would time out.
            uow.keep()
            uow.flush()
            job_repository.save_progress(database, job.import_id, state, done)

        return lambda rows: iter_with_progress(rows, save_progress)

    assert job.content is not None, "a finished import is never claimed"
    community = require_import_community(job.principal, correct=job.correct)
    remembered = mappings.load_column_mappings(uow.connection, kind=job.kind, community=community)
    match = match_encrypted_file(job.content, job.kind, job.choice, remembered)
    if not match.is_settled:
        return _ask_for_choice(job, match.view(get_column_role))
    table = build_aligned_table(match, max_rows=MAX_ROWS)
    lines = fill_lines(table, job.kind, grid=job.grid)
    options = ImportOptions(
        job.kind,
        job.correct,
        community,
        to_local_day(uow.now),
        frozenset(job.present_rows),
        estates=job.estates,
        answers=job.answers,
        keeps_rows=job.choice.ask and job.dry_run,
    )
    compare = compare_valid_rows if job.skip_faulty else compare_rows
    plan: Plan = compare(uow.connection, table, lines, options, track(ImportState.CHECKING))
    if job.choice.ask and (field := find_needed_field(table, plan.report.faults)):
        return _ask_for_choice(job, msgspec.structs.replace(match.view(get_column_role), missing=(field,)))
    if not job.dry_run and (job.skip_faulty or not plan.report.faults):
        repository.prefer_indexes(uow.connection)
        write(plan, uow, track(ImportState.WRITING), import_id=job.import_id, correct=job.correct)
        mappings.save_column_mapping(uow.connection, match, job.choice, kind=job.kind, community=community)
    result = seal_for(
        get_person_settings().vault.recipient().public, build_result_file(table, lines, plan.report, job)
    )
    ended = imports.finish(job, plan.report, result, now=uow.now)
    if not job.choice.ask:
        return ended
    if options.keeps_rows and (shown := list_shown_facts(plan)):
        log_access(uow, shown, fields=(FACTS,), reason=_PREVIEWED)
    return _add_excerpts(ended, collect_excerpts(uow.connection, ended, match, table, lines, plan=plan))


def _ask_for_choice(job: Job, view: TableMatch) -> Job:
    """Return a job as refused, with the sheets and columns to choose from if its caller asked for them."""
    return imports.refuse(_add_excerpts(job, Excerpts(match=view)) if job.choice.ask else job)


def _add_excerpts(job: Job, excerpts: Excerpts) -> Job:
    return msgspec.structs.replace(job, excerpts=seal_excerpts(excerpts))


IMPORTS = JobRunner(
    claim=job_repository.claim_next,
    run=_run,
    attempts=AttemptLimit(count=job_repository.count_attempt, fail=_fail),
)
