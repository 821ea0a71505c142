"""The joint conference with its committees, to its closing and publication."""

from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.governance.commands import conference as asks
from contracts.governance.commands import tasks
from contracts.governance.events import MeetingChanged
from contracts.governance.queries import GetAgenda, GetOwnTask, ListMeetingResults
from contracts.governance.views.conference import Agenda, MeetingResult
from services.governance.meeting import queries
from services.governance.task.queries import get_own_task
from tests.integration.governance.asking import ask, know_places, tell
from tests.integration.governance.assembly.test_assembly_store import proposing
from tests.support.messages import sent_of
from tests.support.voting import now
from tests.unit.governance.builders import (
    DISPATCHER,
    HELD_ON,
    adopting,
    an_id,
    an_item,
    certifying,
    convening,
    declining,
    escalated,
    somebody,
    taking_attendance,
)
from tests.unit.governance.neighbours import COMMITTEE, OTHER_COMMITTEE

DAY, INSPECTOR, TASK = timedelta(days=1), somebody("inspector", "inspector"), {"task_id": an_id("task")}


@pytest.fixture(autouse=True)
def _convened(database: Database) -> None:
    know_places(database)
    tell(database, escalated(), sequence=1)
    ask(database, convening(), DISPATCHER)


def step(database: Database, command: Any, who: Principal = DISPATCHER, **fields: Any) -> str:
    answer = ask(database, command(command_id=uuid4(), meeting_id=an_id("meeting"), **fields), who)
    return str(answer.get("code", "ok"))


def agenda(database: Database, who: Principal = DISPATCHER) -> Agenda:
    return queries.get_agenda(database, who, GetAgenda())


def results(database: Database) -> tuple[MeetingResult, ...]:
    return queries.list_meeting_results(database, ListMeetingResults()).items


def test_a_committee_sees_and_answers_only_what_concerns_it(database: Database) -> None:
    assert agenda(database, OTHER_COMMITTEE).meetings == ()
    assert step(database, asks.ReplyToMeeting, OTHER_COMMITTEE, attends=True) == "forbidden"
    assert step(database, asks.ReplyToMeeting, COMMITTEE, attends=True, text="建议换线") == "ok"
    notice = {"held_on": HELD_ON, "title": "三月联席会议", "reason": "漏请了一个社区"}
    assert step(database, asks.CorrectMeeting, **notice, communities=("c99",)) == "invalid"
    assert step(database, asks.CorrectMeeting, **notice, communities=("c02",)) == "ok"
    meetings = [agenda(database, who).meetings[0] for who in (DISPATCHER, COMMITTEE, OTHER_COMMITTEE)]
    assert [(len(each.items), len(each.notes)) for each in meetings] == [(1, 2), (1, 2), (0, 1)]
    assert step(database, asks.CloseMeeting, COMMITTEE) == "forbidden"
    told = [(each["news"], each["communities"]) for each in sent_of(database, MeetingChanged)]
    assert told == [("convened", ["c01"]), ("replied", ["c01"]), ("corrected", ["c01", "c02"])]


def test_the_cases_of_a_meeting_without_a_quorum_come_before_the_next(database: Database) -> None:
    ask(database, taking_attendance(present=3), DISPATCHER)
    assert step(database, asks.CloseMeeting) == "ok"
    assert step(database, asks.CloseMeeting) == "conflict"
    assert [(each.present, each.deferred) for each in results(database)] == [(3, 1)]
    following = ask(database, convening(command_id=uuid4(), meeting_id=uuid4()), DISPATCHER)
    assert following["items"] == [str(an_item().id)]


def test_a_meeting_that_is_called_off_is_not_published_and_decides_nothing(database: Database) -> None:
    step(database, asks.CloseMeeting)
    assert sent_of(database, MeetingChanged)[-1]["news"] == "called_off"
    assert (results(database), len(agenda(database).waiting)) == ((), 1)
    assert ask(database, certifying(category="0306"), DISPATCHER)["code"] == "conflict"
    assert step(database, asks.ReplyToMeeting, COMMITTEE, attends=True) == "conflict"


def test_a_mistyped_attendance_is_corrected_and_the_result_published_at_the_closing(
    database: Database,
) -> None:
    numbers = {"members": 15, "reason": "少打了一位"}
    assert step(database, asks.CorrectAttendance, **numbers, present=12) == "conflict"
    ask(database, taking_attendance(present=1), DISPATCHER)
    assert step(database, asks.CorrectAttendance, **numbers, present=12, communities=("c01",)) == "ok"
    ask(database, declining(an_item()), DISPATCHER)
    ask(database, certifying(grid="c02-g01", category="0306"), DISPATCHER)
    assert step(database, asks.CorrectAttendance, **numbers, present=2) == "conflict"
    assert results(database) == ()
    step(database, asks.CloseMeeting)
    (result,) = results(database)
    assert (result.present, result.communities, result.declined, len(result.work)) == (12, ("c01",), 1, 1)
    assert [each.earlier for each in agenda(database, OTHER_COMMITTEE).meetings[0].notes] == ["1/15"]


def move_to(database: Database, days: int) -> str:
    held_on = to_local_day(now(database)) + days * DAY
    return step(database, asks.CorrectMeeting, held_on=held_on, title="联席会议", reason="改期")


def test_nothing_is_recorded_before_the_meetings_day_and_a_held_meeting_stays_in_the_past(
    database: Database,
) -> None:
    assert move_to(database, 1) == "ok"
    early = (taking_attendance(), adopting(an_item()), declining(an_item()), certifying(category="0306"))
    assert [ask(database, each, DISPATCHER).get("code") for each in early] == ["too_early"] * 4
    assert step(database, tasks.ResolveTask, **TASK, ruling="withdrawn", reason="属实") == "too_early"
    assert move_to(database, 0) == step(database, asks.TakeAttendance, members=9, present=7) == "ok"
    assert (move_to(database, 1), move_to(database, -1)) == ("invalid", "ok")


def test_every_resolution_is_published_with_its_owner_and_date_and_an_old_one_still_opens(
    database: Database,
) -> None:
    ask(database, adopting(an_item()), DISPATCHER)
    ask(database, certifying(category="0306", resolution_id=uuid4()), DISPATCHER)
    step(database, asks.CloseMeeting)
    (result,) = results(database)
    (adopted,), (work,) = result.adopted, result.work
    assert {(adopted.owner, adopted.due_on), (result.leads[work.case_id], work.due_on)} == {
        ("CGJ", certifying().due_on)
    }
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE certification SET lead = NULL, due_on = NULL")
    assert (results(database)[0].leads, agenda(database).meetings[0].certified[0].text) == ({}, work.text)


def refer_dispute(database: Database) -> None:
    """The committee of c02 disputes a task of the guidance centre, which an inspector refers."""
    ask(database, proposing("census", community="c02"), somebody("giver", "department", department="DDC"))
    assert step(database, tasks.ReferTask, INSPECTOR, **TASK) == "conflict"
    ask(
        database,
        tasks.DisputeTask(command_id=uuid4(), **TASK, ground="off_list", reason="不是普查"),
        OTHER_COMMITTEE,
    )
    assert [step(database, tasks.ReferTask, who, **TASK) for who in (DISPATCHER, INSPECTOR)] == [
        "forbidden",
        "ok",
    ]


def rule(database: Database, *, corrects: bool = False) -> str | None:
    ruling = tasks.RuleOnTask(
        command_id=uuid4(), **TASK, ruling="confirmed", reason="维持", corrects=corrects
    )
    return ask(database, ruling, INSPECTOR).get("code")


def read_task(database: Database) -> Any:
    return get_own_task(database, OTHER_COMMITTEE, GetOwnTask(**TASK))


@pytest.mark.parametrize(
    ("ruling", "owner", "days"), [("withdrawn", "DDC", 0), ("funded", "DDC", 30), ("confirmed", "c02", None)]
)
def test_a_resolution_closes_the_dispute_about_a_task(
    database: Database, ruling: str, owner: str, days: int | None
) -> None:
    refer_dispute(database)
    today = to_local_day(now(database))
    assert (rule(database), read_task(database).rule_by) == ("conflict", today + 30 * DAY)
    assert [len(agenda(database, who).meetings[0].tasks) for who in (COMMITTEE, OTHER_COMMITTEE)] == [0, 1]
    resolution = {**TASK, "ruling": ruling, "reason": "会议研究决定", "funding_fen": 90_000}
    assert step(database, tasks.ResolveTask, **resolution) == "conflict"
    ask(database, taking_attendance(), DISPATCHER)
    assert [step(database, tasks.ResolveTask, who, **resolution) for who in (INSPECTOR, DISPATCHER)] == [
        "forbidden",
        "ok",
    ]
    assert step(database, asks.CorrectAttendance, members=15, present=2, reason="记错了") == "conflict"
    step(database, asks.CloseMeeting)
    task, (published,) = read_task(database), results(database)[0].tasks
    assert (task.disputed_at, rule(database, corrects=True)) == (None, "conflict")
    assert (published.owner, published.due_on) == (owner, task.due_on if days is None else today + days * DAY)
    assert not any(each in repr(results(database)) for each in ("不是普查", "会议研究决定"))
    assert step(database, tasks.ResolveTask, **resolution, corrects=True) == "ok"


def test_a_dispute_that_the_meeting_leaves_open_goes_back_to_the_district(database: Database) -> None:
    refer_dispute(database)
    step(database, asks.CloseMeeting)
    assert (agenda(database).meetings[0].tasks, step(database, tasks.ReferTask, INSPECTOR, **TASK)) == (
        (),
        "conflict",
    )
    assert (read_task(database).rule_by, rule(database)) == (to_local_day(now(database)) + 7 * DAY, None)
