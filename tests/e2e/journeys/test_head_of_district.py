"""The district's head watches the cockpit 驾驶舱, prints the meeting's sheets, and audits a case."""

import hashlib
import re
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.committee import printed
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import LARGE, check, exported_rows, weekly_report_of
from tests.e2e.district import WORKER, eventually
from tests.e2e.phone import WAIT_MS, resize
from tests.e2e.walking import RESIDENT, Trail

pytestmark = pytest.mark.extended

TEXT = "<b>三号楼</b>门口的路灯不亮了，晚上很黑。"
SMALL_DESK, WALL = {"width": 1024, "height": 768}, {"width": 1920, "height": 1080}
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
    page.locator("[data-step]").first.wait_for()
    page.locator("[data-figure='closed'] .value").wait_for()
    check(page)
    assert page.locator("button, a, input, select").count() == 0
    assert page.evaluate("document.documentElement.scrollHeight <= innerHeight")
    assert page.evaluate(SMALLEST_TEXT_PX) >= 28


def print_the_sheets(page: Page, lead: str, folder: Path) -> None:
    page.get_by_text(re.compile(r"全区有效诉求\d+件")).wait_for()
    page.get_by_label("比较哪项指标").select_option("overall_satisfaction")
    page.locator(".tables a[href*='figure=overall_satisfaction']").first.wait_for()
    with page.expect_download() as download:
        page.get_by_role("button", name="导出 Excel").click()
    assert re.fullmatch(r"\d+/\d+", exported_rows(download.value)[0]["满意率（件数）"])
    page.get_by_label("部门", exact=True).select_option(lead)
    sheet = printed(page, "打印部门", folder / "sheet.pdf")
    assert re.search(r"满意率\s+[\d.]+%（\d+/\d+）", sheet)
    assert all(each in sheet for each in ("按期办结率", "重办率", "退回率", "不对个人排名"))
    meeting = printed(page, re.compile("^打印$"), folder / "meeting.pdf")  # type: ignore[arg-type]
    assert "主要变化" in meeting
    assert "不对个人排名" not in meeting


def test_the_head_sees_a_case_close_prints_the_figures_and_reads_its_dossier_offline(
    district: District, sit_down: SitDown, browser: Browser, tmp_path: Path
) -> None:
    page, trail = sit_down("inspector", "/"), Trail(district)
    case = watch_a_case_close(page, trail)
    page.goto(district.base + weekly_report_of(trail.day(0)))
    print_the_sheets(page, case["lead"], tmp_path)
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
