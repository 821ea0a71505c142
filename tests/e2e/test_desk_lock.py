"""An idle desk locks in all its tabs, keeps its draft, and still raises the alarm."""

import psycopg
import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import District
from tests.e2e.desk import DESK, check, open_tab, sidebar, sign_in_again
from tests.e2e.district import PASSWORD, a_report
from tests.e2e.phone import Handset, handset

pytestmark = pytest.mark.extended

DRAFT = "明早八点起停水"
NOTE_SOUND = "OscillatorNode.prototype.stop = () => { window.hasSounded = true }"


@pytest.fixture
def computer(district, browser):
    with handset(browser, district.base, viewport=DESK, service_workers="block") as new:
        yield new


def lock_desks(district: District) -> None:
    with psycopg.connect(district.servers.databases.url("gateway")) as connection:
        connection.execute("UPDATE sessions SET locks_at = now() WHERE locks_at IS NOT NULL")


def test_a_locked_desk_keeps_its_draft_its_alarm_and_its_wall(district: District, computer: Handset) -> None:
    computer.context.add_init_script(NOTE_SOUND)
    page = computer.open("/desk/announcements")
    sign_in_again(page, "dispatcher")
    page.fill("#text", DRAFT)
    other = computer.context.new_page()

    def open_while_locked(path: str) -> None:
        with other.expect_response("**/sessions/current/lock"):
            other.goto(district.base + path)

    # Its first report of activity could otherwise undo the lock.
    page.wait_for_function("() => Object.keys(localStorage).some(key => key.startsWith('lock '))")
    lock_desks(district)
    page.get_by_text("工作台已锁定").wait_for(timeout=60_000)
    danger = district.person("resident").post("/cases", a_report(danger=True)).json()
    page.get_by_text("请立即登录处理").click()
    page.wait_for_function("() => window.hasSounded")
    page.keyboard.press("Escape")
    page.keyboard.press("Escape")
    expect(page.locator("#text")).to_be_hidden()
    check(page)
    open_while_locked("/cockpit/wall")
    other.locator("main.wall").wait_for()
    open_while_locked("/desk/cases")
    other.get_by_text("工作台已锁定").wait_for()

    page.fill("#password", PASSWORD)
    page.keyboard.press("Enter")
    page.locator("#text").wait_for()
    expect(page.locator("#text")).to_have_value(DRAFT)
    sidebar(other).wait_for()
    assert district.person("dispatcher").post(f"/cases/{danger['case_id']}/danger/dismissal", {}).ok


def test_an_operator_finds_a_failed_sign_in_with_its_address(district: District, computer: Handset) -> None:
    wrong = {"login": " Archivist", "password": "a wrong password"}
    assert district.person("resident").post("/sessions", wrong).status_code == 401
    page = computer.open("/accounts")
    sign_in_again(page, "operator")
    open_tab(page, "设置", "登录记录")
    page.get_by_role("cell", name="成功").first.wait_for()
    check(page)
    page.get_by_label("只看失败的").check()
    expect(page.get_by_role("cell", name="成功")).to_have_count(0)
    expect(page.get_by_role("row", name="archivist 账号或密码错误").first).to_contain_text("127.0.0.1")
