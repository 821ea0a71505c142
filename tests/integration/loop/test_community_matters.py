"""Conferences, tasks and topics reach those whom they concern."""

from datetime import UTC, datetime, timedelta

import pytest

from demo.http_client import RefusedError
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, RESIDENT, SETTLED
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, OFFICER, propose_task

pytestmark = pytest.mark.extended

desk = test_stopped_writes.desk


def read_messages(desk, login):
    return str(desk.get(login, "/messages?everything=true&limit=100")["items"])


def test_an_invited_committee_hears_of_a_conference_whose_result_is_published(desk):
    notice = {"title": "春季联席会议", "held_on": str(datetime.now(UTC).date()), "communities": [SETTLED]}
    meeting = f"/conference/meetings/{desk.post(DISPATCHER, '/conference/meetings', notice)['meeting_id']}"
    assert "春季联席会议" in read_messages(desk, COMMITTEE)
    desk.post(DISPATCHER, f"{meeting}/attendance", {"members": 15, "present": 12, "communities": [SETTLED]})
    work = {
        "grid": HOME_GRID,
        "category": "0306",
        "lead": "CGJ",
        "text": "修好楼前的路。",
        "due_on": "2099-05-01",
    }
    case_id = desk.post(DISPATCHER, f"{meeting}/resolutions", work)["case_id"]
    assert desk.get(DISPATCHER, f"/cases/{case_id}")["lead"] == "CGJ"
    task, _ = propose_task(desk, {"kind": "list", "people": {"min_age": 80}})
    desk.post(COMMITTEE, f"{task}/dispute", {"ground": "unfunded", "reason": "没有经费"})
    at_meeting = {"meeting_id": meeting.rpartition("/")[2]}
    desk.post(DISPATCHER, f"{task}/referral", at_meeting)
    desk.post(DISPATCHER, f"{task}/resolution", at_meeting | {"ruling": "confirmed", "reason": "经费已列支"})
    assert "task.referred" in read_messages(desk, COMMITTEE)
    desk.post(DISPATCHER, f"{meeting}/closing", {})
    page = desk._client._browser.get("/public/conferences").text
    assert [
        each
        for each in (
            "应到15人，实到12人",
            "段南沟",
            work["text"],
            "维持委托事项",
            "局负责，2099年5月1日前完成",
        )
        if each not in page
    ] == []


def test_a_department_gets_the_names_that_were_counted_until_they_are_revoked(desk):
    task, _ = propose_task(desk, {"kind": "list", "people": {"min_age": 60}, "wants_names": True})
    assert task.rpartition("/")[2] in read_messages(desk, COMMITTEE)
    desk.post(CLERK, f"{task}/release", {"columns": ["name"], "reason": "用于上门收运"})
    names = desk.post(OFFICER, f"{task}/names", {})
    assert names["columns"] == ["name"]
    assert len(names["rows"]) == desk.get(CLERK, f"{task}/counts")["people"] > 0
    desk.post(CLERK, f"{task}/release-revocation", {})
    with pytest.raises(RefusedError):
        desk.post(OFFICER, f"{task}/names", {})


def test_a_resident_hears_of_her_topic_and_of_the_question_to_her_grid(desk):
    topic = desk.post(RESIDENT, "/topics", {"subject": "animals", "title": "楼前种花", "text": "空地闲着。"})
    desk.post(COMMITTEE, f"/topics/{topic['topic_id']}/admission", {"reason": "予以受理。"})
    assert "楼前种花" in read_messages(desk, RESIDENT)
    closes_at = (datetime.now(UTC) + timedelta(days=2)).isoformat()
    asked = {"title": "种什么花", "places": [HOME_GRID], "options": ["月季", "菊花"], "closes_at": closes_at}
    desk.post(COMMITTEE, "/consultations", asked | {"topic_id": topic["topic_id"]})
    assert "种什么花" in read_messages(desk, RESIDENT)
