"""Timer jobs for dangers and recordings that nobody attends to. They may run in several processes at once."""

from collections.abc import Callable

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.danger import escalation
from services.intake.danger.duty_list import load_duty_list
from services.intake.danger.rescues import send_rescuer
from services.intake.danger.steps import time_out

_BATCH_SIZE = 100
_UNCONFIRMED = "WHERE danger_due_at < %(now)s ORDER BY danger_due_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED"
_UNHEARD = "WHERE listen_by < %(now)s ORDER BY listen_by LIMIT %(limit)s FOR UPDATE SKIP LOCKED"
# The first line is the condition of the index `cases_danger_open`.
_UNSIGNED = """
WHERE danger AND closed_at IS NULL AND aside_at IS NULL
AND rescue_id IS NULL AND state = ANY(%(states)s) AND (alarm -> 'in_flood' = 'true') IS NOT TRUE
"""
NEXT_CONFIRMATION = sa.text("SELECT min(danger_due_at) FROM cases")
# The timer does not rest while a danger is unsigned.
NEXT_ALERT = sa.text("""
SELECT least(min(listen_by), (
    SELECT cell_now() FROM cases
    WHERE danger AND closed_at IS NULL AND aside_at IS NULL
    AND rescue_id IS NULL AND state = ANY(:states) LIMIT 1
)) FROM cases
""").bindparams(states=[each.value for each in escalation.UNSIGNED])


def confirm_all_overdue(database: Database) -> None:
    """Confirm the dangers that no dispatcher has answered in time, and send their rescuers."""
    _process_overdue(database, _UNCONFIRMED, confirm_overdue)


def confirm_overdue(case: Case, uow: UnitOfWork) -> Outcome:
    """Confirm one overdue danger and send its rescuer; the caller saves the outcome."""
    return send_rescuer(time_out(case, now=uow.now), uow)


def alert_all(database: Database) -> None:
    """Alert the duty list to dangers that nobody has signed for, and dispatchers to unheard recordings."""
    escalate_all(database)
    alert_for_all_unheard(database)


def alert_for_all_unheard(database: Database) -> None:
    """Alert the dispatchers to each recording that nobody has listened to in time."""
    _process_overdue(database, _UNHEARD, lambda case, uow: escalation.alert_if_unheard(case, now=uow.now))


def escalate_all(database: Database) -> None:
    """Alert the next level of the duty list for each danger that no rescuer has signed for."""
    with database.reading() as connection:
        waiting = CaseStore.read(
            connection, _UNSIGNED, {"states": [each.value for each in escalation.UNSIGNED]}
        )
        if not waiting:
            return
        levels = load_duty_list(connection).levels
        now = cell_now(connection)
    if due := [case.case_id for case in waiting if escalation.escalate(case, levels, now=now)]:
        with database.writing(Context.for_system()) as uow:
            for case in uow.store(CaseStore).lock_unlocked(list(due)):
                if outcome := escalation.escalate(case, levels, now=uow.now):
                    save(outcome, uow)


def _process_overdue(database: Database, clause: str, step: Callable[[Case, UnitOfWork], Outcome]) -> None:
    while True:
        with database.writing(Context.for_system()) as uow:
            cases = uow.store(CaseStore).lock_where(clause, {"now": uow.now, "limit": _BATCH_SIZE})
            for case in cases:
                save(step(case, uow), uow)
        if len(cases) < _BATCH_SIZE:
            return
