"""The district's head watches the cockpit 驾驶舱, downloads the bulletin 通报, and audits a case."""

import hashlib
import re
from datetime import timedelta
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import LARGE, check
from tests.e2e.district import WORKER, eventually
from tests.e2e.phone import AS_DEMO, COUNT_ACTIONS, WAIT_MS, handset, resize
from tests.e2e.walking import RESIDENT, Trail

pytestmark = pytest.mark.extended

TEXT = "<b>三号楼</b>门口的路灯不亮了，晚上很黑。"
SMALL_DESK, WALL = {"width": 1024, "height": 768}, {"width": 1920, "height": 1080}
# What the browser leaves of a common laptop's screen.
LAPTOP = {"width": 1366, "height": 657}
# A page that hears nothing asks by itself only after a minute and a half.
HEARS_WITHIN_S = 60
OVERLAPPING_LABELS = """() => {
  const labels = [...document.querySelectorAll('.district .mark')]
    .filter(each => getComputedStyle(each).visibility === 'visible')
    .map(each => Object.assign(each.getBoundingClientRect(), { label: each }))
  return labels.filter(a => labels.some(b => a !== b
    && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  )).map(each => each.label.textContent)
}"""
SMALLEST_TEXT_PX = """() => Math.min(...[...document.querySelectorAll('main *')]
  .filter(each => [...each.childNodes].some(node => node.nodeType === 3 && node.data.trim())
    && !each.closest('.unseen'))
  .map(each => parseFloat(getComputedStyle(each).fontSize)))"""
CUT_OFF = """() => [...document.querySelectorAll('main section *, main header *')]
  .filter(each => each.checkVisibility({ visibilityProperty: true }) && !each.closest('.unseen, svg'))
  .filter(each => {
    const [box, card] = [each, each.closest('section, header')].map(one => one.getBoundingClientRect())
    const clips = getComputedStyle(each).overflow !== 'visible'
    return box.top < card.top - 1 || box.left < card.left - 1
      || box.bottom > Math.min(card.bottom, innerHeight) + 1
      || box.right > Math.min(card.right, innerWidth) + 1
      || clips && (each.scrollWidth > each.clientWidth || each.scrollHeight > each.clientHeight)
  }).map(each => each.outerHTML.slice(0, 200))"""


def watch_a_case_close(page: Page, trail: Trail) -> dict[str, Any]:
    """Take a case to the archive while the cockpit is open, and follow its figure to the table."""
    closed = page.locator("[data-figure='closed']")

    def count() -> int:
        return int(closed.locator(".value").inner_text().replace(",", ""))

    expect(closed.locator(".value")).to_contain_text(re.compile(r"\d"), timeout=WAIT_MS)
    page.locator("[data-step]").first.wait_for()
    before, steps = count(), page.locator(".here").all_inner_texts()
    case_id = trail.report(text=TEXT)
    eventually(page.locator(".here").all_inner_texts, lambda now: now != steps, HEARS_WITHIN_S)
    # The map names only places with open cases.
    page.locator(".district .name:visible").first.wait_for()
    for size in (SMALL_DESK, LARGE):
        resize(page, size)
        eventually(lambda: page.evaluate(OVERLAPPING_LABELS), lambda texts: not texts)
    assert page.locator("main").evaluate("main => main.scrollHeight <= main.clientHeight")
    trail.checked(case_id)
    trail.take(RESIDENT, case_id, "visits/satisfied", {"resolved": True, "score": 4, "channel": "app"})
    trail.take("archivist", case_id, "archive")
    # The page pauses between two readings of its results, and the longer the slower the server is.
    eventually(count, lambda now: now > before)

    closed.click()
    expect(page.locator("main")).to_contain_text("这段时间结案的案件", timeout=WAIT_MS)
    page.locator(".results a").first.wait_for()
    return trail.case_when(case_id, "archived")


def look_at_the_wall(page: Page) -> None:
    resize(page, WALL)
    expect(page.locator("[data-figure='reported'] .value")).to_contain_text(
        re.compile(r"\d"), timeout=WAIT_MS
    )
    page.locator(".first-rows td").first.wait_for()
    expect(page.locator("h1")).to_have_text(re.compile(".+群众诉求办理情况"))
    check(page)
    assert page.locator("button, a, input, select").count() == 0
    assert page.evaluate(SMALLEST_TEXT_PX) >= 28
    for size in (WALL, LAPTOP):
        resize(page, size)
        eventually(lambda: page.evaluate(CUT_OFF), lambda parts: not parts)
        assert page.evaluate("document.documentElement.scrollHeight <= innerHeight")


def open_a_units_cases(page: Page, case: dict[str, Any]) -> None:
    led = page.locator(f".units a[href*='figure=reported'][href$='group={case['lead']}']")
    led.wait_for()
    check(page)
    led.click()
    page.locator(f".results a[href*='{case['case_id']}']").first.wait_for()


def test_the_demos_head_downloads_last_months_bulletin_within_three_actions(
    district: District, browser: Browser
) -> None:
    options = {"script": AS_DEMO + COUNT_ACTIONS, "service_workers": "block"}
    with handset(browser, district.base, viewport=LARGE, **options) as desk:
        page = desk.open("/")
        page.get_by_role("button", name="区领导").click()
        page.get_by_role("link", name="通报和考核").click()
        with page.expect_download() as download:
            page.get_by_role("button", name="下载通报").click()
        assert 0 < int(page.evaluate("sessionStorage.actions")) <= 3

        last = Trail(district).day(0).replace(day=1) - timedelta(days=1)
        month = f"{last.year}年{last.month}月"
        assert download.value.suggested_filename.endswith(f"（{month}）.docx")
        with ZipFile(download.value.path()) as file:
            assert month in re.sub(r"<[^>]+>", "", file.read("word/document.xml").decode())


def test_the_head_sees_a_case_close_in_the_figures_and_reads_its_dossier_offline(
    district: District, sit_down: SitDown, browser: Browser, tmp_path: Path
) -> None:
    page, trail = sit_down("inspector", "/"), Trail(district)
    case = watch_a_case_close(page, trail)
    page.goto(f"{district.base}/cockpit/review#unit=day&since={trail.day(0)}&until={trail.day(1)}")
    open_a_units_cases(page, case)
    page.goto(f"{district.base}/cockpit/wall")
    look_at_the_wall(page)

    page = sit_down("archivist", f"/cases/{case['case_id']}")
    with page.expect_download() as download:
        page.get_by_role("button", name="下载案卷").click()
    download.value.save_as(file := tmp_path / "dossier.html")
    with browser.new_context(offline=True) as elsewhere:
        dossier = elsewhere.new_page()
        dossier.goto(file.as_uri())
        text = dossier.locator("body").inner_text()
        worker = district.person(WORKER).get("/me").json()["account"]["display_name"]
        assert all(each in text for each in (TEXT, case["number"], worker, "4分", "派单时间"))
        assert not re.search(r"(?<![年\d])\d+月\d+日", text), "a date has no year"
        assert dossier.locator("figure figcaption").count() >= 2
        assert dossier.evaluate("[...document.images].every(each => each.naturalWidth)")
        sealed = dossier.locator("code").last.inner_text()
        assert hashlib.sha256(b"\0" + sealed.encode()).hexdigest() == case["seal"]
