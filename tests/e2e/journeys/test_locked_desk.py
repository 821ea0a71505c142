"""An idle desk locks in all its tabs, still raises the alarm, and keeps its draft."""

from collections.abc import Iterator
from contextlib import contextmanager
from hashlib import sha256

import psycopg
import pytest
from playwright.sync_api import Browser, Page, expect

from gateway.routing.authentication import COOKIE
from tests.e2e.conftest import District
from tests.e2e.desk import DESK, check, sidebar, sign_in_again
from tests.e2e.district import PASSWORD, a_report
from tests.e2e.phone import handset

pytestmark = pytest.mark.extended

DRAFT = "明早八点起停水"
NOTE_SOUND = "OscillatorNode.prototype.stop = () => { window.hasSounded = true }"


def lock(district: District, page: Page) -> None:
    # The page's first report of activity could otherwise undo the lock.
    page.wait_for_function("() => Object.keys(localStorage).some(key => key.startsWith('lock '))")
    (token,) = (each["value"] for each in page.context.cookies() if each["name"] == COOKIE)
    with psycopg.connect(district.servers.databases.url("gateway")) as connection:
        statement = "UPDATE sessions SET locks_at = now() WHERE token_hash = %s"
        assert connection.execute(statement, [sha256(token.encode()).digest()]).rowcount == 1


@contextmanager
def a_danger(district: District) -> Iterator[None]:
    case_id = district.person("resident").post("/cases", a_report(danger=True)).json()["case_id"]
    try:
        yield
    finally:
        district.person("dispatcher").post(f"/cases/{case_id}/danger/dismissal", {})


def test_a_locked_desk_keeps_its_draft_its_alarm_and_its_wall(district: District, browser: Browser) -> None:
    with handset(
        browser, district.base, script=NOTE_SOUND, viewport=DESK, service_workers="block"
    ) as computer:
        page = computer.open("/desk/announcements")
        sign_in_again(page, "dispatcher")
        page.fill("#text", DRAFT)
        other = computer.context.new_page()

        def open_while_locked(path: str) -> None:
            with other.expect_response("**/sessions/current/lock"):
                other.goto(district.base + path)

        lock(district, page)
        with a_danger(district):
            page.get_by_text("请立即登录处理").click()
            page.wait_for_function("() => window.hasSounded")
        page.keyboard.press("Escape")
        page.keyboard.press("Escape")
        expect(page.get_by_text("工作台已锁定")).to_be_visible()
        expect(page.locator("#text")).to_be_hidden()
        check(page)
        open_while_locked("/cockpit/wall")
        other.locator("main.wall [data-figure='reported']").get_by_text("上期").wait_for()
        open_while_locked("/desk/cases")
        other.get_by_text("工作台已锁定").wait_for()

        page.fill("#password", PASSWORD)
        page.keyboard.press("Enter")
        page.locator("#text").wait_for()
        expect(page.locator("#text")).to_have_value(DRAFT)
        sidebar(other).wait_for()
        other.close()

        computer.context.clear_cookies()
        page.reload()
        page.get_by_role("button", name="登录", exact=True).click()
        page.fill("#login", "dispatcher")
        page.fill("#password", PASSWORD)
        page.keyboard.press("Enter")
        page.locator("#login").wait_for(state="detached")
        expect(page.locator("#text")).to_have_value(DRAFT)
