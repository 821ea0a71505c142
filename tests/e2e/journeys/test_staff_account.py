"""A grid worker joins by a link, sets up an authenticator app and leaves, and her phone forgets her."""

from uuid import uuid4

import pyotp
import pytest
from playwright.sync_api import Page

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import eventually
from tests.e2e.phone import Handset
from tests.e2e.phone_storage import leave_unsent, stored_kinds

pytestmark = pytest.mark.extended

PASSWORD = "a sentence that nobody guesses"


def invite(desk: Page, login: str) -> str:
    """Invite a grid worker; return the link on the slip."""
    desk.get_by_role("button", name="邀请工作人员").click()
    form = desk.get_by_role("dialog")
    form.get_by_label("姓名").fill("张秀英")
    form.get_by_label("账号").fill(login)
    form.get_by_label("岗位").select_option("grid_worker")
    form.get_by_label("网格", exact=True).select_option("c01-g05")
    form.get_by_role("button", name="邀请", exact=True).click()
    link = desk.locator(".link").inner_text()
    check(desk)
    desk.get_by_role("button", name="完成").click()
    return link


def set_up_an_app(page: Page) -> str:
    """Return a recovery code."""
    page.get_by_label("当前密码").fill(PASSWORD)
    page.get_by_role("button", name="下一步").click()
    secret = page.locator("code").inner_text().replace(" ", "")
    check(page)
    page.get_by_label("输入应用显示的6位验证码").fill(pyotp.TOTP(secret).now())
    page.get_by_role("button", name="确认").click()
    recovery_code = page.locator(".codes li").first.inner_text()
    page.get_by_role("button", name="已保存").click()
    return recovery_code


def test_a_worker_joins_keeps_unsent_work_when_her_session_expires_and_leaves_nothing_on_her_phone(
    district: District, sit_down: SitDown, phone: Handset
) -> None:
    login, desk = f"zhang.{uuid4().hex[:8]}", sit_down("operator", "/accounts")
    link = invite(desk, login)
    desk.get_by_role("group", name="显示").get_by_role("button", name="尚未登录").click()
    desk.get_by_role("searchbox").fill(login)
    desk.locator(".list li", has_text="待设置密码").get_by_role("button").click()

    page = phone.open(link.removeprefix(district.base))
    page.get_by_text(f"这是张秀英的账号，登录名 {login}").wait_for()
    page.get_by_label("新密码").fill(PASSWORD)
    check(page)
    page.get_by_role("button", name="设置并登录").click()
    page.get_by_role("navigation").wait_for()
    recovery_code = set_up_an_app(phone.open("/second-factor"))

    leave_unsent(phone.open("/report"), district.photo)
    phone.context.clear_cookies()
    page.reload()
    page.get_by_text("登录已过期").wait_for()
    eventually(lambda: stored_kinds(page), lambda kinds: kinds == {"account", "entry waiting", "file"})
    page.get_by_role("button", name="登录").click()
    form = page.get_by_role("dialog")
    form.locator("#login").fill(login)
    form.locator("#password").fill(PASSWORD)
    page.keyboard.press("Enter")
    form.get_by_label("验证码").fill(recovery_code)
    page.keyboard.press("Enter")
    form.wait_for(state="detached")
    phone.open("/today")
    eventually(lambda: stored_kinds(page), lambda kinds: "copy" in kinds)

    desk.reload()
    desk.get_by_role("button", name="停用账号").click()
    desk.get_by_label("接手人").select_option("nobody")
    check(desk)
    desk.get_by_role("dialog").get_by_role("button", name="停用账号").click()
    page.get_by_role("status").filter(has_text="有1条内容还没发送，已一并删除").wait_for()
    assert stored_kinds(page) == set()
    assert login not in page.evaluate("() => JSON.stringify(localStorage)")
