"""Timer jobs for cases. They work in batches and may run in several processes at once."""

from secrets import token_bytes

import msgspec
import sqlalchemy as sa
import structlog

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.refusal import Refusal
from services.intake.case.handlers.corrections import leave_master
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lifecycle.time_limits import find_due_card, reassign_wait, remind, start_wait
from services.intake.case.model.case import Case
from services.intake.case.model.seal import SALT_BYTES
from services.intake.case.model.states import State
from services.intake.case.steps import archiving, restoring, triage
from services.intake.case.store.repository import CaseStore, StoredTimelines, Timeline, WaitStore
from services.intake.case.store.saving import is_followed, list_vacant_roles, save

log = structlog.get_logger()
_BATCH_SIZE = 100
_ARCHIVABLE = (
    "WHERE closed_at <= %(before)s AND archived_at IS NULL "
    "ORDER BY closed_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED"
)
_WITH_OPEN_WAIT = (
    "WHERE case_id IN (SELECT case_id FROM case_wait WHERE also_for IS NULL) ORDER BY case_id FOR UPDATE"
)
_FOLLOWED_UP = sa.text("""
SELECT case_id, grid, community, lead, coalesce(interests -> 'vacant_roles', '[]') AS vacant
FROM case_wait JOIN cases USING (case_id) WHERE case_wait.state IN ('answered', 'checked')
""")
_MERGED_INTO_CANCELLED = """
WHERE master_id IS NOT NULL
AND (SELECT master.state FROM cases AS master WHERE master.case_id = cases.master_id) = 'cancelled'
LIMIT %(limit)s FOR UPDATE SKIP LOCKED
"""


def archive_all_due(database: Database) -> None:
    """Archive all cases that have been closed for fifteen days, in batches."""
    while archive_batch(database) == _BATCH_SIZE:
        pass


def archive_batch(database: Database) -> int:
    """Archive one batch of cases that have been closed for fifteen days; return how many."""
    with database.writing(Context.for_system()) as uow:
        params = {"before": uow.now - REOPENING_PERIOD, "limit": _BATCH_SIZE}
        cases = uow.store(CaseStore).lock_where(_ARCHIVABLE, params)
        uow.store(StoredTimelines).prefetch(case.case_id for case in cases)
        return sum(_try_archive(case, uow) for case in cases)


def enforce_all_limits(database: Database) -> None:
    """Issue due cards and cancel cases whose reporter has not answered, in batches."""
    while enforce_limits(database) == _BATCH_SIZE:
        pass


def enforce_limits(database: Database) -> int:
    """Issue cards and cancel cases for one batch; return how many cases changed."""
    with database.writing(Context.for_system()) as uow:
        waits = uow.store(WaitStore)
        waiting = uow.store(CaseStore).lock_unlocked(waits.reminders_due(limit=_BATCH_SIZE))
        # The time limits can change until the cases are locked.
        waits.prefetch(case.case_id for case in waiting)
        return sum(enforce_limit(case, uow) for case in waiting)


def complete_waits(database: Database) -> None:
    """Fill in the time limits that a migration has left incomplete.

    A migration has neither the working calendar nor the rules for roles, so it only marks the rows; see
    `Wait`.
    """
    with database.writing(Context.for_system()) as uow:
        waits = uow.store(WaitStore)
        calendar = uow.store(WorkingYears).calendar
        cases = uow.store(CaseStore).lock_where(_WITH_OPEN_WAIT, {})
        waits.prefetch(case.case_id for case in cases)
        for case in cases:
            # A wait with a calendar version has its times already, and lacks only its roles.
            if (wait := waits.get(case.case_id)) and wait.calendar_version:
                waits.put(case.case_id, reassign_wait(wait, case))
            else:
                waits.put(case.case_id, start_wait(case, calendar, known_at=uow.now))


def follow_vacancies(database: Database) -> None:
    """Give checks and return visits to the centre once a post is vacant, and back once it is filled."""
    while _follow_vacancies_of_batch(database) == _BATCH_SIZE:
        pass


def _follow_vacancies_of_batch(database: Database) -> int:
    """Update a batch of the cases whose stored vacant roles are out of date; return how many."""
    with database.writing(Context.for_system()) as uow:
        outdated = [
            row.case_id
            for row in uow.connection.execute(_FOLLOWED_UP)
            if tuple(row.vacant) != list_vacant_roles(uow, row.grid, row.community, row.lead)
        ]
        cases = uow.store(CaseStore).lock_unlocked(outdated[:_BATCH_SIZE])
        for case in cases:
            # Saving works out the vacant roles again, even without a step.
            save(Outcome(case, (), ()), uow)
        return len(cases)


def release_merged(database: Database) -> None:
    """Unmerge a batch of the reports whose main case was cancelled, so that a dispatcher gets them back."""
    with database.writing(Context.for_system()) as uow:
        for case in uow.store(CaseStore).lock_where(_MERGED_INTO_CANCELLED, {"limit": _BATCH_SIZE}):
            number, ended = leave_master(case, uow)
            save(restoring.release(case, master_number=number, ended=ended, now=uow.now), uow)


def _try_archive(case: Case, uow: UnitOfWork) -> bool:
    """Archive a case if it is due, and return whether it was archived. A refusal is logged, not raised."""
    entries = uow.store(Timeline).timeline_of(case)
    try:
        outcome = archiving.archive_if_due(case, entries, salt=token_bytes(SALT_BYTES), now=uow.now)
    except Refusal as refusal:
        # The case stays closed and is tried again with the next batch.
        log.warning("case.not_archived", case_id=str(case.case_id), code=refusal.code)
        return False
    if outcome is not None:
        save(outcome, uow)
    return outcome is not None


def enforce_limit(case: Case, uow: UnitOfWork) -> bool:
    """Issue a locked case's due card, or stop waiting for its reporter; return whether it changed."""
    waits = uow.store(WaitStore)
    wait = waits.get(case.case_id)
    if wait is None:
        return False
    followed = case.state is State.AWAITING_REPORTER and is_followed(uow, case.case_id)
    given_up = triage.give_up(case, wait, followed=followed, now=uow.now)
    if given_up is not None:
        save(given_up, uow)
        return True
    card = find_due_card(wait, uow.now)
    if card is None:
        return False
    save(remind(case, wait, card, now=uow.now), uow)
    waits.put(case.case_id, msgspec.structs.replace(wait, card=card))
    return True
