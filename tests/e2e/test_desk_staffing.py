"""An operator adds a department and its officer in the browser, and removes it when its work is done."""

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.district import PASSWORD, WORKER, a_report, eventually
from tests.support import clock

pytestmark = pytest.mark.extended

NAME, CODE, LOGIN = "湿地保护站", "SDBHZ", "ouyangqingbo"
ADDRESS = "ouyang@district.example"
STAFF = f"姓名,岗位,部门\n欧阳清波,维修工,{NAME}\n司马湿地,保安,{NAME}\n欧阳清波,热线,\n"
CORRECTED = f"姓名,岗位,部门\n欧阳清波,维修工,{NAME}\n"


def add_department(page: Page) -> None:
    """Try a second spelling of an existing department, then add the new one."""
    page.get_by_label("新部门的名称").fill("区城管局")
    page.get_by_role("button", name="添加部门").click()
    page.get_by_text("可能就是已有的“城市管理局”").wait_for()
    page.get_by_role("button", name="仍然添加").wait_for()
    page.get_by_label("新部门的名称").fill(NAME)
    page.get_by_role("button", name="添加部门").click()
    page.get_by_role("button", name=f"撤销{NAME}").wait_for()
    check(page)


def set_and_remove_address(page: Page, district: District) -> None:
    """Give the new officer an address for alerts, find it again, and remove it."""
    page.goto(f"{district.base}/accounts")
    page.get_by_text("欧阳清波").first.click()
    field = page.get_by_label("电子邮箱")
    for before, after in (("", ADDRESS), (ADDRESS, ""), ("", "")):
        page.get_by_role("button", name="通知邮箱").click()
        expect(field).to_have_value(before)
        field.fill(after)
        page.get_by_role("button", name="保存").click()
        expect(field).to_be_hidden()


def test_a_department_added_in_the_browser_works_without_a_queue(
    district: District, browser: Browser
) -> None:
    operator, dispatcher, worker = map(district.person, ("operator", "dispatcher", WORKER))
    with open_desk(browser, district.base, "operator", "/reference#departments") as page:
        add_department(page)

        page.goto(f"{district.base}/accounts#file")
        file = {"name": "名单.csv", "mimeType": "text/csv", "buffer": STAFF.encode("gbk")}
        page.get_by_label("工作人员名单").set_input_files(file)
        page.get_by_text("不认识岗位“保安”").wait_for()
        summary, details = page.locator(".detail").inner_text().split("导入1人")
        assert "第4行 欧阳清波 · 与第2行同名" in summary
        assert LOGIN in details
        check(page)
        page.get_by_role("button", name="导入1人").click()
        page.get_by_role("button", name="打印1张邀请单").wait_for()
        # Unlike a person, Playwright would hand a file to a disabled field.
        expect(page.get_by_label("工作人员名单")).to_be_enabled()
        page.get_by_label("工作人员名单").set_input_files(file | {"buffer": CORRECTED.encode()})
        page.get_by_role("checkbox", name=LOGIN).check()
        check(page)
        page.get_by_role("button", name="结束1项任职").click()
        page.get_by_text("已结束1项任职").wait_for()
        page.reload()
        page.on("dialog", lambda question: question.accept())
        page.get_by_role("button", name="重新生成邀请单").click()
        page.emulate_media(media="print")
        slip = page.locator(".invitation-slips section").filter(has_text=LOGIN)
        expect(slip.locator("img")).to_be_visible()
        expect(page.locator("nav.side")).to_be_hidden()
        [token] = re.findall(r"invitation#(\S+)", slip.inner_text())
        page.emulate_media(media="screen")
        accepting = {"token": token, "password": PASSWORD}
        assert http_client.post(f"{district.base}/api/v1/invitations/accept", json=accepting).ok
        set_and_remove_address(page, district)

        case_id = worker.post("/cases", a_report(category=None, evidence=[worker.photo()])).json()["case_id"]
        clock.drain(district)
        assert dispatcher.post(f"/cases/{case_id}/classification", {"category": "0202", "lead": CODE}).ok
        officer = district.person(LOGIN)
        [order] = eventually(lambda: officer.get("/department/orders").json()["items"], bool)
        assert officer.post(f"/department/orders/{order['order_id']}/signature", {}).ok
        # It waits until every outbox is empty.
        clock.drain(district)
        assert (
            operator.post(f"/departments/{CODE}/removal", {}).json()["fields"]["why"]
            == "department_has_orders"
        )

        correcting = {"category": "0202", "lead": "CGJ", "reason": "路灯由城管局负责"}
        corrected = dispatcher.post(f"/cases/{case_id}/category", correcting)
        assert corrected.ok, corrected.text
        clock.drain(district)
        page.goto(f"{district.base}/reference#departments")
        page.get_by_role("button", name=f"撤销{NAME}").click()
        page.get_by_role("button", name="确认撤销").click()
        page.get_by_role("button", name=f"恢复 {NAME}").wait_for()
    clock.drain(district)
    refused = dispatcher.post(f"/cases/{case_id}/category", correcting | {"lead": CODE})
    assert refused.json()["code"] == "unknown_department"
