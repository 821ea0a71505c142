"""Reminds staff of the people whom a roll call has not reached, and tells the heads when that is overdue."""

from collections.abc import Collection
from datetime import datetime, timedelta
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import RollCallReminded
from services.registry.care.canvasses import unreached
from services.registry.care.canvasses.repository import canvasses
from services.registry.care.canvasses.unreached import Unreached
from services.registry.care.rounds.staffing import load_workers
from services.reminders import is_due_daily, is_due_once

_REMINDER_AFTER = timedelta(hours=2)
# Somebody who is away for months stays a to-do, but must not cause messages for ever.
_REMINDED_FOR = timedelta(days=15)


def remind_all(database: Database) -> None:
    """Remind each roll call's grids of unreached people: once beforehand, and daily once overdue."""
    with database.reading() as connection:
        now = cell_now(connection)
        found = unreached.list_by_grid(connection, listed_after=now - _REMINDED_FOR)
    for canvass_id in {each.canvass_id for each in found}:
        own = [each for each in found if each.canvass_id == canvass_id]
        last = own[0].reminded_at
        first_due_at = min(each.due_at for each in own)
        # The heads hear once a day, even if grids become overdue at different times.
        tells_heads = is_due_daily(first_due_at, reminded_at=last, now=now)
        overdue = [each for each in own if tells_heads and each.due_at <= now]
        waiting = [
            each
            for each in own
            if each not in overdue and is_due_once(each.since + _REMINDER_AFTER, reminded_at=last, now=now)
        ]
        if overdue or waiting:
            with database.writing(Context.for_system()) as uow:
                if _record_reminder(uow, canvass_id, last=last, now=now):
                    _notify(canvass_id, waiting, uow, overdue=False)
                    _notify(canvass_id, overdue, uow, overdue=True)


def _record_reminder(uow: UnitOfWork, canvass_id: UUID, *, last: datetime | None, now: datetime) -> bool:
    """Record a reminder; return false if another process has just sent it."""
    unchanged = (canvasses.c.canvass_id == canvass_id, canvasses.c.reminded_at.is_not_distinct_from(last))
    return uow.connection.execute(sa.update(canvasses).where(*unchanged).values(reminded_at=now)).rowcount > 0


def _notify(canvass_id: UUID, grids: Collection[Unreached], uow: UnitOfWork, *, overdue: bool) -> None:
    if not grids:
        return
    workers = load_workers(uow.connection)
    event = RollCallReminded(
        canvass_id=canvass_id,
        workers=tuple(sorted({worker for each in grids for worker in workers.get(each.grid, ())})),
        communities=tuple(sorted({each.community for each in grids})),
        overdue=overdue,
        at=uow.now,
    )
    subject = f"news:{uuid7()}"
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)
