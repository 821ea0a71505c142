"""A grid worker finds a resident and hands in updates, partly offline; her clerk decides."""

from urllib.parse import urljoin

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.desk import check, open_desk
from tests.e2e.district import eventually
from tests.e2e.phone import handset
from tests.e2e.phone_storage import stored_text
from tests.e2e.planting import new_name, new_phone, posted
from tests.support.browsers import press_shortcut

pytestmark = pytest.mark.extended

HOME = "c02-g02-s11-d3-h402"


def hand_in(page: Page, kind: str, **fields: str) -> None:
    page.get_by_text("报送变动", exact=True).click()
    page.get_by_text(kind, exact=True).click()
    for label, value in fields.items():
        page.get_by_label(label).fill(value)
    check(page)
    page.get_by_role("button", name="交给服务中心确认").click()


def test_updates_go_from_the_door_to_the_register(district, browser):
    clerk, elder, tenant, number = district.person("clerk-c02"), new_name("张"), new_name("周"), new_phone()
    person = {"name": elder, "birthday": "1936-03-01", "phone": number, "since": "2015-01-01"}
    posted(clerk, "/people", person | {"household": HOME, "relation": "parent"})
    with handset(browser, district.base) as phone:
        phone.signed_in(phone.sign_in("worker-c02-g02"))
        page = phone.open("/today")
        page.get_by_role("link", name="找住户").click()
        page.get_by_role("searchbox").fill(elder)
        page.get_by_role("link", name=elder).click()
        page.get_by_role("article").filter(has_text=elder).get_by_role("button", name="打电话").click()
        expect(page.get_by_role("link", name=number)).to_have_attribute("href", f"tel:{number}")
        check(page)
        page.get_by_role("link", name="记走访").click()
        page.locator("#heard").fill("来了一位租客")
        page.get_by_text(elder).wait_for()
        hand_in(page, "迁入", 姓名=tenant)
        expect(page.locator("#heard")).to_have_value("来了一位租客")
        check(page)
        page.context.set_offline(True)
        page.get_by_text("电话要联网才能看").wait_for()
        expect(page.get_by_role("button", name="住户和电话")).to_have_count(0)
        page.context.set_offline(False)
        page.get_by_role("button", name="住户和电话").click()
        page.get_by_role("article").filter(has_text=elder).wait_for()
        page.context.set_offline(True)
        hand_in(page, "去世", 姓名=elder, 去世日期="2024-05-01")
        hand_in(page, "房屋空置")
        page.get_by_text("房屋空置 · ").wait_for()
        check(page)
        page.context.set_offline(False)
        page.get_by_text("房屋空置 · 待确认").wait_for()
        assert elder not in stored_text(page)
        eventually(
            lambda: clerk.get("/messages?everything=true").text, lambda text: "update.submitted" in text
        )

        updates = clerk.get("/register-updates", household=HOME).json()["items"]
        (arrival,) = (each["update_id"] for each in updates if each["details"].get("name") == tenant)
        with open_desk(browser, district.base, "clerk-c02", "/desk") as desk:
            desk.get_by_role("group").get_by_role("button", name="居民变动").click()
            desk.locator(f"[data-todo='{arrival}']").get_by_role("button").click()
            decide(desk, elder, tenant)
        page = phone.open("/messages")
        page.get_by_text("居民变动被退回").first.click()
        page.get_by_text("还有人住").wait_for()
        check(page)


def decide(desk: Page, elder: str, tenant: str) -> None:
    desk.get_by_role("heading", name=tenant).wait_for()
    desk.keyboard.press("e")
    desk.get_by_label("出生日期").fill("1998-05-12")
    desk.get_by_label("原因").fill("电话问到了生日")
    check(desk)
    desk.keyboard.press("Enter")
    desk.get_by_role("heading", name=elder).wait_for()
    check(desk)
    desk.locator(".page-bar .button.main:enabled").wait_for()
    press_shortcut(desk, "y")
    home = desk.get_by_role("status").get_by_role("link", name="查看这一户").get_attribute("href")
    desk.get_by_role("heading", name="房屋空置").wait_for()
    press_shortcut(desk, "n")
    desk.get_by_label("原因").fill("还有人住")
    desk.keyboard.press("Enter")
    desk.get_by_text("已退回 · 房屋空置").wait_for()
    desk.goto(urljoin(desk.url, home))
    death = desk.get_by_role("listitem").filter(has_text=f"去世 · {elder}")
    death.get_by_role("button", name="撤销", exact=True).click()
    desk.get_by_label("原因").fill("确认错了人")
    desk.keyboard.press("Enter")
    death.get_by_text("已撤销").wait_for()
