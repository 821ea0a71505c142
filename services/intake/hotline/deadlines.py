"""Gives the city's deadline to the case in which a ticket's work is done, and reminds whoever holds it.

A timer passes the deadline on, so that no merge, incident or reply has to know of tickets. Nothing here
enters a timeline, from which the figures are counted.
"""

from datetime import datetime
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import inline
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from contracts.intake.events import CaseCityDeadlineChanged, CaseCityReminded, CaseEvent
from services.intake.case.lifecycle.advancing import Outcome, Values, build_event
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_CURRENT_WAIT, IS_OPEN, NEXT_DUE_AT
from services.intake.case.model.states import By
from services.intake.case.model.tables import cases, waits
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save

_BATCH_SIZE = 100
# A ticket waits until it is replied to, or until the case closes. If a resident then reopens the case, the
# city's old deadline does not come back.
_OUTDATED = sa.text("""
WITH RECURSIVE held AS (
    SELECT case_id AS holder_id, case_id, reported_at FROM cases WHERE closed_at IS NULL AND aside_at IS NULL
    UNION ALL SELECT held.holder_id, merged.case_id, merged.reported_at
    FROM cases AS merged JOIN held ON merged.master_id = held.case_id
), wanted AS (
    SELECT holder_id AS case_id, min(due_at) AS due_at FROM held JOIN city_ticket AS ticket USING (case_id)
    WHERE NOT EXISTS (
        SELECT FROM case_timeline AS entry WHERE entry.case_id = holder_id AND entry.state = 'closed'
        AND entry.at > greatest(reported_at, CAST(ticket.returns -> -1 ->> 'at' AS timestamptz))
    ) AND NOT EXISTS (
        SELECT FROM ticket_reply AS reply WHERE reply.case_id = ticket.case_id AND reply.round = ticket.round
    )
    GROUP BY holder_id
), given AS (SELECT case_id, city_due_at FROM cases WHERE city_due_at IS NOT NULL)
SELECT case_id, due_at FROM wanted FULL JOIN given USING (case_id)
WHERE due_at IS DISTINCT FROM city_due_at ORDER BY due_at LIMIT :limit
""")
_HAS_PASSED = cases.c.city_due_at < sa.bindparam("now")
# Each holder is reminded once before the deadline, and once after it.
_REMINDER = sa.func.concat_ws(
    inline(" "), _HAS_PASSED, sa.func.coalesce(waits.c.waits_for, cases.c.lead), cases.c.cycle
)
_TO_REMIND = (
    sa.select(cases.c.case_id, cases.c.version, waits.c.waits_for, _REMINDER.label("reminder"))
    .outerjoin_from(cases, waits, IS_CURRENT_WAIT)
    .where(IS_OPEN, cases.c.city_due_at <= sa.bindparam("near"), cases.c.city_due_at < NEXT_DUE_AT)
    .where(cases.c.city_reminded.is_distinct_from(_REMINDER))
    .limit(_BATCH_SIZE)
)


def advance_deadline(case: Case, due_at: datetime | None, uow: UnitOfWork) -> None:
    """Give a locked case a ticket's deadline, unless it has an earlier one that has not passed."""
    if due_at is not None and not (case.work.city_due_at and uow.now < case.work.city_due_at < due_at):
        _set_deadline(case, due_at, uow)


def _set_deadline(case: Case, due_at: datetime | None, uow: UnitOfWork) -> None:
    if case.work.city_due_at != due_at:
        changed = case.with_changes(city_due_at=due_at, city_reminded=None)
        _announce(changed, CaseCityDeadlineChanged, {"city_due_at": due_at}, uow)


def pass_on_deadlines(database: Database) -> None:
    """Give each open case the earliest deadline of the tickets that wait for it, or none if none waits."""
    while _pass_on_batch(database) == _BATCH_SIZE:
        pass


def _pass_on_batch(database: Database) -> int:
    with database.writing(Context.for_system()) as uow:
        if not (found := _find_outdated(uow)):
            return 0
        locked = uow.store(CaseStore).lock_unlocked(list(found))
        # An import may have changed them before they were locked.
        wanted = _find_outdated(uow)
        outdated = [each for each in locked if each.case_id in wanted]
        for case in outdated:
            _set_deadline(case, wanted[case.case_id], uow)
        return len(outdated)


def _find_outdated(uow: UnitOfWork) -> dict[UUID, datetime | None]:
    return {row.case_id: row.due_at for row in uow.connection.execute(_OUTDATED, {"limit": _BATCH_SIZE})}


def remind_holders(database: Database) -> None:
    """Send reminders a working day before the city's deadline, and after it, if it precedes our own."""
    while _remind_batch(database) == _BATCH_SIZE:
        pass


def _remind_batch(database: Database) -> int:
    with database.writing(Context.for_system()) as uow:
        calendar = uow.store(WorkingYears).calendar
        near = calendar.find_moment(calendar.measure_work_until(uow.now) + calendar.hours.length)
        found = {
            each.case_id: each for each in uow.connection.execute(_TO_REMIND, {"now": uow.now, "near": near})
        }
        locked = uow.store(CaseStore).lock_unlocked(list(found)) if found else []
        unchanged = [each for each in locked if each.version == found[each.case_id].version]
        for case in unchanged:
            row = found[case.case_id]
            _remind(case.with_changes(city_reminded=row.reminder), row.waits_for, uow)
        return len(unchanged)


def _remind(case: Case, waits_for: str | None, uow: UnitOfWork) -> None:
    if (due_at := case.work.city_due_at) is None:
        return
    holders: Values = (
        {"lead": case.work.lead, "co_handlers": case.work.co_handlers}
        if waits_for is None
        # If the case waits for its caller, remind the dispatcher, who can stop waiting.
        else {"waits_for": By.DISPATCHER if waits_for == By.REPORTER else waits_for}
    )
    _announce(case, CaseCityReminded, {"city_due_at": due_at, "passed": due_at < uow.now, **holders}, uow)


def _announce(case: Case, kind: type[CaseEvent], fields: Values, uow: UnitOfWork) -> None:
    event = build_event(kind, case, uow.now, fields)
    save(Outcome(case.with_changes(emitted=case.emitted + 1), (event,), ()), uow)
