"""What a phone shows and keeps after its person was signed out, or its account was closed."""

from collections.abc import Iterator
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Page

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import PASSWORD, eventually
from tests.e2e.neighbours import sign_in_by_code
from tests.e2e.phone import Handset, handset, has_no_barriers, report

pytestmark = pytest.mark.extended

# A child: no roll that another test asks for counts her.
CHILD = {
    "household": "c02-g03-s21-d5-h502",
    "birthday": "2015-04-02",
    "relation": "other",
    "since": "2016-04-02",
}
NUMBER = "12087650041"
UNSENT = "五单元门口的扶手松了，老人上楼不便。"
STORED = """async () => {
  const result = request => new Promise(done => (request.onsuccess = () => done(request.result)))
  const database = await result(indexedDB.open('qiaotou'))
  const store = name => database.transaction(name).objectStore(name)
  const entries = await result(store('entries').getAll())
  return [
    ...(await result(store('facts').getAllKeys())),
    ...entries.map(({ state }) => `entry ${state}`),
    ...(await result(store('bytes').getAllKeys())).map(() => 'file'),
  ]
}"""
NOBODYS = {"categories", "places", "learntAt"}


@pytest.fixture
def phone(district: District, browser: Browser) -> Iterator[Handset]:
    """A phone with a service worker."""
    with handset(browser, district.base) as new:
        yield new


def stored(page: Page) -> set[str]:
    """Return the kinds of what the phone stores of somebody."""
    return {each if each.startswith("entry") else each.split()[0] for each in page.evaluate(STORED)} - NOBODYS


def leave_unsent(page: Page, district: District) -> None:
    page.route("**/api/v1/cases", lambda route: route.abort())
    report(page, UNSENT, district.photo)
    eventually(lambda: stored(page), lambda kinds: {"answer", "entry waiting", "file"} <= kinds)


def test_a_clerk_signs_somebody_out_and_their_unsent_report_waits_for_them(
    district: District, phone: Handset, sit_down: SitDown
) -> None:
    name = f"司马{uuid4().hex[:6]}"
    registered = district.person("clerk-c02").post("/people", {**CHILD, "name": name, "phone": NUMBER})
    assert registered.status_code == 201, registered.text
    sign_in_by_code(phone, district, NUMBER)
    page = phone.context.pages[0]
    leave_unsent(page, district)

    desk = sit_down("clerk-c02", f"/people#{registered.json()['person_id']}")
    desk.get_by_role("button", name="退出所有设备").click()
    check(desk)
    desk.get_by_role("button", name="确认退出").click()
    desk.get_by_text("由工作人员退出").wait_for()

    # Nobody touches the phone: its live stream ends.
    page.get_by_text("或为您退出了登录").wait_for()
    has_no_barriers(page)
    assert stored(page) == {"entry waiting", "file"}
    page.unroute("**/api/v1/cases")
    sign_in_by_code(phone, district, NUMBER)
    eventually(lambda: stored(page), lambda kinds: "entry arrived" in kinds)


def test_a_phone_keeps_unsent_work_when_its_session_expires_and_nothing_of_a_closed_account(
    district: District, phone: Handset
) -> None:
    login, operator = f"worker.{uuid4().hex[:8]}", district.person("operator")
    appointment = {"roles": ["grid_worker"], "community": "c01", "grid": "c01-g05"}
    invited = operator.post(
        "/accounts", {"login": login, "display_name": "网格员", "appointments": [appointment]}
    ).json()
    password = {"token": invited["invitation"]["link"].partition("#")[2], "password": PASSWORD}
    assert operator.post("/invitations/accept", password).status_code == 200
    page = phone.sign_in(login)
    leave_unsent(page, district)

    phone.context.clear_cookies()
    page.reload()
    page.get_by_text("登录已过期").wait_for()
    eventually(lambda: stored(page), lambda kinds: kinds == {"account", "entry waiting", "file"})
    page.get_by_role("button", name="登录").click()
    phone.enter(page, login)
    page = phone.open("/today")
    eventually(lambda: stored(page), lambda kinds: "answer" in kinds)

    closed = operator.post(f"/accounts/{invited['account']['account_id']}/close", {"unattended": True})
    assert closed.status_code == 200, closed.text
    page.get_by_role("status").filter(has_text="有1条内容还没发送，已一并删除").wait_for(timeout=60_000)
    assert stored(page) == set()
    assert login not in page.evaluate("() => JSON.stringify(localStorage)")
