from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest
import sqlalchemy as sa

from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Forbidden, Invalid
from contracts.dispatch.events import WorkOrderOffered, WorkOrderRecalled
from contracts.intake.queries import GetWorkload
from contracts.intake.views.figures import GroupWork
from services.intake.case.queries.workload import get_workload, publish_weekly_summary
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    NEIGHBOUR,
    RESIDENT,
    a_reopening,
    an_order,
    answered,
    closed,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.running import Intake
from tests.support.messages import data_of, sent


def test_a_week_counts_what_came_in_what_was_closed_and_what_is_late_now(intake: Intake) -> None:
    closed(intake)
    answered(intake)
    handled = reported(intake)
    due_at = datetime.now(UTC) + timedelta(hours=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, handled, uuid4(), due_at=due_at))
    reported(intake, NEIGHBOUR, grid="c02-g01", category=None)

    week = get_workload(intake.database, DISPATCHER, GetWorkload())
    assert week.until - week.since == timedelta(days=7)
    assert week.communities == (
        GroupWork(group="c01", reported=3, closed=1, open=2, late=0),
        GroupWork(group="c02", reported=1, closed=0, open=1, late=0),
    )
    (led,) = week.departments
    assert (led.reported, led.closed, led.open, led.late) == (3, 1, 1, 0)

    move_clock(intake, timedelta(days=30))
    later = get_workload(intake.database, DISPATCHER, GetWorkload())
    assert later.communities == (
        GroupWork(group="c01", reported=0, closed=0, open=2, late=2),
        GroupWork(group="c02", reported=0, closed=0, open=1, late=1),
    )
    assert [(each.open, each.late) for each in later.departments] == [(1, 1)]


def test_a_past_week_stays_as_it_was_at_its_end(intake: Intake) -> None:
    reopened, handled, order = closed(intake), reported(intake), uuid4()
    due_at = datetime.now(UTC) + timedelta(hours=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, handled, order, due_at=due_at))
    until = to_local_day(due_at) + timedelta(days=2)

    move_clock(intake, timedelta(days=4))
    receipt(*intake.ask((a_reopening(reopened), RESIDENT)))
    reported(intake)
    intake.tell(
        "dispatch",
        an_order(WorkOrderRecalled, handled, order),
        an_order(WorkOrderOffered, handled, uuid4(), department="ZJJ", due_at=due_at + timedelta(days=30)),
    )

    week = get_workload(intake.database, DISPATCHER, GetWorkload(until=until))
    assert week.at == get_day_start(until)
    assert week.communities == (GroupWork(group="c01", reported=2, closed=1, open=1, late=1),)
    assert week.departments == (GroupWork(group="CGJ", reported=2, closed=1, open=1, late=1),)
    assert [(each.number, each.department, each.due_at) for each in week.late_cases] == [
        (handled.number, "CGJ", due_at)
    ]


def test_a_past_week_gives_no_category_of_a_private_case(intake: Intake) -> None:
    plain, secret = reported(intake), reported(intake)
    due_at = datetime.now(UTC) + timedelta(hours=1)
    intake.tell(
        "dispatch", *(an_order(WorkOrderOffered, each, uuid4(), due_at=due_at) for each in (plain, secret))
    )
    with intake.database.engine.begin() as connection:
        mark = sa.text("UPDATE cases SET confidential_by = 'dispatcher' WHERE case_id = :id")
        connection.execute(mark, {"id": secret.case_id})
    move_clock(intake, timedelta(days=4))
    until = to_local_day(due_at) + timedelta(days=2)
    late = get_workload(intake.database, DISPATCHER, GetWorkload(until=until)).late_cases
    assert {each.number: each.category for each in late} == {plain.number: "0202", secret.number: None}


def test_a_day_belongs_to_one_period_alone(intake: Intake) -> None:
    closed(intake)
    today = to_local_day(datetime.now(UTC))
    ending = get_workload(intake.database, DISPATCHER, GetWorkload(until=today))
    beginning = get_workload(intake.database, DISPATCHER, GetWorkload(since=today))
    assert ending.communities == ()
    assert [(each.reported, each.closed) for each in beginning.communities] == [(1, 1)]


def test_a_workload_is_for_those_who_work_for_the_district_and_for_days_that_make_sense(
    intake: Intake,
) -> None:
    today = to_local_day(datetime.now(UTC))
    with pytest.raises(Forbidden):
        get_workload(intake.database, CLERK, GetWorkload())
    for since in (today, today - timedelta(days=400)):
        with pytest.raises(Invalid):
            get_workload(intake.database, DISPATCHER, GetWorkload(since=since, until=today))


def test_a_week_is_summed_up_once_and_an_empty_one_is_not(intake):
    closed(intake)
    reported(intake)
    for _ in range(8):
        publish_weekly_summary(intake.database)
        with intake.database.engine.begin() as connection:
            connection.exec_driver_sql("UPDATE cell_clock SET ahead = ahead + interval '3 days'")
    (week,) = (data_of(each) for each in sent(intake.database) if each.type == "intake.week.summed.v1")
    assert (week["reported"], week["closed"], week["open"]) == (2, 1, 1)
