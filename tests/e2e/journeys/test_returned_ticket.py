"""A ticket goes through import, reply, return and second reply at the hotline's desk."""

import io
from typing import Any
from uuid import uuid4

import pytest
from openpyxl import load_workbook
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.tickets import ADDRESS, FIRST, REASON, SECOND, TEXT, finish, in_minutes, open_tickets
from tests.e2e.walking import Trail
from tools.bench.generated.tickets import make_workbook

pytestmark = pytest.mark.extended


def hand_in(desk: Page, content: bytes) -> None:
    desk.locator("#sheet").set_input_files(
        {"name": "转办.xlsx", "mimeType": "application/zip", "buffer": content}
    )


def downloaded(desk: Page, button: str, name: str) -> list[tuple[Any, ...]]:
    with desk.expect_download() as download:
        desk.get_by_role("button", name=button).click()
    assert download.value.suggested_filename == name
    return list(load_workbook(io.BytesIO(download.value.path().read_bytes())).worksheets[0].values)


def reply_at_desk(desk: Page, base: str, case_id: str, text: str) -> None:
    desk.goto(f"{base}/cases/{case_id}")
    desk.get_by_label("给市平台的答复").fill(text)
    desk.get_by_role("button", name="确认答复").click()
    desk.get_by_role("button", name="更正答复").wait_for()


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
        desk.get_by_text("共2行：0行可以导入，2行以前导入过。").wait_for()
        expect(desk.get_by_role("button", name="导入2行")).to_have_count(0)
        _, returned, _ = downloaded(desk, "下载带办理结果的表", "转办-办理结果.xlsx")
    trail.take("hotline", open_tickets(district, later)[later]["case_id"], "withdrawal")
    assert (returned[0], SECOND in returned, FIRST in returned) == (f"{number}-1", True, False)
