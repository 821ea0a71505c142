"""The city's tickets come in from a spreadsheet or a program, and go back with their results."""

from datetime import datetime
from typing import Any
from uuid import uuid4

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import CLERK, a_word, eventually
from tests.e2e.tickets import ADDRESS, FIRST, REASON, SECOND, TEXT, finish, in_minutes, open_tickets
from tests.e2e.walking import PHONE, Trail
from tools.bench.generated.tickets import make_workbook


def test_a_program_sends_a_ticket_and_its_return_and_fetches_each_reply_once(district: District) -> None:
    program, trail = district.person("hotline"), Trail(district)
    ticket = {
        "number": f"DH{uuid4().hex[:10].upper()}",
        "text": TEXT,
        "address": ADDRESS,
        "due": in_minutes(trail, 60),
    }
    query = "replies=true"

    def send(**more: Any) -> dict[str, Any]:
        return dict(program.post("/city-tickets/imports", {"tickets": [ticket | more]}).json())

    def fetch() -> list[tuple[int, str]]:
        nonlocal query
        found = []
        while (page := program.get(f"/city-tickets?{query}").json())["replies"]:
            query = f"cursor={page['next_cursor']}"
            found += [
                (each["round"], each["text"])
                for each in page["replies"]
                if each["ticket"] == ticket["number"]
            ]
        return found

    def confirm(text: str) -> None:
        (draft,) = program.get(f"/city-tickets/replies?case_id={case_id}").json()["items"]
        item = {name: draft[name] for name in ("case_id", "basis", "follows")} | {"text": text}
        assert program.post("/city-tickets/replies", {"items": [item]}).json()["confirmed"] == [case_id]

    assert (send()["new"], send()["known"]) == (1, 1)
    case_id = open_tickets(district, ticket["number"])[ticket["number"]]["case_id"]
    finish(trail, case_id)
    assert fetch() == []
    confirm(FIRST)
    assert fetch() == [(1, FIRST)]

    back = {"return_count": 1, "return_reason": REASON, "due": in_minutes(trail, 90)}
    assert ([each["outcome"] for each in send(**back)["returned"]], send(**back)["returned"]) == (
        ["reopened"],
        [],
    )
    path, officer = (
        f"/department/orders/{trail.offered(case_id, 'case.reopened')}",
        district.person("officer-cgj"),
    )
    assert REASON in officer.get(path).json()["case"]["city_returns"][0]["text"]
    postponed = datetime.fromisoformat(due := in_minutes(trail, 120))
    assert send(**back | {"due": due})["rescheduled"] == 1
    eventually(
        lambda: datetime.fromisoformat(officer.get(path).json()["city_due_at"]), lambda at: at == postponed
    )
    trail.checked(case_id, "case.reopened")
    confirm(SECOND)
    assert (fetch(), fetch()) == ([(2, SECOND)], [])


@pytest.mark.extended
def test_a_corrected_file_renumbers_the_ticket_that_took_anothers_number(district: District) -> None:
    prefix, hotline = f"DH{uuid4().hex[:8].upper()}", district.person("hotline")
    for first, new in (("2", 1), ("1", 1), ("1", 0)):
        rows = [[prefix + first, "桥头一区2栋下水道堵塞"], [f"{prefix}2", "桥头一区2栋有人占道摆摊"]]
        report = hotline.hand_in(
            "/city-tickets/imports", make_workbook([["工单编号", "诉求内容"], *rows])
        ).json()
        assert report["new"] == new
    made = open_tickets(district, prefix)
    assert {number: each["excerpt"] for number, each in made.items()} == dict(rows)
    trail = Trail(district)
    for number, former in (("1", [f"{prefix}2"]), ("2", [])):
        case_id = made[prefix + number]["case_id"]
        assert trail.case(case_id)["city_ticket"]["former_numbers"] == former
        trail.take("hotline", case_id, "withdrawal")


@pytest.mark.extended
def test_words_that_the_city_added_to_an_imported_ticket_are_pointed_out(district: District) -> None:
    number, hotline = f"DH{uuid4().hex[:8].upper()}", district.person("hotline")
    text = "桥头一区2栋下水道堵塞，" + "污水流到了路面上， \r\n" * 10 + "请处理"

    def reworded(words, remarks=""):
        file = make_workbook([["工单编号", "诉求内容", "备注"], [number, words, remarks]])
        return hotline.hand_in("/city-tickets/imports", file).json()["reworded"]

    assert reworded(text) == reworded(text.replace("，", ", ")) == []
    case_id = open_tickets(district, number)[number]["case_id"]
    (found,) = reworded(text, "已漫进一楼")
    assert (found["row"], found["case_id"], found["text"][-5:]) == (2, case_id, "已漫进一楼")
    Trail(district).take("hotline", case_id, "withdrawal")


@pytest.mark.extended
def test_the_hotline_rings_a_caller_only_while_a_question_is_open(district: District) -> None:
    trail, hotline = Trail(district), district.person("hotline")
    case = trail.report("hotline", **trail.caller("hotline"), category=None)
    contact = f"/cases/{case}/question/contact"
    assert hotline.post(contact).json()["code"] == "phone_withheld"
    trail.take("dispatcher", case, "question", {"question": "请问是哪家店门前?"})
    assert hotline.post(contact).json()["phone"] == PHONE
    assert district.person(CLERK).post(contact).status_code == 403
    trail.take("hotline", case, "answer", {"text": "是东边的早点铺"})
    assert hotline.post(contact).json()["code"] == "phone_withheld"
    trail.take("hotline", case, "withdrawal")


@pytest.mark.extended
def test_the_hotline_rings_back_only_about_a_wrong_answer(district: District) -> None:
    hotline, caller = district.person("hotline"), Trail(district).caller("hotline")["caller"]
    asked = {"text": f"{a_word()}几点开门", "answer": "九点", "caller": caller}
    question = f"/questions/{hotline.post('/questions', asked).json()['question_id']}"
    assert hotline.post(f"{question}/contact").json()["code"] == "phone_withheld"
    assert hotline.post(f"{question}/withdrawal", {}).ok
    assert hotline.post(f"{question}/contact").json()["phone"] == PHONE
    assert district.person(CLERK).post(f"{question}/contact").status_code == 404
