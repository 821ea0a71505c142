"""Newcomers without a camera or a position take a demo's tour by pressing what it points at."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.e2e.conftest import District
from tests.e2e.district import eventually
from tests.e2e.phone import AS_DEMO, COUNT_ACTIONS, WAIT_MS, handset, has_no_barriers

pytestmark = pytest.mark.extended

PHONE, DESK = {"width": 390, "height": 844}, {"width": 1440, "height": 900}
MAX_ACTIONS = 15
PRESSES = ("上报", "分类", "处置", "处置", "核查", "核查", "结案", "结案", "结案", "归档")
IS_UNCOVERED = """control => {
  const { left, top, bottom, width } = control.getBoundingClientRect()
  return [top + 2, bottom - 2].every(y => control.contains(document.elementFromPoint(left + width / 2, y)))
}"""


def guide(page: Page) -> Locator:
    return page.get_by_role("region", name="导览")


def follow(page: Page, step: str) -> None:
    """Press what the tour points at, which must be in sight without scrolling."""
    guide(page).locator("[aria-current=step]", has_text=step).wait_for()
    target = page.locator("[data-tour-target]")
    expect(target).to_be_enabled(timeout=WAIT_MS)
    # The page may draw the control anew while it loads, so each look finds it again.
    eventually(lambda: (step, target.inner_text(), target.evaluate(IS_UNCOVERED)), lambda seen: seen[-1])
    instruction = guide(page).get_by_text("请点").inner_text()
    target.click()
    expect(guide(page).get_by_text(instruction)).to_have_count(0, timeout=WAIT_MS)


def see_the_result(page: Page) -> str:
    """Check that the cockpit's figure has risen, and return the path of the visitor's case."""
    page.wait_for_url("**/cockpit")
    rise, figure = guide(page).get_by_text("结案："), page.locator("[data-tour-target] .value")
    before, after, _ = eventually(
        lambda: [int(each) for each in re.findall(r"\d+", f"{rise.inner_text()} {figure.inner_text()}")],
        lambda numbers: len(numbers) == 3 and numbers[1] == numbers[2],
    )
    assert after > before
    assert int(page.evaluate("sessionStorage.actions")) <= MAX_ACTIONS
    has_no_barriers(page)
    guide(page).get_by_role("link", name="看这件事").click()
    return urlsplit(page.url).path


def test_two_visitors_take_their_own_cases_to_the_cockpit_within_fifteen_actions(
    district: District, browser: Browser
) -> None:
    options = {"script": AS_DEMO + COUNT_ACTIONS, "permissions": [], "service_workers": "block"}
    with (
        handset(browser, district.base, viewport=PHONE, **options) as phone,
        handset(browser, district.base, viewport=DESK, **options) as desk,
    ):
        pages = [phone.open(), desk.open()]
        for page in pages:
            begin = page.get_by_role("button", name="开始导览")
            expect(begin).to_be_in_viewport(timeout=WAIT_MS)
            has_no_barriers(page)
            begin.click()
        for step in PRESSES:
            for page in pages:
                follow(page, step)
        cases = [district.person("resident").get(path).json() for path in set(map(see_the_result, pages))]
    assert [(each["state"], each["mine"]) for each in cases] == [("archived", True)] * 2
