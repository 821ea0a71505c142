"""What somebody must know next stands where they look, and is read aloud and printed too."""

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.district import WORKER, a_word
from tests.e2e.phone import Handset, choose, handset, write
from tests.e2e.walking import RESIDENT, Trail

pytestmark = pytest.mark.slow

OFFICER = "officer-cgj"
LISTENING = "speechSynthesis.speak = utterance => { window.spoken = utterance.text }"
IS_ON_TOP = """element => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}"""


@pytest.fixture
def trail(district: District) -> Trail:
    return Trail(district)


def test_a_waiting_question_is_read_aloud(trail: Trail, district: District, browser: Browser) -> None:
    case_id = trail.report(category=None, text="有个东西坏了")
    trail.take("dispatcher", case_id, "question", {"question": "请问在哪个单元门口？"})
    with handset(browser, district.base, script=LISTENING) as phone:
        page = phone.sign_in(RESIDENT, f"/cases/{case_id}")
        page.get_by_role("button", name="读给我听").click()
        assert "请问在哪个单元门口？" in page.evaluate("window.spoken")


def test_the_emergency_numbers_open_where_they_can_be_tapped(phone: Handset) -> None:
    page = phone.sign_in(RESIDENT)
    tick = page.get_by_label("有人有生命危险")
    tick.evaluate("element => element.scrollIntoView({ block: 'end' })")
    tick.check()
    fire = page.locator("a[href='tel:119']").element_handle()
    page.wait_for_function(IS_ON_TOP, arg=fire, timeout=10_000)
    expect(page.get_by_text("不要开关电器")).to_be_visible()


def test_a_grid_worker_is_asked_for_the_photo_before_the_report_is_kept(phone: Handset) -> None:
    page = phone.sign_in(WORKER)
    write(page, "路灯不亮")
    choose(page, "0202")
    page.locator("form button.main").click()
    expect(page.get_by_role("alert")).to_contain_text("请拍一张现场照片")
    page.get_by_label("有人有生命危险").check()
    expect(page.get_by_role("alert")).to_have_count(0)


def test_an_objection_reaches_the_checker_and_the_rework_reaches_the_crew(
    trail: Trail, phone: Handset, sit_down: SitDown
) -> None:
    word = a_word()
    case_id = trail.report(text=f"{word}路灯不亮")
    trail.answered(case_id)
    first = trail.person("dispatcher").get(f"/cases/{case_id}/orders").json()["items"][0]["order_id"]
    trail.take(RESIDENT, case_id, "additions", {"text": "修错了，三单元的还黑着"})
    page = phone.sign_in(WORKER, f"/cases/{case_id}")
    objection, form = page.get_by_text("三单元的还黑着").first, page.locator("form.card")
    expect(objection).to_be_visible()
    assert objection.bounding_box()["y"] < form.bounding_box()["y"]
    expect(form).to_contain_text("又说：修错了")

    check = {
        "evidence": [trail.person(WORKER).photo()],
        "reason": "西边那盏不亮",
        "afar_reason": "在对面看的",
    }
    trail.take(WORKER, case_id, "checks/failed", check)
    trail.case_when(case_id, "classified", cycle=2)
    second = trail.offered(case_id, "case.check_failed")
    old = sit_down(OFFICER, f"/orders/{first}")
    expect(old.get_by_role("link", name="第2轮的工单")).to_have_attribute("href", f"/orders/{second}")

    desk = sit_down(OFFICER, "/desk/orders")
    desk.get_by_role("searchbox").fill(word)
    expect(desk.locator(".queue li")).to_have_count(2)
    desk.locator(".queue li", has_text="返工，第2轮").get_by_role("button").click()
    for said in ("西边那盏不亮", "三单元的还黑着"):
        expect(desk.locator("section.paper")).to_contain_text(said)
