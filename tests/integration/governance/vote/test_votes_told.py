"""What governance tells notify about votes."""

from collections.abc import Iterator
from datetime import timedelta

import pytest

from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.governance.commands import votes as asks
from contracts.governance.queries import GetVote, GetVoteTitles, ListObjections
from services.governance.vote import queries, timers
from tests.support.messages import data_of, sent
from tests.support.voting import bind, cast, count, freeze, hear_roll, notice, now, open_vote, pass_time, step
from tests.unit.governance.a_vote import DAY, ROLL, VOTE, elector, entries
from tests.unit.governance.builders import an_id, somebody

HOUR = timedelta(hours=1)


@pytest.fixture(autouse=True)
def own_time(database: Database) -> Iterator[None]:
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def told(database: Database, kind: str) -> list[dict[str, object]]:
    return [data_of(each) for each in sent(database) if each.type == f"governance.vote.{kind}.v1"]


def objected_and_answered(database: Database, name: str, *, upheld: bool) -> None:
    step(database, asks.ObjectToVote, by=elector(1), objection_id=an_id(name), text="我不在名册上。")
    ruling = {"objection_id": an_id(name), "upheld": upheld, "reason": "已核对登记信息。"}
    assert step(database, asks.AnswerObjection, **ruling)["upheld"] is upheld


def test_a_message_gets_the_title_of_a_vote_that_exists(database: Database) -> None:
    bind(database)
    found = queries.get_vote_titles(database, elector(1), GetVoteTitles(vote_ids=(VOTE, an_id("other"))))
    assert found.titles == {VOTE: queries.get_vote(database, GetVote(vote_id=VOTE)).title}


def test_whoever_objected_is_told_the_answer_without_a_word_of_either(database: Database) -> None:
    bind(database)
    hear_roll(database, entries(12))
    objected_and_answered(database, "first", upheld=False)
    objected_and_answered(database, "second", upheld=True)
    answers = told(database, "objection_answered")
    assert [(each["about"], each["upheld"]) for each in answers] == [("roll", False), ("roll", True)]
    for each in answers:
        assert (each["vote_id"], each["objector_id"]) == (str(VOTE), elector(1).subject)
        assert set(each) == {"vote_id", "objection_id", "objector_id", "about", "upheld", "at"}


@pytest.mark.parametrize("role", ["clerk", "committee"])
def test_whoever_records_an_objection_is_not_taken_for_the_objector(database: Database, role: str) -> None:
    bind(database)
    hear_roll(database, entries(12))
    recorder = somebody("recorder", role, community="c01")
    step(database, asks.ObjectToVote, by=recorder, objection_id=an_id("said"), text="王桂兰不在名册上。")
    step(database, asks.AnswerObjection, objection_id=an_id("said"), upheld=False, reason="已核对。")
    (found,) = queries.list_objections(database, recorder, ListObjections(vote_id=VOTE)).items
    assert (found.in_person, found.objector_id, found.reason) == (True, None, "已核对。")
    assert told(database, "objection_answered") == []


def test_an_answer_about_the_result_says_so(database: Database) -> None:
    open_vote(database)
    for number in range(12):
        cast(database, number)
    count(database)
    step(database, asks.PublishResult)
    objected_and_answered(database, "recount", upheld=True)
    assert [each["about"] for each in told(database, "objection_answered")] == ["result"]


def test_a_committee_is_reminded_once_of_a_vote_that_closed_a_day_ago(database: Database) -> None:
    open_vote(database)
    pass_time(database, 2 * DAY)
    timers.run_all(database)
    pass_time(database, DAY - HOUR)
    timers.remind_all(database)
    assert told(database, "not_counted") == []
    pass_time(database, HOUR)
    for _ in range(2):
        timers.remind_all(database)
    (reminder,) = told(database, "not_counted")
    assert (reminder["vote_id"], reminder["community"]) == (str(VOTE), "c01")


def test_nobody_is_reminded_of_a_count_that_has_begun(database: Database) -> None:
    open_vote(database)
    pass_time(database, 2 * DAY)
    timers.run_all(database)
    step(database, asks.BeginCount)
    pass_time(database, 2 * DAY)
    timers.remind_all(database)
    assert told(database, "not_counted") == []


def test_voters_are_told_by_one_event_however_many_they_are(database: Database) -> None:
    freeze(database)
    assert [told(database, kind) for kind in ("announced", "result_published")] == [[], []]
    notice(database)
    later = {"opens_at": now(database) + 11 * DAY, "closes_at": now(database) + 13 * DAY}
    step(database, asks.CorrectNotice, **later, reason="日期有误")
    for kind in ("announced", "notice_corrected"):
        (event,) = told(database, kind)
        assert (event["vote_id"], event["roll_id"], len(event)) == (str(VOTE), str(ROLL), 3)
    pass_time(database, 11 * DAY + HOUR)
    timers.run_all(database)
    for number in range(12):
        cast(database, number)
    count(database)
    step(database, asks.PublishResult)
    assert len(told(database, "result_published")) == 1


def test_an_objection_that_voids_the_notice_is_told_to_all_voters(database: Database) -> None:
    freeze(database)
    objected_and_answered(database, "early", upheld=False)
    notice(database)
    assert told(database, "notice_voided") == []
    objected_and_answered(database, "late", upheld=True)
    assert len(told(database, "notice_voided")) == 1


def test_a_void_vote_is_told_to_voters_only_if_they_have_heard_of_it(database: Database) -> None:
    freeze(database)
    step(database, asks.VoidVote, reason="改期另行投票")
    assert told(database, "voided") == []


def test_voters_are_told_that_an_announced_vote_is_void(database: Database) -> None:
    freeze(database)
    notice(database)
    step(database, asks.VoidVote, reason="改期另行投票")
    assert len(told(database, "voided")) == 1
