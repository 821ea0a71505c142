"""What is done without a network arrives exactly once, whatever happens to the phone."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Playwright, expect

from contracts.registry.views.people import Relation
from demo.district.people import derive_person_id
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_word, eventually
from tests.e2e.phone import (
    WAIT_MS,
    KillablePhone,
    add_photos,
    found,
    handset,
    has_no_barriers,
    leave_receipt,
    open_form,
    report,
    write,
)
from tests.e2e.phone_storage import stored_text
from tests.e2e.walking import Trail

pytestmark = pytest.mark.slow

# The server carries it out, and its answer is lost on the way.
LOSE_THE_FIRST_ANSWER = """
const real = window.fetch
let lost = false
window.fetch = async (...asked) => {
  const answer = await real(...asked)
  if (!lost && String(asked[0]).endsWith('/api/v1/cases') && asked[1]?.method === 'POST') {
    lost = true
    throw new TypeError('the line broke')
  }
  return answer
}
"""
WAITS = "等待发送"


def nothing_waits(page: Page) -> None:
    page.get_by_text(WAITS).or_(page.get_by_text("正在发送")).first.wait_for(state="detached")


def test_two_reports_survive_a_dead_phone_and_a_lost_answer(
    district: District, playwright: Playwright, tmp_path: Path
) -> None:
    phone = KillablePhone(playwright, district.base, tmp_path / "profile")
    page = phone.sign_in(WORKER)
    phone.signed_in(page)
    words = [f"{a_word()}{place}的井盖松动，有人差点绊倒。" for place in ("小区北门", "小区南门")]

    phone.context.set_offline(offline=True)
    for text in words:
        report(page, text, district.photo)
    page.get_by_text(WAITS).nth(len(words) - 1).wait_for()
    phone.kill()

    phone.start(offline=True)
    page = phone.open("/records")
    page.get_by_text(WAITS).nth(1).wait_for()
    phone.context.add_init_script(LOSE_THE_FIRST_ANSWER)
    # A browser that was killed may have lost its session: it has ended, at the latest now.
    phone.context.clear_cookies()
    phone.context.set_offline(offline=False)
    page.reload()
    page.get_by_text("登录已过期").wait_for()
    page.get_by_role("button", name="登录").click()
    phone.enter(page, WORKER)

    person = district.person(WORKER)
    for text in words:
        eventually(lambda text=text: found(person, text), bool)
    nothing_waits(page)
    for text in words:
        [case_id] = found(person, text)
        assert len(person.get(f"/cases/{case_id}").json()["evidence"]) == 1
    phone.context.close()


@pytest.mark.extended
def test_a_report_from_two_tabs_waits_for_its_author_while_another_uses_the_phone_and_arrives_once(
    district: District, browser: Browser
) -> None:
    text, unfinished = f"{a_word()}健身器材的扶手松了，孩子容易摔下来。", "还没有写完的"
    with handset(browser, district.base) as phone:
        first = phone.sign_in(WORKER)
        phone.signed_in(first)
        second = phone.context.new_page()
        with phone.offline():
            write(first, text, district.photo)
            second.goto(f"{phone.base}/report")
            second.locator(".shot").wait_for()
            expect(second.locator("#text")).to_have_value(text, timeout=WAIT_MS)
            for page in (first, second):
                page.locator("form button.main").click()
                leave_receipt(page)
            for page in (first, second):
                expect(page.get_by_text(WAITS)).to_have_count(1, timeout=WAIT_MS)
            write(first, unfinished)
            phone.context.clear_cookies()
        first.get_by_text("登录已过期").wait_for()

        second.goto(phone.base)
        second.get_by_role("button", name="登录").click()
        phone.enter(second, "resident")
        open_form(second)
        assert second.input_value("#text") == ""
        with first.expect_response(lambda answer: answer.url.endswith("/media")) as refused:
            first.evaluate("dispatchEvent(new Event('online'))")
        assert refused.value.status == 401

        first.get_by_role("button", name="登录").click()
        phone.enter(first, WORKER)
        [case_id] = eventually(lambda: found(district.person(WORKER), text), bool)
        assert district.person(WORKER).get(f"/cases/{case_id}").json()["mine"]
        expect(first.locator("#text")).to_have_value(unfinished)


@pytest.mark.extended
def test_a_grid_worker_checks_and_visits_without_a_network_what_she_has_never_opened(
    district: District, browser: Browser, request: pytest.FixtureRequest
) -> None:
    login, home, address = "worker-c02-g02", "c02-g02-s11-d1-h201", "四矿小区11号楼1单元201"
    heard, head = f"{a_word()}楼道的灯不亮，晚上不敢下楼。", str(derive_person_id(home, Relation.HEAD))
    worker, trail = district.person(login), Trail(district)
    case_id = trail.report(grid="c02-g02", evidence=[district.person("resident").photo()])
    trail.answered(case_id)
    visits = worker.post("/round/visits", {"household": home, "every_days": 30, "about": "独居，腿脚不便"})
    assert visits.status_code == 201, visits.text
    ending = f"/round/{visits.json()['commitment_id']}/end"
    request.addfinalizer(lambda: worker.post(ending, {"reason": "已搬去女儿家"}).raise_for_status())

    with handset(browser, district.base) as phone:
        page = phone.sign_in(login)
        page.wait_for_function("() => !!navigator.serviceWorker.controller")
        phone.has_stored()
        eventually(lambda: stored_text(page), lambda stored: head in stored)
        phone.context.new_cdp_session(page).send("Network.clearBrowserCache")
        with phone.offline():
            page.locator(f'main a[href="/cases/{case_id}"]').click()
            expect(page.locator('.photos img[src^="data:image/jpeg"]')).to_have_count(2, timeout=WAIT_MS)
            add_photos(page, district.photo)
            page.get_by_text("处理好了", exact=True).click()
            page.get_by_role("button", name="发送").click()

            page.locator(f'main a[href="/diary/{home}"]').click()
            page.get_by_text("见到了").click()
            page.get_by_label("听到什么，做了什么").fill("写错了")
            page.get_by_role("group", name="是谁说的").get_by_text("户主").click()
            page.get_by_role("button", name="保存并上报").click()
            waiting = page.get_by_role("listitem").filter(has_text="写错了")
            waiting.get_by_role("button", name="修改").click()
            expect(page.get_by_label("听到什么，做了什么")).to_have_value("写错了", timeout=WAIT_MS)
            page.get_by_label("听到什么，做了什么").fill(heard)
            has_no_barriers(page)
            page.get_by_role("button", name="保存并上报").click()
            page.get_by_text(f"{address} · {heard}").wait_for()
            has_no_barriers(page)

        worker.case_when(case_id, "checked")
        [entry] = eventually(
            lambda: [each for each in worker.get("/diary").json()["items"] if each["heard"] == heard], bool
        )
    assert (entry["met"], entry["household"], entry["speaker"]["person_id"]) == ("spoke", home, head)
    case = worker.get(f"/cases/{entry['case_id']}").json()
    assert (case["text"], case["household"], case["address"]) == (heard, home, address)
    assert found(worker, "写错了") == []
