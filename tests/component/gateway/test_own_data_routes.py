import json
import re
from typing import Any
from uuid import UUID

import msgspec
import pytest

from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.views import OrderPage
from contracts.intake.views.cases import CasePart, EvidenceListing, OwnReports, Timeline
from contracts.intake.views.hotline import AnsweredQuestions
from contracts.intake.views.transcripts import Transcript
from contracts.notify.views import MessagePage, MessageView
from contracts.procedures import Finding
from contracts.registry.views.facts import PersonFacts, Sex
from contracts.vocabulary import LawfulChannel, RefusalReason, Role
from tests.component.gateway.cell import Cell, a_view, code_of
from tests.component.gateway.fakes import Asked
from tests.contract.samples import own_data
from tests.contract.samples.common import AT, CASE, MESSAGE, NUMBER, ORDER, PERSON, PHOTO

TAKEN = {"request_id": str(ORDER), "kind": "deletion"}
TOLD = MessageView(
    message_id=MESSAGE,
    template="case.closed",
    text_zh="已结案",
    text_en="It is closed",
    case_id=CASE,
    number=NUMBER,
    at=AT,
    read=False,
)
HEARD = Transcript(media_id=PHOTO, text="路登不亮", unheard=False)
VIEW = a_view(case_id=CASE, text="路灯不亮 <b>两盏</b>", transcripts=(HEARD,))


def reports(asked: Asked) -> OwnReports:
    """Two pages."""
    return msgspec.structs.replace(own_data.REPORTS, next_cursor=None if asked.said else "WzFd")


@pytest.fixture
def known(cell: Cell) -> Cell:
    cell.rpc.tell("registry", "own_record", own_data.RECORD)
    cell.rpc.tell("registry", "hand_out_record", own_data.RECORD)
    cell.rpc.tell("intake", "own_reports", reports)
    cell.rpc.tell("intake", "get_case", VIEW)
    cell.rpc.tell("intake", "case_timeline", Timeline(case_id=CASE, entries=()))
    cell.rpc.tell("intake", "evidence_listing", EvidenceListing(case_id=CASE, items=(), exactly=True))
    cell.rpc.tell("dispatch", "orders_of_case", OrderPage(items=(), next_cursor=None))
    cell.rpc.tell("intake", "own_questions", AnsweredQuestions(items=()))
    cell.rpc.tell("governance", "own_votes", own_data.VOTES)
    cell.rpc.tell("governance", "own_statements", own_data.STATEMENTS)
    cell.rpc.tell("notify", "list_messages", MessagePage(items=(TOLD,), next_cursor=None, unread=1))
    return cell


def inside(html: str) -> Any:
    (found,) = re.findall(r'<script type="application/json" id="data">(.*?)</script>', html, re.DOTALL)
    return json.loads(found)


def test_somebody_sees_all_that_the_services_know_of_them_and_who_has_looked(known: Cell) -> None:
    response = known.get("/me/data", token=known.token("resident"))
    assert response.headers["Cache-Control"] == "private, no-store"
    data = response.get_json()
    assert data["record"]["person"]["id_number"] == "990303197001010012"
    assert [each["reason"] for each in data["record"]["seen_by"]] == ["电话回访, 核实漏水情况"]
    assert (len(data["reports"]), len(data["votes"]), len(data["messages"])) == (2, 1, 1)


def test_the_file_can_be_read_by_people_and_by_programs(known: Cell) -> None:
    token = known.token("resident")
    data = known.get("/me/data", token=token).get_json()
    for language, heading in (("zh-CN", "谁看过原文"), ("en", "Who has seen your full details")):
        response = known.get("/me/data/file", token=token, headers={"Accept-Language": language})
        assert response.headers["Content-Disposition"] == 'attachment; filename="qiaotou-2026-03-02.html"'
        html = response.get_data(as_text=True)
        assert {**inside(html), "at": data["at"]} == data
        shown = html.partition("<script")[0]
        # What people wrote is text, whatever it looks like.
        assert "路灯不亮 &lt;b&gt;两盏&lt;/b&gt;" in shown
        assert "先修&lt;b&gt;再换&lt;/b&gt;" in shown
        assert "路登不亮" in shown
        assert heading in shown
        assert "段南沟社区服务中心" in shown


def read_file(cell: Cell) -> str:
    file = cell.get("/me/data/file", token=cell.token("resident"), headers={"Accept-Language": "zh-CN"})
    return file.get_data(as_text=True).partition("<script")[0]


def tell_steps(cell: Cell, *details: dict[str, str]) -> None:
    step = {
        "position": 1,
        "at": AT,
        "kind": "",
        "step": "conclude",
        "state": "closed",
        "cycle": 1,
        "role": "",
    }
    entries = [step | {"late": False, "detail": each} for each in details]
    cell.rpc.tell("intake", "case_timeline", {"case_id": CASE, "entries": entries})


def test_the_file_has_a_text_that_it_was_not_written_for_but_no_ids(known: Cell) -> None:
    tell_steps(known, {"thanks": "谢谢师傅", "order_id": str(ORDER)})
    shown = read_file(known)
    assert ("谢谢师傅" in shown, str(ORDER) in shown) == (True, False)


def test_the_file_has_every_decision_in_words(known: Cell) -> None:
    codes = {"finding": Finding, "refusal": RefusalReason, "lawful_channel": LawfulChannel}
    tell_steps(known, *({name: code.value} for name, kind in codes.items() for code in kind))
    assert re.findall("：([a-z]+)", read_file(known)) == []


def test_the_file_has_answered_questions_and_answers_in_consultations(known: Cell) -> None:
    asked = {"question_id": ORDER, "at": AT, "text": "周六办公吗", "answer": "上午办公", "shared": False}
    known.rpc.tell("intake", "own_questions", {"items": [asked | {"withdrawn_at": None}]})
    said = [
        msgspec.structs.replace(own_data.STATEMENTS.items[0], kind=each) for each in ("answer", "door_answer")
    ]
    known.rpc.tell("governance", "own_statements", {"items": said})
    shown = read_file(known)
    assert all(each in shown for each in ("周六办公吗", "上午办公", "上门代录"))


def test_her_rating_of_a_merged_report_is_part_of_her_own_data(known: Cell) -> None:
    known.rpc.tell("intake", "get_case", msgspec.structs.replace(VIEW, master_id=ORDER))
    known.rpc.tell("intake", "get_outcome", {"result": "供暖已恢复。", "fixed": True, "score": 4})
    report = known.get("/me/data", token=known.token("resident")).get_json()["reports"][0]
    assert (report["resolved"], report["score"]) == (True, 4)
    assert all(each in read_file(known) for each in ("供暖已恢复。", "评价：4分"))


def test_the_page_that_shows_no_cases_does_not_wait_for_them(known: Cell) -> None:
    assert known.get("/me/data?with_cases=false", token=known.token("resident")).status_code == 200
    assert "get_case" not in {each.method for each in known.rpc.asked}


def test_the_file_has_the_facts_in_words(known: Cell) -> None:
    facts = PersonFacts(sex=Sex.FEMALE, lives_alone=True, emergency_name="李强")
    known.rpc.tell("registry", "own_record", msgspec.structs.replace(own_data.RECORD, facts=facts))
    file = known.get("/me/data/file", token=known.token("resident"), headers={"Accept-Language": "zh-CN"})
    for shown in ("<dd>女</dd>", "<dt>独居</dt><dd>是</dd>", "<dd>李强</dd>"):
        assert shown in file.get_data(as_text=True)


def test_only_the_facts_that_a_clerk_sends_are_changed(cell: Cell) -> None:
    cell.rpc.tell("registry", "correct_person_facts", {"person_id": str(PERSON), "household": None})
    body = {"lives_alone": True, "emergency_name": None}
    assert (
        cell.post(f"/people/{PERSON}/facts", body, token=cell.token("clerk", community="c02")).status_code
        == 200
    )
    sent = cell.rpc.last().command
    assert (sent.lives_alone, sent.emergency_name, sent.sex) == (True, None, msgspec.UNSET)


def test_a_clerk_gets_the_file_once_the_reason_is_on_record(known: Cell) -> None:
    clerk, path = known.token("clerk", community="c02"), f"/people/{PERSON}/data"
    response = known.post(path, {"reason": "本人到窗口申请"}, token=clerk, key=None)
    assert inside(response.get_data(as_text=True))["record"]["person"]["name"] == "王小花"
    first, *others = known.rpc.asked
    assert (first.method, first.said["reason"]) == ("hand_out_record", "本人到窗口申请")
    # The others answer as they would answer that person; only which cases to leave out is asked as the clerk.
    askers = [
        each.context.principal for each in others if each.service != "registry" and each.method != "get_case"
    ]
    assert {UUID(each.subject) for each in askers if each} == {PERSON}


def test_nobody_else_is_asked_where_registry_refuses(known: Cell) -> None:
    known.rpc.tell("registry", "hand_out_record", RemoteRefusal("not_found"))
    clerk = known.token("clerk", community="c01")
    refused = known.post(f"/people/{PERSON}/data", {"reason": "本人到窗口申请"}, token=clerk, key=None)
    assert code_of(refused) == "not_found"
    assert [each.method for each in known.rpc.asked] == ["hand_out_record"]


@pytest.mark.parametrize(("state", "left"), [("checked", 200), ("done", 401)])
def test_a_deletion_ends_the_sessions_of_the_person_once_it_is_carried_out(
    known: Cell, state: str, left: int
) -> None:
    known.rpc.tell("registry", "answer_data_request", {**TAKEN, "state": state})
    theirs = known.token("resident")
    person_id = known.get("/me", token=theirs).get_json()["account"]["account_id"]
    path = f"/people/{person_id}/data-requests/{ORDER}/answer"
    answered = known.post(path, {"agreed": True}, token=known.token("clerk", community="c02"))
    assert answered.get_json()["state"] == state
    # Both pages have the same report, which is settled.
    assert known.rpc.last().command.open_cases == 0
    assert known.get("/me", token=theirs).status_code == left


def test_registry_learns_how_many_reports_of_the_person_are_not_settled(known: Cell) -> None:
    known.rpc.tell("registry", "answer_data_request", {**TAKEN, "state": "checked"})
    waits = (msgspec.structs.replace(own_data.REPORTS.items[0], state="in_progress"),)
    unsettled = msgspec.structs.replace(own_data.REPORTS, items=waits, next_cursor=None)
    known.rpc.tell("intake", "own_reports", unsettled)
    path = f"/people/{PERSON}/data-requests/{ORDER}/answer"
    known.post(path, {"agreed": True}, token=known.token("clerk", community="c02"))
    assert known.rpc.last().command.open_cases == 1


@pytest.mark.parametrize(
    "changes", [{"confidential": True}, {"withheld_parts": {CasePart.LATER_WORDS: Role.INSPECTOR}}]
)
def test_the_file_that_staff_hand_out_has_no_private_report_and_no_message_about_it(
    known: Cell, changes: dict[str, Any]
) -> None:
    (joined,) = own_data.REPORTS.joined
    secret = OwnReports(
        items=own_data.REPORTS.items,
        joined=(msgspec.structs.replace(joined, confidential=True),),
        next_cursor=None,
    )
    known.rpc.tell("intake", "get_case", msgspec.structs.replace(VIEW, **changes))
    known.rpc.tell("intake", "own_reports", secret)
    committee = known.token("committee", community="c02")
    handed = known.post(f"/people/{PERSON}/data", {"reason": "本人到窗口申请"}, token=committee, key=None)
    data = inside(handed.get_data(as_text=True))
    assert (data["reports"], data["joined"], data["messages"]) == ([], [], [])
    own = known.get("/me/data", token=known.token("resident")).get_json()
    assert [len(own[part]) for part in ("reports", "joined", "messages")] == [1, 1, 1]


def test_an_open_confidential_report_does_not_hold_up_a_deletion(known: Cell) -> None:
    known.rpc.tell("registry", "answer_data_request", {**TAKEN, "state": "checked"})
    secret = msgspec.structs.replace(own_data.REPORTS.items[0], state="in_progress", confidential=True)
    known.rpc.tell("intake", "own_reports", OwnReports(items=(secret,), joined=(), next_cursor=None))
    path = f"/people/{PERSON}/data-requests/{ORDER}/answer"
    known.post(path, {"agreed": True}, token=known.token("clerk", community="c02"))
    assert known.rpc.last().command.open_cases == 0
