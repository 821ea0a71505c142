"""A ticket goes through import, reply, return and second reply: at the hotline's desk, and by a program."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.district import eventually
from tests.e2e.test_city_tickets import downloaded, hand_in, open_tickets
from tests.e2e.walking import Trail
from tools.bench.generated.tickets import make_workbook

TEXT, ADDRESS, REASON = "路灯不亮，晚上看不清路。", "桥头一区2栋", "市民称修好两天后又不亮了"
FIRST, SECOND = "经查，灯泡损坏，已更换。", "经查，电缆老化，已更换电缆。"


def in_minutes(trail: Trail, minutes: int) -> str:
    at = datetime.fromisoformat(trail.now()).astimezone(UTC) + timedelta(minutes=minutes)
    return at.replace(microsecond=0).isoformat()


def finish(trail: Trail, case_id: str) -> None:
    trail.take("dispatcher", case_id, "classification", {"category": "0202"})
    trail.checked(case_id)
    trail.case_when(case_id, "closed")


def reply_at_desk(desk: Page, base: str, case_id: str, text: str) -> None:
    desk.goto(f"{base}/cases/{case_id}")
    desk.get_by_label("给市平台的答复").fill(text)
    desk.get_by_role("button", name="确认答复").click()
    desk.get_by_role("button", name="更正答复").wait_for()


@pytest.mark.extended
def test_the_hotline_replies_imports_the_citys_return_and_replies_again(
    district: District, browser: Browser
) -> None:
    number, trail = f"DH{uuid4().hex[:10].upper()}", Trail(district)
    headings, later = ["工单编号", "诉求内容", "事发地址", "办理期限", "工单状态", "退回原因"], f"{number}X"
    first = make_workbook([headings, [number, TEXT, ADDRESS, in_minutes(trail, -5), "待办理", ""]])
    second = make_workbook(
        [
            headings,
            [f"{number}-1", TEXT, ADDRESS, in_minutes(trail, 90), "退回重办", REASON],
            [later, f"工单{number}说的那根灯杆也歪了。", ADDRESS, "", "待办理", ""],
        ]
    )
    with open_desk(browser, district.base, "hotline", "/desk/tickets") as desk:
        hand_in(desk, first)
        desk.get_by_role("button", name="导入1行").click()
        expect(desk.locator("section", has_text="今天要答复的").last).to_contain_text(number)
        case_id = open_tickets(district, number)[number]["case_id"]
        finish(trail, case_id)
        reply_at_desk(desk, district.base, case_id, FIRST)

        desk.goto(f"{district.base}/desk/tickets")
        hand_in(desk, second)
        desk.get_by_text("案件重新办理，派回原部门").wait_for()
        desk.get_by_text(f"工单{later}提到{number}").wait_for()
        check(desk)
        desk.get_by_role("button", name="导入2行").click()
        desk.get_by_text("1件退回重办的工单已处理").wait_for()
        hand_in(desk, second)
        desk.get_by_text("共2行：0行可以导入，2行以前导入过。").wait_for()
        expect(desk.get_by_role("button", name="导入2行")).to_have_count(0)

        order_id = trail.offered(case_id, "case.reopened")
        with open_desk(browser, district.base, "officer-cgj", f"/desk/inbox#{case_id}") as officer:
            expect(officer.locator(".returned")).to_contain_text(REASON)
            officer.get_by_text("早于区里的时限").wait_for()
            officer.get_by_text("市12345 ").first.wait_for()
            expect(officer.locator(".standing.back")).to_have_count(0)
            check(officer)
        assert trail.order(order_id)["cycle"] == 2
        trail.checked(case_id, "case.reopened")
        reply_at_desk(desk, district.base, case_id, SECOND)
        desk.get_by_role("link", name=later).click()
        desk.get_by_role("link", name=number, exact=True).wait_for()

        desk.goto(f"{district.base}/desk/tickets")
        hand_in(desk, second)
        _, returned, _ = downloaded(desk, "下载带办理结果的表", "转办-办理结果.xlsx")
    assert (returned[0], SECOND in returned, FIRST in returned) == (f"{number}-1", True, False)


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
