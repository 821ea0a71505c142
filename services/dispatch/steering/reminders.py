"""Reminds of a supervision's date: once from the working day before it, and once when it has passed."""

from datetime import date
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import first_moment
from chassis.principal import the_system
from contracts.envelope import uuid7
from services.dispatch.deadline.clock import clock_of
from services.dispatch.steering import steps
from services.dispatch.steering.repository import Supervisions
from services.dispatch.work_order.callers import SYSTEM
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


def send_due(database: Database) -> None:
    """Send one batch of reminders. Orders that another process has locked are left for the next run."""
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        for order_id in _lock_due(uow):
            order = uow.store(Orders).get(order_id)
            if order is not None and (supervision := uow.store(Supervisions).get(order.case_id)):
                outcome, reminded = steps.remind(order, supervision, now=uow.now)
                uow.store(Supervisions).put(order.case_id, reminded)
                save_outcome(outcome, uow, StepInfo(steps.Step.REMIND, SYSTEM, Trigger.TIMER))


def _lock_due(uow: UnitOfWork) -> list[UUID]:
    clock = clock_of(uow)
    today, calendar = clock.today, clock.calendar
    following = date.fromordinal(calendar.day_of(calendar.days_before(today.toordinal() + 1)))
    days = {"today": today, "next_working_day": following, "midnight": first_moment(today)}
    return list(uow.connection.scalars(_DUE, days))
