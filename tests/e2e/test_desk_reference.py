"""An operator changes the district's reference data in the web client, one by one and by a file."""

from collections.abc import Iterator
from datetime import date, timedelta
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk, open_tab
from tests.e2e.district import eventually
from tests.e2e.test_reference_changes import today
from tests.support.outlines import box, layer, projected, zipped

pytestmark = pytest.mark.extended

LAST_YEAR_SHOWN = 2
# Gauss-Krüger metres around 114°, without the number of the zone.
UNZONED_114 = 4547


@pytest.fixture(scope="module")
def desk(district: District, browser: Browser) -> Iterator[Page]:
    """Give the page of reference data, opened by an operator."""
    with open_desk(browser, district.base, "operator", "/reference") as page:
        yield page


def category(district: District, code: str) -> dict[str, object]:
    items = district.person("operator").get("/reference/categories").json()["items"]
    return next((each for each in items if each["code"] == code), {})


def choose_kind(desk: Page, name: str) -> None:
    desk.get_by_role("group", name="种类").get_by_role("button", name=name).click()


def add_category(desk: Page, name: str) -> None:
    desk.get_by_role("button", name="新增").click()
    expect(desk.get_by_label("中文名称")).to_have_value("")
    desk.get_by_label("中文名称").fill(name)


def test_an_older_district_is_offered_mediation_in_the_community(district: District, desk: Page) -> None:
    older = {"code": "0603", "on": str(today(district)), "department": "SFJ", "limit": "20d"}
    assert district.person("operator").post("/reference/categories", older).ok
    desk.reload()
    desk.get_by_role("button", name="推荐类别").click()
    offer = desk.get_by_role("form", name="民商债务纠纷")
    expect(offer).to_contain_text("现由司法局主办")
    check(desk)
    offer.get_by_role("button", name="采用").click()
    expect(offer).to_have_count(0)
    adopted = category(district, "0603")
    assert (adopted["department"], adopted["limit"]) == ("COM", "20d")


def test_a_category_is_added_and_planned_to_change(district: District, desk: Page) -> None:
    add_category(desk, "低空经济")
    desk.get_by_role("button", name="保存").click()
    desk.get_by_role("heading", name="低空经济").wait_for()
    add_category(desk, "无人机起降点")
    desk.get_by_label("所属大类").select_option(label="低空经济")
    desk.get_by_label("一般事项").check()
    desk.get_by_label("责任部门").select_option("CGJ")
    desk.get_by_label("类型").select_option("C")
    desk.get_by_label("紧急程度").select_option("N")
    desk.get_by_label("时限").fill("3个工作日")
    check(desk)
    desk.get_by_role("button", name="保存").click()
    desk.get_by_role("heading", name="无人机起降点").wait_for()
    code = desk.url.rpartition("/")[2][-4:]
    assert category(district, code)["limit"] == "3wd"

    tomorrow = today(district) + timedelta(days=1)
    desk.get_by_label("时限").fill("5wd")
    desk.get_by_label("生效日期").fill(tomorrow.isoformat())
    desk.get_by_role("button", name="保存").click()
    desk.get_by_text("待生效").wait_for()
    check(desk)
    assert category(district, code)["limit"] == "3wd"


def test_a_file_is_checked_before_it_counts(district: District, desk: Page) -> None:
    name = f"夜间经济{uuid4().hex[:4]}"
    content = f"编码,中文名称,英文名称,结束日期\n78,{name},night,{today(district)}\n"
    desk.get_by_role("button", name="导入文件").click()
    file = {"name": "类别.csv", "mimeType": "text/csv", "buffer": content.encode("gb18030")}
    desk.get_by_label("文件", exact=True).set_input_files([file])
    desk.get_by_role("button", name="检查文件").click()
    desk.get_by_text("1项会改变").wait_for()
    check(desk)
    assert category(district, "78") == {}
    desk.get_by_role("button", name="全部导入").click()
    desk.get_by_text("已导入1项").wait_for()
    assert category(district, "78")["name_zh"] == name


def test_outlines_are_seen_on_a_map_before_they_are_saved(district: District, desk: Page) -> None:
    places = district.person("operator").get("/reference/places?parent=c38").json()["items"]
    grid = next(each["name_zh"] for each in places if each["code"] == "c38-g06")
    features = [
        ({"SQMC": "c38", "WGMC": name}, [projected(box((113.54, 37.82), n), UNZONED_114)])
        for n, name in enumerate((grid, "第九十网格", "WG-A"))
    ]
    file = {
        "name": "边界.zip",
        "mimeType": "application/zip",
        "buffer": zipped(layer("网格", features, epsg=None)),
    }
    choose_kind(desk, "其他")
    desk.get_by_role("button", name="导入边界").click()
    desk.get_by_label("边界文件").set_input_files([file])
    expect(desk.get_by_role("group", name="边界预览").get_by_text(grid)).to_be_visible(timeout=60_000)
    expect(desk.get_by_label("本区在哪里").locator(":checked")).to_have_text(
        "太原以东约90公里（中央经线114°）"
    )
    expect(desk.get_by_role("listitem").filter(has_text="第九十网格")).to_contain_text("不是已登记的")
    expect(desk.get_by_role("button", name="保存边界")).to_be_disabled()
    desk.get_by_role("listitem").filter(has_text="WG-A").get_by_role("button", name="指定网格").click()
    desk.get_by_label("WG-A对应的网格或社区").select_option("c38-g05")
    desk.get_by_text("对应上2个网格").wait_for()
    expect(desk.get_by_role("group", name="边界预览").locator("path.unmatched")).to_have_count(1)
    check(desk)
    desk.get_by_label("不导入没有对应上的图形").check()
    desk.get_by_role("button", name="保存边界").click()
    desk.get_by_text("已保存2个边界").wait_for()


def test_a_community_comes_from_a_list_by_name_and_is_renamed_and_removed(
    district: District, desk: Page
) -> None:
    name = f"东凤{uuid4().hex[:4]}社区"
    choose_kind(desk, "社区和网格")
    desk.get_by_role("button", name="导入文件").click()
    for rows, says in (
        (",,1", "第2行：没有填写社区"),
        (f"城关,{name},1\n,,二网格", "将新增 1 个社区、2 个网格"),
    ):
        file = {"name": "网格.csv", "mimeType": "text/csv", "buffer": f"街道,社区,网格\n{rows}".encode("gbk")}
        desk.get_by_label("文件", exact=True).set_input_files([file])
        desk.get_by_role("button", name="检查文件").click()
        desk.get_by_text(says).wait_for()
    desk.get_by_text("第一网格、第二网格").wait_for()
    check(desk)
    desk.get_by_role("button", name="全部导入").click()
    desk.get_by_text("已导入 1 个社区、2 个网格").wait_for()
    operator = district.person("operator")
    eventually(
        lambda: [each["group"] for each in operator.get("/figures?scope=street").json()["groups"]],
        lambda streets: "城关街道" in streets,
    )
    for path in ("/cases", "/orders"):
        assert district.person("dispatcher").get(f"{path}?street=城关街道").json()["items"] == []

    desk.get_by_role("searchbox").fill(name[2:])
    listed = desk.locator(".list li button")
    expect(listed).to_have_count(3)
    listed.first.click()
    expect(desk.get_by_label("所属街道")).to_have_value("城关街道")
    desk.get_by_label("中文名称").fill(name.replace("凤", "风"))
    desk.get_by_role("button", name="保存").click()
    expect(listed.filter(has_text="东风")).to_have_count(3)
    desk.get_by_role("button", name="删除", exact=True).click()
    check(desk)
    desk.get_by_role("button", name="确认删除").click()
    expect(listed).to_have_count(0)


def test_a_building_is_renamed_and_only_an_empty_one_is_removed(district: District, desk: Page) -> None:
    name = f"锦秀{uuid4().hex[:4]}号楼"
    new = {"code": f"c02-g02-b{uuid4().hex[:4]}", "tier": "building", "parent": "c02-g02", "name_zh": name}
    assert district.person("operator").post("/reference/places", new | {"on": str(today(district))}).ok
    open_tab(desk, "设置", "楼栋")
    page = desk.get_by_role("main")
    lived_in = district.person("resident").get("/me/home").json()["items"][0]["name_zh"]
    page.get_by_role("searchbox").fill(lived_in)
    page.get_by_role("button", name=lived_in, exact=True).click()
    desk.once("dialog", lambda dialog: dialog.accept())
    page.get_by_role("button", name="删除").click()
    page.get_by_text("还登记着居民").wait_for()
    check(desk)
    page.get_by_role("searchbox").fill(name)
    page.get_by_role("button", name=name).click()
    page.get_by_label("中文名称").fill(name.replace("秀", "绣"))
    page.get_by_role("button", name="保存").click()
    page.get_by_role("button", name=name.replace("秀", "绣")).click()
    desk.once("dialog", lambda dialog: dialog.accept())
    page.get_by_role("button", name="删除").click()
    page.get_by_text("已删除").wait_for()
    page.get_by_role("searchbox").fill(name[2:])
    expect(page.get_by_role("listitem")).to_have_count(0)


def test_a_grid_names_its_workers_and_its_open_cases(desk: Page) -> None:
    open_tab(desk, "设置", "基础数据")
    choose_kind(desk, "社区和网格")
    desk.get_by_role("searchbox").fill("c01-g01")
    desk.locator(".list li button").first.click()
    desk.get_by_role("heading", name="涉及").wait_for()
    check(desk)
    desk.locator(".detail a").first.click()
    desk.get_by_role("heading", name="工作人员账号").wait_for()
    desk.get_by_role("heading", name="任职").wait_for()
    desk.go_back()
    desk.get_by_role("heading", name="涉及").wait_for()


def test_a_year_is_read_from_a_pasted_notice_and_published(district: District, desk: Page) -> None:
    year = today(district).year + LAST_YEAR_SHOWN
    day = next(each for each in (date(year, 3, n) for n in range(1, 8)) if each.weekday() == 0)
    choose_kind(desk, "工作时间和工作日")
    desk.get_by_role("searchbox").fill("")
    desk.get_by_role("button", name=f"{year}年工作日").click()
    desk.get_by_role("textbox", name="放假通知").fill(
        f"关于{year}年放假的通知\n一、纪念日：3月{day.day}日放假1天。"
    )
    desk.get_by_role("button", name="读取通知").click()
    changes = desk.get_by_role("region", name=f"{year}年的通知：有1天要改")
    expect(changes).to_contain_text(f"其余日期保持不变。{year}年3月{day.day}日星期一 改为休息")
    check(desk)
    assert district.person("operator").get(f"/calendar/{year}").json()["provisional"]
    desk.get_by_role("button", name="核对无误，公布").click()
    desk.get_by_text("新的期限马上按它计算").wait_for()
    desk.get_by_label("3月").get_by_role("button", name=f"{day.day} 休息", exact=True).wait_for()
    published = eventually(
        lambda: district.person("operator").get(f"/calendar/{year}").json(),
        lambda found: not found["provisional"],
    )
    assert published["holidays"][0] < day.isoformat() < published["holidays"][-1]


def test_the_districts_units_come_by_file_and_are_found_by_number(district: District, desk: Page) -> None:
    sheet = "处置单位,单位编号\n-,-\n民政局,01510\n城建办,9444\n城建办,9466\n"
    desk.goto(f"{district.base}/reference#departments")
    desk.get_by_role("button", name="导入本区的单位名单").click()
    desk.get_by_label("单位名单").set_input_files(
        {"name": "单位.csv", "mimeType": "text/csv", "buffer": sheet.encode()}
    )
    form = desk.locator("form").filter(has=desk.get_by_label("单位名单"))
    form.get_by_role("button", name="检查文件").click()
    for said in ("跳过1行", "就是现有的“民政局”", "新增2个单位"):
        expect(form).to_contain_text(said)
    check(desk)
    form.get_by_role("button", name="全部导入").click()
    desk.get_by_role("searchbox", name="名称或编号").last.fill("9466")
    expect(desk.get_by_role("button", name="改名 城建办")).to_have_count(1)
    expect(desk.get_by_role("button", name="改名 城建办（9466）")).to_be_visible()
