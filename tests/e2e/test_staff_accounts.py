"""Somebody joins and leaves, as an administrator and the person themselves do it in the web client."""

from collections.abc import Iterator
from datetime import UTC, datetime
from uuid import uuid4

import pyotp
import pytest
import requests
from playwright.sync_api import Browser, Locator, Page

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.phone import Handset

pytestmark = pytest.mark.extended

NEW_PASSWORD = "a sentence that nobody guesses"
GRID = "c01-g02"


@pytest.fixture(scope="module")
def desk(district: District, browser: Browser) -> Iterator[Page]:
    """Give the page of accounts, opened by an administrator."""
    with open_desk(browser, district.base, "operator", "/accounts") as page:
        yield page


def invite(desk: Page, login: str) -> str:
    """Invite a grid worker as a person does; return the link on the slip."""
    desk.get_by_role("button", name="邀请工作人员").click()
    form = desk.get_by_role("dialog")
    form.get_by_label("姓名").fill("张秀英")
    form.get_by_label("账号").fill(login)
    form.get_by_label("岗位").select_option("grid_worker")
    form.get_by_label("网格", exact=True).select_option(GRID)
    check(desk)
    form.get_by_role("button", name="邀请", exact=True).click()
    link = desk.locator(".link").inner_text()
    check(desk)
    desk.get_by_role("button", name="完成").click()
    return link


def list_those(desk: Page, which: str, login: str) -> Locator:
    """Search a login among some of the staff, such as those who have not signed in yet."""
    desk.get_by_role("group", name="显示").get_by_role("button", name=which).click()
    desk.get_by_role("searchbox").fill(login)
    return desk.locator(".list")


def choose(desk: Page, login: str) -> None:
    desk.get_by_role("searchbox").fill(login)
    desk.locator(".list li button").click()
    desk.get_by_role("heading", name="张秀英").wait_for()


def test_somebody_joins_by_a_printed_link_and_leaves(district: District, desk: Page, phone: Handset) -> None:
    login = f"zhang.{uuid4().hex[:8]}"
    link = invite(desk, login)
    list_those(desk, "尚未登录", login).locator("li").get_by_text("待设置密码").wait_for()
    check(desk)
    page = phone.open(link.removeprefix(district.base))
    page.get_by_text(f"这是张秀英的账号，登录名 {login}").wait_for()
    page.get_by_label("新密码").fill(NEW_PASSWORD)
    check(page)
    page.get_by_role("button", name="设置并登录").click()
    page.get_by_role("navigation").wait_for()

    desk.reload()
    list_those(desk, "尚未登录", login).get_by_text("没有找到符合条件的人员").wait_for()
    list_those(desk, "没有动态验证码", login)
    choose(desk, login)
    check(desk)
    desk.get_by_role("button", name="停用账号").click()
    desk.get_by_label("接手人").select_option("nobody")
    check(desk)
    desk.get_by_role("dialog").get_by_role("button", name="停用账号").click()
    desk.get_by_role("dialog").wait_for(state="hidden")
    assert sign_in(district, login).status_code == 401
    page.wait_for_timeout(2000)
    assert page.evaluate("() => fetch('/api/v1/me').then(answer => answer.status)") == 401


def test_somebody_sets_up_an_app_and_signs_in_with_it(district: District, desk: Page, phone: Handset) -> None:
    login = f"li.{uuid4().hex[:8]}"
    page = phone.open(invite(desk, login).removeprefix(district.base))
    page.get_by_label("新密码").fill(NEW_PASSWORD)
    page.get_by_role("button", name="设置并登录").click()
    page.get_by_role("navigation").wait_for()
    page = phone.open("/second-factor")
    page.get_by_label("当前密码").fill(NEW_PASSWORD)
    check(page)
    page.get_by_role("button", name="下一步").click()
    secret = page.locator("code").inner_text().replace(" ", "")
    check(page)
    page.get_by_label("输入应用显示的6位验证码").fill(pyotp.TOTP(secret).now())
    page.get_by_role("button", name="确认").click()
    recovery_code = page.locator(".codes li").first.inner_text()
    check(page)
    page.get_by_role("button", name="已保存").click()

    page.get_by_role("button", name="退出登录", exact=True).click()
    page.fill("#password", NEW_PASSWORD)
    page.get_by_role("button", name="登录").click()
    page.get_by_label("验证码").fill(recovery_code)
    check(page)
    page.get_by_role("button", name="登录").click()
    page.get_by_role("navigation").wait_for()
    following = pyotp.TOTP(secret).at(datetime.now(UTC), counter_offset=1)
    assert sign_in(district, login, code=following).status_code == 201


def sign_in(district: District, login: str, **more: str) -> requests.Response:
    body = {"login": login, "password": NEW_PASSWORD, **more}
    return http_client.post(f"{district.base}/api/v1/sessions", json=body)
