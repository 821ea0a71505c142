"""A clerk makes lists of residents."""

import re

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, exported_rows, sidebar
from tests.e2e.district import a_word
from tests.e2e.phone import SIZE, WAIT_MS, resize

pytestmark = pytest.mark.extended

HEADINGS = ["序号", "老人姓名", "身份证号码", "银行卡号", "家住哪里", "是否独居"]


def test_elders_who_live_alone_become_a_file_and_a_bureaus_form(
    district: District, sit_down: SitDown
) -> None:
    desk, name = sit_down("clerk-c02", "/desk"), f"高龄表{a_word()}"
    sidebar(desk).get_by_role("link", name="居民").click()
    desk.get_by_role("link", name="人数和名单").click()
    desk.get_by_role("button", name=re.compile(r"80岁及以上$")).click()
    desk.get_by_role("group", name="关怀需求").get_by_text("独居").click()
    desk.get_by_text("填报部门表格").click()
    with desk.expect_download() as download:
        desk.get_by_role("button", name="导出 Excel").click()
    elders = exported_rows(download.value)
    counts = district.person("dispatcher").post("/residents/counts", {"filter": {"place": "c02"}}).json()
    assert len(elders) == counts["total"]["from_80_alone"] > 0
    assert all(each["年龄"] >= 80 for each in elders)
    assert re.fullmatch(r"120\d{8}", elders[0]["电话"])
    assert desk.url.endswith("/people#lists")

    desk.get_by_role("button", name="选择列或粘贴表头").click()
    desk.get_by_label("粘贴部门表格的表头").fill("\t".join(HEADINGS))
    desk.get_by_role("combobox", name="家住哪里").select_option(label="住址")
    desk.get_by_role("button", name="完成").click()
    desk.get_by_role("button", name="存为常用名单").click()
    desk.get_by_role("textbox", name="名称").fill(name)
    desk.get_by_role("button", name="保存", exact=True).click()
    desk.get_by_role("button", name=name, exact=True).wait_for()
    desk.close()

    desk = sit_down("clerk-c02", "/people#lists")
    desk.get_by_role("button", name=name, exact=True).click()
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
    expect(desk.get_by_text("名单：核对登记信息").first).to_be_visible(timeout=WAIT_MS)
    desk.go_back()
    table.wait_for()
    resize(desk, SIZE)
    check(desk)
