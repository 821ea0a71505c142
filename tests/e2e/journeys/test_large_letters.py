"""A resident who reads poorly has things read aloud, and finds in sight what she must press."""

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.district import a_word, eventually
from tests.e2e.phone import SIZE, WAIT_MS, Handset, handset, has_loaded, resize, show_as
from tests.e2e.walking import RESIDENT, Trail

pytestmark = pytest.mark.extended

QUESTION = "请问在哪个单元门口？"
LISTENING = "speechSynthesis.speak = utterance => { window.spoken = utterance.text }"
IS_ON_TOP = """element => {
  const { x, y, width, height } = element.getBoundingClientRect()
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}"""
DOUBLED = "addEventListener('DOMContentLoaded', () => (document.documentElement.style.fontSize = '200%'))"
# What stands out of the window, or out of its own button or tab.
SPILLING = """() => [...document.querySelectorAll('main *, nav a')].filter(each => {
    const { right, width } = each.getBoundingClientRect()
    const isCut = each.matches('.button, nav a') && each.scrollWidth > each.clientWidth + 1
    return width > 1 && !each.closest('svg') && (right > innerWidth + 1 || isCut)
}).map(each => each.outerHTML.slice(0, 120))"""
PAGES = ("/", "/report", "/records", "/messages", "/decide", "/me", "/near", "/apply", "/volunteers")
PAGES += ("/notifications", "/data", "/topics/new")


def listen_to_the_question(page: Page, word: str) -> None:
    expect(page.locator("nav a[href='/messages']")).to_contain_text("未读", timeout=WAIT_MS)
    page.get_by_role("list", name="待您处理").get_by_text(word).click()
    page.get_by_role("button", name="听一听问题").click()
    assert page.evaluate("window.spoken") == QUESTION
    page.get_by_role("button", name="读给我听").click()
    assert all(each in page.evaluate("window.spoken") for each in (word, QUESTION))

    offices = page.locator("section.card", has_text="找人帮忙")
    offices.get_by_text("网格员 ·").wait_for()
    page.get_by_role("button", name="打电话", exact=True).click()
    expect(offices.get_by_role("link").first).to_be_focused()
    expect(offices.get_by_role("link").first).to_be_in_viewport()


def speak_of_a_danger(page: Page) -> None:
    """Check that neither a recording nor the emergency numbers lie under the form's button."""
    resize(page, {"width": 360, "height": 480})
    page.get_by_role("button", name="按住说话").press("Enter")
    page.wait_for_function("() => document.querySelector('[role=timer]')?.textContent.match(/\\d+/)[0] <= 58")
    page.evaluate("scrollTo(0, 0)")
    page.keyboard.press("Enter")
    page.wait_for_function(IS_ON_TOP, arg=page.get_by_label("第1段录音", exact=True).element_handle())

    resize(page, SIZE)
    expect(page.locator(".first-advice")).to_contain_text("别坐电梯")
    tick = page.get_by_label("有人有生命危险")
    tick.evaluate("element => element.scrollIntoView({ block: 'end' })")
    tick.check()
    page.wait_for_function(IS_ON_TOP, arg=page.locator("a[href='tel:119']").element_handle())
    expect(page.locator(".emergency > :first-child")).to_contain_text("别坐电梯")


def find_spilling(phone: Handset, paths: tuple[str, ...]) -> dict[str, list[str]]:
    found = {}
    for path in paths:
        page = phone.open(path)
        page.get_by_role("heading", level=1).wait_for()
        has_loaded(page)
        found[path] = page.evaluate(SPILLING)[:3]
    return {path: each for path, each in found.items() if each}


def test_a_resident_listens_speaks_and_reads_in_letters_twice_as_large(
    district: District, browser: Browser
) -> None:
    trail, word = Trail(district), a_word()
    case_id = trail.report(category=None, text=f"有个东西坏了 {word}")
    trail.take("dispatcher", case_id, "question", {"question": QUESTION})
    eventually(lambda: trail.person(RESIDENT).messages_about(case_id), bool)
    with handset(browser, district.base, script=LISTENING, service_workers="block") as phone:
        page = phone.sign_in(RESIDENT)
        listen_to_the_question(page, word)
        speak_of_a_danger(phone.open("/report"))
        phone.context.add_init_script(DOUBLED)
        for language in ("zh-CN", "en"):
            show_as(page, language, elder=False)
            assert find_spilling(phone, (*PAGES, f"/cases/{case_id}")) == {}
    trail.take(RESIDENT, case_id, "withdrawal")
