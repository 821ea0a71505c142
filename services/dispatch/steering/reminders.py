"""Passes a supervision on to each new order, and reminds of its date: the working day before, and after it.

A timer passes it on, so that offering an order reads no supervision, and cannot miss one that crosses it.
"""

from datetime import date
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import get_day_start
from contracts.dispatch.events import SupervisionChange
from services.dispatch.deadline.clock import get_clock
from services.dispatch.steering import steps
from services.dispatch.steering.repository import Supervisions
from services.dispatch.steering.supervision_handlers import notify_departments, save_change
from services.dispatch.work_order.callers import SYSTEM, Caller
from services.dispatch.work_order.lifecycle import By
from services.dispatch.work_order.persistence import StepInfo, save_outcome
from services.dispatch.work_order.repository import Orders

# On the day of the instruction, the department has only just been told its date.
_DUE = sa.text("""
SELECT o.id FROM supervision s
JOIN work_order_case c ON c.case_id = s.case_id
JOIN work_order o ON o.id = c.order_id
WHERE s.ended_at IS NULL AND (
    s.due_on < :today AND s.reminded IS DISTINCT FROM 'passed' AND (o.ended_at IS NULL OR o.waits IS NOT NULL)
    OR s.due_on <= :next_working_day AND s.reminded IS NULL AND s.at < :midnight AND o.ended_at IS NULL
)
ORDER BY s.due_on LIMIT 100 FOR UPDATE OF o, s SKIP LOCKED
""")
_DUE_WITHOUT_ORDER = sa.text("""
SELECT s.case_id FROM supervision s
LEFT JOIN work_order_case c ON c.case_id = s.case_id
WHERE s.ended_at IS NULL AND c.merged IS NOT FALSE AND (
    s.due_on < :today AND s.reminded IS DISTINCT FROM 'passed'
    OR s.due_on <= :next_working_day AND s.reminded IS NULL AND s.at < :midnight
)
ORDER BY s.due_on LIMIT 100 FOR UPDATE OF s SKIP LOCKED
""")
_NEW_ORDERS = sa.text("""
SELECT o.id FROM supervision s
JOIN work_order_case c ON c.case_id = s.case_id
JOIN work_order o ON o.id = c.order_id
WHERE s.ended_at IS NULL AND o.ended_at IS NULL AND s.order_id IS DISTINCT FROM o.id
LIMIT 100 FOR UPDATE OF o, s SKIP LOCKED
""")


def send_due(database: Database) -> None:
    """Send one batch of reminders. Orders that another process has locked are left for the next run."""
    with database.writing(Context.for_system()) as uow:
        days = _build_day_params(uow)
        for case_id in uow.connection.scalars(_DUE_WITHOUT_ORDER, days).all():
            _remind_centre(case_id, uow, today=days["today"])
        for order_id in uow.connection.scalars(_NEW_ORDERS).all():
            _pass_on(order_id, uow)
        for order_id in uow.connection.scalars(_DUE, days).all():
            order = uow.store(Orders).get(order_id)
            if order is not None and (supervision := uow.store(Supervisions).get(order.case_id)):
                outcome, reminded = steps.remind(order, supervision, now=uow.now)
                uow.store(Supervisions).put(order.case_id, reminded)
                save_outcome(outcome, uow, StepInfo(steps.Step.REMIND, SYSTEM, Trigger.TIMER))


def _remind_centre(case_id: UUID, uow: UnitOfWork, *, today: date) -> None:
    supervision = uow.store(Supervisions).get(case_id)
    assert supervision is not None, "it is locked"
    if supervision.due_on < today:
        save_change(replace(supervision, reminded=steps.Reminder.PASSED), SupervisionChange.DATE_PASSED, uow)
    else:
        save_change(replace(supervision, reminded=steps.Reminder.NEAR), SupervisionChange.DATE_NEAR, uow)


def _pass_on(order_id: UUID, uow: UnitOfWork) -> None:
    """Notify the departments of a new order that its case is under supervision.

    If no earlier order got the instruction, the timeline records it as the supervisor's own step. Otherwise
    the timeline records that it was forwarded.
    """
    order = uow.store(Orders).get(order_id)
    if order is None or (supervision := uow.store(Supervisions).get(order.case_id)) is None:
        return
    roles = [each.role for each in supervision.entries if each.due_on]
    move = StepInfo(steps.Step.FORWARD, SYSTEM, Trigger.TIMER)
    if supervision.order_id is None and roles:
        move = StepInfo(steps.Step.SUPERVISE, Caller(By(roles[-1])))
    notify_departments(order, supervision, uow, move=move)


def _build_day_params(uow: UnitOfWork) -> dict[str, date]:
    clock = get_clock(uow)
    today, calendar = clock.today, clock.calendar
    following = date.fromordinal(calendar.find_day(calendar.count_days_before(today.toordinal() + 1)))
    return {"today": today, "next_working_day": following, "midnight": get_day_start(today)}
