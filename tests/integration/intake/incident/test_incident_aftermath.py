"""What the checker, the lead, the dispatcher and the households are shown towards an incident's end."""

from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest

from chassis.context import Context
from chassis.data.working_years import WorkingYears
from chassis.local_time import SHANGHAI
from contracts.dispatch.events import WorkOrderOffered, WorkOrderSigned
from contracts.intake.commands.incidents import (
    ChangeIncident,
    EndIncident,
    NoteOnIncident,
    PostIncidentUpdate,
)
from contracts.intake.events import CaseClassified, CaseReopened
from contracts.intake.incident_queries import GetIncident
from contracts.intake.views.cases import Channel
from contracts.intake.views.incidents import Supply
from contracts.todos import TodoKind
from services.intake.case.lifecycle.time_limits import compute_end_of_day
from services.intake.case.store import reads
from services.intake.incident.answers.haste import choose_due_day
from services.intake.incident.answers.repository import find_confirmed
from services.intake.incident.overview.handlers import get_incident
from services.intake.incident.waits import list_waits
from tests.integration.intake.district import (
    DISPATCHER,
    OFFICER,
    a_completion,
    an_order,
    move_clock,
    reported,
)
from tests.integration.intake.incident import test_incident_ending
from tests.integration.intake.incident.test_incident_ending import HOTLINE, ONE, TWO, Home, finish, settle
from tests.integration.intake.incident.test_incident_running import in_hours, news, shown, take
from tests.integration.intake.incident.test_incident_voices import read
from tests.integration.intake.note.test_notes import earlier
from tests.support.messages import sent_of

main = test_incident_ending.main


def grid_of(intake, main):
    with intake.database.reading() as connection:
        return reads.find_case(connection, main.case_id).place.grid


def is_objected(intake):
    with intake.database.reading() as connection:
        waits = list_waits(connection, datetime.now(UTC))
    return TodoKind.INCIDENT_OBJECTION in {each.kind for each in waits}


def test_the_check_is_where_the_supply_came_back_last(intake, main):
    take(intake, ChangeIncident, main, title="扩大了", places=("c01", "c02"))
    finish(intake, main)
    assert (grid_of(intake, main), shown(intake, main).restored_last) == ("c01-g01", ("c01", "c02"))
    take(intake, EndIncident, main, text="还没好", restored=(), still_affected=("c02-g01",))
    finish(intake, main, cycle=2)
    assert grid_of(intake, main) == "c02-g01"
    assert shown(intake, main).restored_last in {("c02-g01",), ("c02",)}


def test_the_main_case_follows_a_corrected_area(intake, main):
    take(intake, ChangeIncident, main, title="选错了", places=("c01-g02",))
    assert grid_of(intake, main) == "c01-g02"


def test_an_objection_waits_until_its_case_has_a_result_or_its_building_resumes(intake, main):
    first, second = Home(intake, ONE), Home(intake, TWO)
    finish(intake, main)
    assert not is_objected(intake)
    first.say(fixed=False)
    settle(intake, main)
    assert (is_objected(intake), news(intake).count("objected")) == (True, 1)
    order_id = uuid4()
    steps = [an_order(kind, first.case, order_id) for kind in (WorkOrderOffered, WorkOrderSigned)]
    intake.tell("dispatch", *steps, a_completion(first.case, order_id))
    assert not is_objected(intake)
    second.say(fixed=False)
    move_clock(intake, timedelta(hours=3))
    settle(intake, main)
    assert (is_objected(intake), news(intake).count("objection_overdue")) == (True, 1)
    take(intake, EndIncident, main, text="2号楼还没好", restored=(), still_affected=(TWO,))
    assert not is_objected(intake)


@pytest.mark.parametrize(("hour", "usual", "day"), [(7, 24, 6), (15, 24, None), (20, 24, 7), (7, 8, None)])
def test_a_household_is_due_at_the_next_closing_time_unless_that_is_later_than_usual(
    intake, hour, usual, day
):
    with intake.database.writing(Context.for_system()) as uow:
        calendar = uow.store(WorkingYears).calendar
    chosen = choose_due_day(datetime(2026, 1, 6, hour, tzinfo=SHANGHAI), timedelta(hours=usual), calendar)
    assert (chosen and chosen.day) == day


def test_a_household_that_is_still_cut_off_gets_an_order_with_an_early_day(intake, main):
    home, order_id = Home(intake, ONE), uuid4()
    take(intake, ChangeIncident, main, title="停电", places=("c01",), supply=Supply.POWER)
    offered = an_order(WorkOrderOffered, main, order_id, due_at=in_hours(72))
    intake.tell("dispatch", offered, an_order(WorkOrderSigned, main, order_id), a_completion(main, order_id))
    take(intake, EndIncident, main, text="已恢复")
    home.say(fixed=False)
    assert [bool(each.get("due_on")) for each in sent_of(intake.database, CaseClassified)] == [False, True]


@pytest.mark.parametrize("building", [ONE, TWO])
def test_a_resumption_keeps_the_promise_and_the_words_of_a_household_there(intake, main, building):
    home, day = Home(intake, ONE), in_hours(48).date()
    finish(intake, main)
    home.say(fixed=False, reason="卧室还是凉的")
    with intake.database.writing(Context.for_system()) as uow:
        promised = compute_end_of_day(day, uow.store(WorkingYears).calendar).at
    intake.tell("dispatch", an_order(WorkOrderOffered, home.stored, uuid4(), due_at=promised))
    take(intake, EndIncident, main, text="还没好", restored=(), still_affected=(building,))
    settle(intake, main)
    (event,) = sent_of(intake.database, CaseReopened)
    assert (event["resumes_incident"], event["due_on"]) == (True, str(day) if building == ONE else None)
    assert (home.stored.master_id == main.case_id) is (building == ONE)
    for reader in (DISPATCHER, OFFICER):
        view = get_incident(intake.database, reader, GetIncident(incident_id=main.case_id))
        assert [each.additions[0].text for each in view.follow_ups] == ["卧室还是凉的"]


def test_the_centres_words_outlast_the_leads_updates_and_notes_stay_private(intake, main):
    take(intake, NoteOnIncident, main, text="交班")
    for each in range(7):
        take(intake, PostIncidentUpdate, main, OFFICER, text=f"进展{each}")
    texts = [each.text for each in shown(intake, main).earlier]
    assert texts == ["进展5", "进展4", "进展3", "进展2", "正在抢修。"]


def test_calls_without_caller_or_category_are_households_but_not_one_reporter(intake, main):
    take(intake, ChangeIncident, main, title="停暖", places=("c01",), supply=Supply.HEATING)
    fields = {"category": None, "separate": False, "channel": Channel.HOTLINE, "evidence": ()}
    texts = ("停暖了，什么时候来暖气", "暖气片冰凉，整栋楼都没暖气", "没暖气，室温只有10度")
    calls = [reported(intake, HOTLINE, text=each, **fields) for each in texts]
    assert (settle(intake, main).households, len(read(intake, main).items)) == (3, 3)
    assert earlier(intake, DISPATCHER, calls[-1].case_id)[1] == []


def test_a_report_is_confirmed_until_its_building_resumes(intake, main):
    home = Home(intake, ONE)

    def is_confirmed():
        with intake.database.reading() as connection:
            return bool(find_confirmed(connection, [home.stored], home.by.account))

    finish(intake, main)
    assert not is_confirmed()
    home.say(fixed=True)
    assert is_confirmed()
    take(intake, EndIncident, main, text="又停了", restored=(), still_affected=(ONE,))
    assert not is_confirmed()
