"""The joint conference with its committees, to its closing and publication."""

from typing import Any
from uuid import uuid4

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.governance.commands import conference as asks
from contracts.governance.events import MeetingChanged
from contracts.governance.queries import GetAgenda, ListMeetingResults
from contracts.governance.views.conference import Agenda, MeetingResult
from services.governance.meeting import queries
from tests.integration.governance.asking import ask, know_places, tell
from tests.support.messages import sent_of
from tests.unit.governance.builders import (
    DISPATCHER,
    HELD_ON,
    an_id,
    an_item,
    certifying,
    convening,
    declining,
    escalated,
    taking_attendance,
)
from tests.unit.governance.neighbours import COMMITTEE, OTHER_COMMITTEE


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
