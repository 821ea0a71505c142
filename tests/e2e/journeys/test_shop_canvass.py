"""Shops are checked for the fire office, mostly without a network, and the clerk hands in the tables."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, exported_rows
from tests.e2e.district import a_word, eventually
from tests.e2e.phone import WAIT_MS, add_photos, handset, has_no_barriers
from tests.e2e.planting import posted

pytestmark = pytest.mark.extended

WORKER, CLERK, BUILDING = "worker-c02-g02", "clerk-c02", "c02-g02-s17"


def open_next(page: Page) -> None:
    page.get_by_role("region", name="待排查").get_by_role("button").first.click()


def finish(page: Page, result: str) -> None:
    page.get_by_role("dialog").get_by_role("button", name=result).click()
    expect(page.get_by_role("dialog")).to_have_count(0)


def visit(page: Page, *results: str) -> None:
    for each in results:
        open_next(page)
        finish(page, each)


def note_the_exceptions(page: Page, photo: Path, word: str) -> None:
    open_next(page)
    has_no_barriers(page)
    page.get_by_role("group", name=word).get_by_text("不符合").click()
    page.get_by_label("备注").fill("后门堆满纸箱")
    add_photos(page, photo)
    finish(page, "记下问题并上报")
    page.get_by_role("button", name="有问题").click()
    page.get_by_role("button", name="更正").click()
    page.get_by_label("更正原因").fill("是侧门，不是后门")
    finish(page, "保存")
    page.get_by_role("button", name="添加名单上没有的店").click()
    page.get_by_role("dialog").get_by_label("名称").fill(f"奶茶店{word}")
    page.get_by_role("dialog").get_by_label("楼栋").select_option(BUILDING)
    page.get_by_role("button", name="添加并排查").click()
    finish(page, "全部正常")


def test_shops_are_checked_offline_and_add_up(
    district: District, browser: Browser, sit_down: SitDown
) -> None:
    worker, clerk, word = district.person(WORKER), district.person(CLERK), a_word()
    for door in range(4):
        posted(clerk, "/homes/premises", {"building": BUILDING, "name": f"{word}{door}", "use": "shop"})
    terms = {"title": f"消防排查{word}", "subject": "premises", "places": [BUILDING]}
    terms |= {"questions": ["灭火器完好", f"通道畅通{word}"], "due_on": clerk.get("/round").json()["today"]}
    path = f"/canvasses/{posted(clerk, '/canvasses', terms)['canvass_id']}"
    listed = len(clerk.get(path).json()["targets"])

    with handset(browser, district.base) as phone:
        page = phone.sign_in(WORKER, "/today")
        phone.signed_in(page)
        page.get_by_role("link", name=f"消防排查{word}").click()
        visit(page, *["全部正常"] * (listed - 3))
        with phone.offline():
            page.reload()
            note_the_exceptions(page, district.photo, word)
            visit(page, "没人在", "已关停")
            page.reload()
            expect(page.get_by_text(f"已完成 {listed}/{listed + 1}")).to_be_visible(timeout=WAIT_MS)
            has_no_barriers(page)
        eventually(lambda: clerk.get(path).json()["remaining"], lambda remaining: remaining == 1)
    (case,) = worker.post("/cases/search", {"q": word}).json()["items"]
    assert len(worker.get(f"/cases/{case['case_id']}/evidence").json()["items"]) == 1

    desk, passed = sit_down(CLERK, "/people"), listed - 2
    desk.get_by_role("link", name="排查").click()
    desk.get_by_role("button", name=f"消防排查{word}").click()
    with desk.expect_download() as totals:
        desk.get_by_role("button", name="导出汇总表").click()
    assert list(exported_rows(totals.value)[0].values()) == ["合计", listed + 1, passed, 1, 1, 0, 1, 0, 0, 1]
    with desk.expect_download() as shops:
        desk.get_by_role("button", name="导出场所明细").click()
    assert [each[f"通道畅通{word}"] for each in exported_rows(shops.value)].count("符合") == passed
    check(desk)
    for name in ("加入台账", "从台账中去掉"):
        desk.get_by_role("button", name=name).click()
        expect(desk.get_by_role("button", name=name)).to_have_count(0, timeout=WAIT_MS)
    posted(clerk, f"{path}/ending", {})
