"""A clerk registers a newcomer, gives her a window code, and later signs her out on all devices."""

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import a_word, eventually
from tests.e2e.neighbours import sign_in_by_code
from tests.e2e.phone import Handset, handset, has_no_barriers, report
from tests.e2e.phone_storage import leave_unsent, stored_kinds
from tests.e2e.planting import new_name, new_phone

pytestmark = pytest.mark.extended


def register(desk: Page, name: str, number: str) -> None:
    """Find a home by keyboard, and register a child there, whom no roll of another test counts."""
    desk.keyboard.press("/")
    desk.keyboard.type("四矿21栋5单元501室")
    desk.keyboard.press("Enter")
    desk.get_by_role("heading", name="四矿小区21号楼5单元501").wait_for()
    desk.get_by_role("button", name="登记居民").click()
    desk.get_by_label("姓名", exact=True).fill(name)
    desk.get_by_label("出生日期", exact=True).fill("2017-05-06")
    desk.get_by_label("入住日期", exact=True).fill("2020-09-01")
    desk.get_by_label("电话（可不填）").fill(number)
    check(desk)
    desk.keyboard.press("Enter")
    desk.get_by_role("link", name=name).click()


def test_a_newcomer_reports_with_a_window_code_and_her_unsent_report_outlasts_being_signed_out(
    district: District, sit_down: SitDown, phone: Handset, browser: Browser
) -> None:
    desk, number = sit_down("clerk-c02", "/people"), new_phone()
    register(desk, new_name("端"), number)
    desk.get_by_role("button", name="查看出生日期").press("Enter")
    desk.keyboard.type("核对入学的年龄\n")
    desk.get_by_text("2017年5月6日").wait_for()
    looks = desk.locator("section", has=desk.get_by_role("heading", name="谁看过", exact=True))
    expect(looks.get_by_role("listitem").filter(has_text="核对入学的年龄")).to_contain_text("李静")
    desk.get_by_role("button", name="发放窗口登录码").click()
    desk.get_by_role("button", name="生成登录码").click()
    expect(desk.locator("output")).to_have_text(re.compile(r"\d{4} \d{4} \d{4}"))
    check(desk)

    page = phone.open()
    page.get_by_role("button", name="用窗口领取的码").click()
    page.get_by_label("窗口登录码").fill(desk.locator("output").inner_text())
    page.keyboard.press("Enter")
    expect(page.get_by_role("navigation").get_by_role("link")).to_have_count(3)
    report(page, f"路灯不亮 {a_word()}")
    page.get_by_text("只能上报和查看办理进展").wait_for()
    assert phone.context.request.get(f"{district.base}/api/v1/me").ok

    with handset(browser, district.base, service_workers="block") as own:
        sign_in_by_code(own, district, number)
        page = own.context.pages[0]
        leave_unsent(page, district.photo)
        desk.get_by_role("button", name="退出所有设备").click()
        desk.get_by_role("button", name="确认退出").click()
        desk.get_by_text("由工作人员退出").wait_for()
        # Nobody touches the phone: its live stream ends.
        page.get_by_text("或为您退出了登录").wait_for()
        assert phone.context.request.get(f"{district.base}/api/v1/me").status == 401
        has_no_barriers(page)
        assert stored_kinds(page) == {"entry waiting", "file"}
        page.unroute("**/api/v1/cases")
        sign_in_by_code(own, district, number)
        eventually(lambda: stored_kinds(page), lambda kinds: "entry arrived" in kinds)
