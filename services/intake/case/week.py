"""Sums up each week once, for the district's leaders."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import local_day
from chassis.principal import the_system
from contracts.envelope import uuid7
from contracts.intake.events import WeekSummed
from services.intake.case.lists.workload import A_WEEK, workload_in

_MORNING = timedelta(hours=8)
_FIRST = sa.text("INSERT INTO summed_week (monday) VALUES (:monday) ON CONFLICT DO NOTHING RETURNING monday")


def sum_up(database: Database) -> None:
    """Publish the figures of last week from Monday morning on, unless nothing happened in it."""
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        day = local_day(uow.now - _MORNING)
        monday = day - timedelta(days=day.weekday()) - A_WEEK
        if uow.connection.scalar(_FIRST, {"monday": monday}) is None:
            return
        communities = workload_in(
            uow.connection, since=monday, until=monday + A_WEEK, now=uow.now
        ).communities
        week = WeekSummed(
            monday=monday,
            reported=sum(each.reported for each in communities),
            closed=sum(each.closed for each in communities),
            open=sum(each.open for each in communities),
            late=sum(each.late for each in communities),
            at=uow.now,
        )
        if week.reported or week.closed:
            uow.outbox.event(week, subject=f"week:{monday}", sequence=1, ordering_key=f"week:{monday}")
