"""A call goes from desk to desk, and each job takes few actions, all in sight."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.e2e.committee import printed
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, pick
from tests.e2e.district import CLERK, WORKER, a_word
from tests.e2e.phone import WAIT_MS
from tests.e2e.walking import Trail

pytestmark = pytest.mark.extended

GRID = "桥头第一网格"


def click_in_sight(target: Locator) -> None:
    expect(target).to_be_in_viewport(timeout=WAIT_MS)
    target.click()


def count_sheets(desk: Page) -> int:
    """Return how many sheets of paper a page fills when it is printed."""
    return len(re.findall(rb"/Type\s*/Page\b", desk.pdf(prefer_css_page_size=True)))


def test_a_caller_is_rung_back_once_the_work_is_done_and_checked(
    district: District, sit_down: SitDown, tmp_path: Path
) -> None:
    trail, text = Trail(district), f"{a_word()}门口的路灯不亮，夜里看不清路。"
    hotline = sit_down("hotline", "/")
    hotline.get_by_label("对方的电话").fill("120-8765 0003")
    hotline.get_by_label("怎么称呼").fill("王女士")
    hotline.get_by_label("反映什么问题").fill(text)
    pick(hotline.locator("#place"), GRID)
    pick(hotline.locator("#category"), "0202")
    with hotline.expect_response(lambda response: response.url.endswith("/api/v1/cases")) as response:
        hotline.get_by_role("button", name="登记并上报").click()
    case_id, number = (response.value.json()[each] for each in ("case_id", "number"))
    receipt = printed(hotline, "打印回执", tmp_path / "receipt.pdf")
    assert [each for each in (number, text, GRID) if each not in receipt] == []
    check(hotline)
    hotline.close()

    officer = sit_down("officer-cgj", f"/desk/orders#{trail.offered(case_id, 'case.classified')}")
    expect(officer.get_by_role("button", name="签收", exact=True)).to_be_in_viewport(timeout=WAIT_MS)
    officer.keyboard.press("s")
    click_in_sight(officer.get_by_role("button", name="办结"))
    form = officer.locator("form.asked")
    form.locator("input[type=file]").set_input_files(district.photo)
    click_in_sight(form.get_by_label("处置结果"))
    officer.keyboard.insert_text("灯泡已更换，现场试灯正常。")
    click_in_sight(form.get_by_text("电话", exact=True))
    check(officer)
    assert count_sheets(officer) == 1
    click_in_sight(form.locator("button.main"))
    officer.get_by_text("上一件已办结").wait_for()
    officer.close()

    trail.case_when(case_id, "answered")
    worker = sit_down(WORKER, f"/desk#check/{case_id}")
    worker.get_by_role("button", name="核查通过").wait_for()
    worker.keyboard.press("y")
    worker.locator("form input[type=file]").set_input_files(district.photo)
    worker.get_by_label("位置对不上的原因").fill("昨晚路过时看到路灯已经亮了。")
    worker.locator("form button.main").click()
    trail.case_when(case_id, "checked")
    worker.close()

    clerk = sit_down(CLERK, f"/desk#visit/{case_id}")
    clerk.get_by_role("button", name="查看电话").wait_for()
    clerk.keyboard.press("t")
    expect(clerk.get_by_role("link", name="12087650003")).to_be_in_viewport(timeout=WAIT_MS)
    expect(clerk.get_by_role("button", name="没有解决")).to_be_in_viewport(ratio=1)
    check(clerk)
    clerk.keyboard.press("4")
    assert trail.case_when(case_id, "closed")["score"] == 4
