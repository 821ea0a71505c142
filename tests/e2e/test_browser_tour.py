"""A newcomer without a camera or a position takes the demo's tour, with a few detours."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import sidebar
from tests.e2e.district import a_word, eventually
from tests.e2e.phone import SIZE, handset, has_no_barriers, resize

pytestmark = pytest.mark.extended

LAPTOP = {"width": 1366, "height": 768}
# The mark that the gateway of a demo cell puts on the page.
AS_DEMO = "document.addEventListener('readystatechange', () => (document.documentElement.dataset.demo = ''))"


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def switch(page: Page, button: str) -> None:
    with page.expect_event("load"):
        page.get_by_role("complementary", name="演示").get_by_role("button", name=button).click()


def fill_example(page: Page) -> None:
    page.locator("main form input[type=file]").first.wait_for(state="attached")
    press(page, "填入示例")
    page.locator("main form img").first.wait_for()


def confirm(page: Page) -> None:
    page.locator("form.asked button.main").click()


def decline_restart(page: Page) -> None:
    page.once("dialog", lambda dialog: dialog.dismiss())
    with page.expect_event("dialog"):
        press(page, "重新开始")


def test_the_tour_takes_a_report_through_all_six_steps(district: District, browser: Browser) -> None:
    with handset(browser, district.base, script=AS_DEMO, permissions=[], service_workers="block") as device:
        page = device.open()
        roles = page.request.get(f"{district.base}/api/v1/sessions/demo").json()["items"]
        expect(page.locator(".demo button")).to_have_count(len(roles), timeout=60_000)
        expect(page.get_by_text("桥头是社区治理平台")).to_be_in_viewport()
        switch(page, "开始导览")
        fill_example(page)
        expect(page.locator("#text")).not_to_be_empty()
        # Words that no rule or model can classify.
        page.fill("#text", a_word())
        press(page, "上报")

        resize(page, LAPTOP)
        switch(page, "切换为区指导中心调度员")
        press(page, "分类派遣")
        page.locator("[data-field=category] button[aria-haspopup]").click()
        page.get_by_role("dialog").get_by_role("combobox").fill("路灯故障")
        page.get_by_role("dialog").get_by_role("option").first.click()
        assert page.evaluate("() => document.querySelector('.desk').getBoundingClientRect().bottom") < 770
        confirm(page)
        page.get_by_text("工单派到了承办单位").wait_for()

        decline_restart(page)

        # The tour goes on after a break, and from a role that has nothing to do with the case.
        press(page, "退出导览")
        press(page, "切换身份")
        switch(page, "热线")
        press(page, "继续导览")
        switch(page, "切换为区直部门")
        press(page, "签收")
        confirm(page)
        press(page, "办结")
        fill_example(page)
        page.locator("[data-field='contact.channel'] label").first.click()
        confirm(page)

        switch(page, "切换为网格员")
        resize(page, SIZE)
        fill_example(page)
        page.get_by_text("处理好了", exact=True).click()
        press(page, "发送")

        switch(page, "切换为居民")
        device.open("/me")
        press(page, "打开这一步的页面")
        page.get_by_text("解决了", exact=True).click()
        page.get_by_text("很满意", exact=True).click()
        press(page, "发送")

        switch(page, "切换为档案员")
        press(page, "归档")
        confirm(page)
        page.get_by_text("六步走完了").wait_for()
        has_no_barriers(page)
        case = district.person("resident").get(page.evaluate("() => location.pathname")).json()
        assert (case["state"], case["mine"]) == ("archived", True)


@pytest.mark.parametrize(
    ("duty", "home"),
    [
        ("接待、回访", "/desk"),
        ("组织听证和表决", "/desk"),
        ("分类、派遣", "/desk"),
        ("签收、办结工单", "/desk"),
        ("查看、归档", "/desk"),
        ("接听来电", "/desk/window"),
        ("看全区、抓督办", "/cockpit"),
        ("管理人员和系统", "/desk(/setup)?"),
    ],
)
def test_a_role_on_the_first_page_leads_to_its_home(
    district: District, browser: Browser, duty: str, home: str
) -> None:
    with handset(browser, district.base, script=AS_DEMO, viewport=LAPTOP, service_workers="block") as window:
        page = window.open()
        page.locator(".demo").get_by_role("button", name=duty).click()
        sidebar(page).wait_for()
        assert re.fullmatch(home, urlsplit(page.url).path)


def test_without_the_tour_a_role_is_the_one_that_has_the_visitors_report(
    district: District, browser: Browser
) -> None:
    dispatcher, word = district.person("dispatcher"), a_word()
    with handset(browser, district.base, script=AS_DEMO, permissions=[], service_workers="block") as device:
        page = device.sign_in("resident", "/report")
        page.fill("#text", word)
        press(page, "上报")
        page.wait_for_function("() => localStorage.lastDemoReport")
        case = page.evaluate("localStorage.lastDemoReport")
        assert dispatcher.post(f"/cases/{case}/classification", {"category": "0202", "lead": "ZJJ"}).ok
        (order,) = eventually(lambda: dispatcher.get(f"/cases/{case}/orders").json()["items"], bool)
        press(page, "切换身份")
        switch(page, "区直部门")
        expect(page.get_by_role("button", name="签收", exact=True)).to_be_visible()
        assert page.url.endswith(f"/orders/{order['order_id']}")
        assert page.request.get(f"{district.base}/api/v1/me").json()["account"]["department"] == "ZJJ"
