"""A clerk and a grid worker make lists of residents; the district sees their numbers."""

import re

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, exported_rows, sidebar

pytestmark = pytest.mark.extended

HEADINGS = ["序号", "老人姓名", "身份证号码", "银行卡号", "家住哪里", "是否独居"]


def test_elders_who_live_alone_become_a_file_and_a_bureaus_form(
    district: District, sit_down: SitDown
) -> None:
    desk = sit_down("clerk-c02", "/desk")
    clicks = [
        sidebar(desk).get_by_role("link", name="居民"),
        desk.get_by_role("link", name="人数和名单"),
        desk.get_by_role("button", name=re.compile(r"80岁及以上$")),
        desk.get_by_role("group", name="关怀需求").get_by_text("独居"),
        desk.get_by_text("填报部门表格"),
        desk.get_by_role("button", name="导出 Excel"),
    ]
    assert len(clicks) <= 6
    with desk.expect_download(timeout=60_000) as download:
        for each in clicks:
            each.click()
    elders = exported_rows(download.value)
    counts = district.person("dispatcher").post("/residents/counts", {"filter": {"place": "c02"}}).json()
    assert len(elders) == counts["total"]["from_80_alone"] > 0
    assert all(each["年龄"] >= 80 for each in elders)
    assert re.fullmatch(r"120\d{8}", elders[0]["电话"])
    assert desk.url.endswith("/people#lists")
    check(desk)

    desk.get_by_role("button", name="选择列或粘贴表头").click()
    desk.get_by_label("粘贴部门表格的表头").fill("\t".join(HEADINGS))
    desk.get_by_role("combobox", name="家住哪里").select_option(label="住址")
    desk.get_by_role("button", name="完成").click()
    desk.get_by_role("button", name="存为常用名单").click()
    desk.get_by_role("textbox", name="名称").fill("民政高龄表")
    desk.get_by_role("button", name="保存", exact=True).click()
    desk.get_by_role("button", name="民政高龄表", exact=True).wait_for()

    desk = sit_down("clerk-c02", "/people#lists")
    desk.get_by_role("region", name="居民人数").wait_for()
    desk.get_by_role("button", name="民政高龄表", exact=True).click()
    desk.get_by_text("核对登记信息").click()
    desk.get_by_role("button", name="显示名单").click()
    table = desk.get_by_role("region", name="居民名单")
    table.wait_for()
    with desk.expect_download() as download:
        desk.get_by_role("button", name="导出 Excel").click()
    first, *_ = exported_rows(download.value)
    assert list(first) == HEADINGS
    assert re.fullmatch(r"\d{17}[\dX]", first.pop("身份证号码"))
    assert list(first.values()) == [1, elders[0]["姓名"], None, elders[0]["住址"], "是"]
    table.get_by_role("link").first.click()
    expect(desk.get_by_text("名单：核对登记信息")).to_have_count(1)
    desk.go_back()
    table.wait_for()
    sidebar(desk).get_by_role("link", name="居民").click()
    desk.get_by_role("link", name="四矿小区1号楼").click()
    expect(desk.get_by_role("row").first).to_contain_text(re.compile(r"5层\s*1单元\s*501"))


def test_a_worker_lists_her_grid_on_a_phone(district: District, sit_down: SitDown) -> None:
    counts = district.person("clerk-c02").post("/residents/counts", {"filter": {}}).json()
    phone = sit_down("worker-c02-g02", "/desk")
    phone.set_viewport_size({"width": 360, "height": 740})
    phone.goto(f"{district.base}/today")
    phone.get_by_role("link", name="人数和名单").click()
    phone.get_by_role("button", name="80岁及以上独居").click()
    phone.get_by_text("走访关怀").click()
    phone.get_by_role("button", name="显示名单").click()
    own = next(each["numbers"] for each in counts["grids"] if each["grid"] == "c02-g02")
    expect(phone.get_by_role("region", name="居民名单").locator("tbody tr")).to_have_count(
        own["from_80_alone"]
    )
    phone.get_by_text("筛选条件").click()
    check(phone)


def test_the_district_sees_only_numbers(sit_down: SitDown) -> None:
    centre = sit_down("dispatcher", "/people#lists")
    centre.get_by_role("combobox", name="社区").select_option("c02")
    centre.get_by_role("cell", name="段南沟第一网格").wait_for()
    centre.get_by_role("button", name="全区各社区").click()
    centre.get_by_role("cell", name="段南沟社区", exact=True).wait_for()
    expect(centre.get_by_role("button", name="显示名单")).to_have_count(0)
    check(centre)
