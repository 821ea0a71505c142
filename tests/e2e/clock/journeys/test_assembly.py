"""After its hearing, the representatives decide on the kindergarten, and the bureau gets the order."""

import re
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from chassis.local_time import to_local_day
from tests.e2e.committee import FOR_PROGRAMS, printed
from tests.e2e.conftest import SitDown
from tests.e2e.deciding import Hearing
from tests.e2e.desk import check, search
from tests.e2e.district import eventually
from tests.e2e.neighbourhood import CLERK, COMMITTEE, GRID, Neighbourhood, made
from tests.e2e.neighbours import heads_of, seeded, signed_in
from tests.support import clock

pytestmark = pytest.mark.extended

TITLE, RESOLUTION = "幼儿园事项居民代表会议", "请教育局答复在锅炉房旧址办园的条件。"
SAID = "居委会介绍了办园方案，三名代表发言。"


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=3)])
    clock.reset(district)


def press(page: Page, button: str, **answers: str) -> None:
    """Fill in fields by their labels, and press a button."""
    for label, text in answers.items():
        page.get_by_label(label).fill(text)
    page.get_by_role("button", name=button, exact=True).click()


def neighbours(count: int) -> list[str]:
    """Return the names of some heads of households whose names nobody else has, not even in part."""
    homes = list(seeded())
    everybody = " ".join(each.person.name for home in homes for each in home.residents)
    heads = [home.residents[0].person.name for home in homes if home.unit.place.startswith(GRID)]
    return [name for name in reversed(heads) if everybody.count(name) == 1][:count]


def heard(people: Neighbourhood) -> str:
    """Hold the kindergarten's hearing, and return its id."""
    hearing = Hearing(
        people, subject="public_facility", title="在锅炉房旧址兴办幼儿园", text="建议利用闲置的旧址。"
    )
    panel = [hearing.register(each) for each in people.residents]
    hearing.hold(panel)
    made(people.clerk, f"{hearing.path}/minutes", {"text": "到会代表三人, 均赞成兴办。"})
    hearing.sign(panel)
    hearing.report()
    return hearing.path.removeprefix("/hearings/")


def keep_register(page: Page, names: list[str]) -> None:
    page.get_by_text("查看或修改居民代表名册").click()
    register = page.get_by_role("region", name="居民代表名册")
    register.wait_for()
    page.on("dialog", lambda dialog: dialog.accept())
    members = register.get_by_role("listitem")
    for left in reversed(range(members.count())):
        members.first.get_by_role("button").click()
        expect(members).to_have_count(left)
    for name in names:
        press(page, "查找", 按姓名添加=f"{name} 号楼")
        register.get_by_role("button", name="年生").first.click()
        expect(members.last).to_contain_text(name)


def follow_the_links(page: Page) -> None:
    """From the assembly to its topic and on to the hearing; searches find them and the work."""
    page.get_by_role("link", name="查看议题").click()
    course = page.get_by_role("region", name="议事经过")
    expect(course).to_contain_text(f"{RESOLUTION} 由区教育局负责")
    course.get_by_role("link", name="听证会").click()
    page.get_by_text(f"“{TITLE}”已作出决定").wait_for()
    search(page, "鼋鼍")
    page.get_by_text("没有找到“鼋鼍”").wait_for()
    field = page.get_by_role("combobox", name="搜索", exact=True)
    field.fill("锅炉房")
    page.get_by_role("group", name="议事").get_by_role("option", name="兴办幼儿园").first.wait_for()
    field.fill("锅炉房 教育局")
    page.get_by_role("option", name="在案件表里查看").click()
    page.get_by_role("region", name="议事交办的事项").get_by_role("link", name=RESOLUTION).first.wait_for()


def sign_in_and_open(page: Page, names: list[str]) -> None:
    """One of six is ticked by mistake, four come in time, and one comes late."""
    for name in (*names[:3], names[5]):
        page.get_by_role("checkbox", name=name).check()
    page.get_by_text("已到4人。 人数已够。").wait_for()
    page.get_by_role("checkbox", name=names[5]).uncheck()
    page.get_by_text("还差1人").wait_for()
    page.reload()
    expect(page.get_by_role("checkbox", name=names[0])).to_be_checked()
    expect(page.get_by_role("button", name="宣布开会")).to_be_disabled()
    check(page)
    page.get_by_role("checkbox", name=names[3]).check()
    press(page, "宣布开会")
    page.get_by_text("有人迟到或离开").click()
    page.get_by_role("checkbox", name=names[4]).check()
    page.get_by_text("已到5人。").wait_for()


def assert_dated_as_held(minutes: str, dates: dict[str, str]) -> None:
    planned, opened = (to_local_day(datetime.fromisoformat(dates[each])) for each in ("held_at", "opened_at"))
    assert planned < opened
    assert f"时间：{opened.year}年{opened.month}月{opened.day}日" in minutes


def object_at(window: Page) -> None:
    window.get_by_role("button", name=TITLE).first.click()
    press(window, "登记异议", 哪里不对="同意的是四人。")
    window.get_by_text("异议已提交").wait_for()


def hand_on(page: Page) -> None:
    """The category is filled in from the resolution and its responsible unit."""
    press(page, "确认结果")
    press(page, "交办")
    page.get_by_text(re.compile("将派给：.*教育局")).wait_for()
    page.get_by_label("在哪个网格办").select_option(GRID)
    press(page, "交办")
    page.get_by_role("link", name=RESOLUTION).wait_for()
    expect(page.get_by_text("已交办 ·")).to_contain_text("正在办理")
    expect(page.get_by_role("button", name="交办", exact=True)).to_have_count(0)


def uphold_and_correct(page: Page) -> None:
    press(page, "答复异议")
    page.get_by_text("是", exact=True).click()
    page.locator("[data-field=answer] textarea").fill("经核对，数字写反了。")
    press(page, "答复异议")
    press(page, "更正票数")
    page.locator("[data-field=reason] textarea").fill("数字写反了。")
    press(page, "更正票数", 同意人数="4", 反对人数="1")


def read_the_public_page(page: Page, base: str, assembly: str, names: list[str]) -> None:
    page.goto(f"{base}/public{assembly}")
    expect(page.locator("main")).to_contain_text(re.compile("应到\\s*6"))
    expect(page.locator("main")).to_contain_text("同意4人，占到会人数的80%，超过半数")
    expect(page.locator("main")).to_contain_text("更正前：到会5人，同意1人")
    expect(page.locator("main")).to_contain_text("按姓名签到5人")
    assert not any(each in page.content() for each in (*names, SAID))


def test_an_assembly_decides_what_was_heard_and_hands_it_to_the_bureau(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    page = sit_down(COMMITTEE, f"/desk/decisions#hearing-{heard(people)}")
    page.get_by_role("button", name="回到议题").click()
    expect(page.get_by_role("radio", name="居民会议或代表会议")).to_be_checked()
    page.get_by_role("button", name="下一步").click()
    page.get_by_label("第1项议程").fill("是否在锅炉房旧址兴办幼儿园？")
    names = neighbours(6)
    keep_register(page, names)
    page.get_by_text("应到6人，至少4人到会才能开会。").wait_for()
    press(page, "发布会议通知", 会议名称=TITLE, 地点="活动室")
    assert "第1项议程：是否在锅炉房旧址" in printed(page, "打印通知", tmp_path / "notice.pdf")
    assert names[5] in printed(page, "打印签到表", tmp_path / "sheet.pdf")
    assembly = "/assemblies/" + page.url.partition("#assembly-")[2]

    people.pass_days(12)
    page.reload()
    sign_in_and_open(page, names)
    press(page, "登记举手表决")
    hands = {"同意人数": "2", "反对人数": "4", "弃权人数": "0", "负责单位": "区教育局"}
    press(page, "登记举手表决", **hands, 决议内容=RESOLUTION, 办完日期=people.at(days=60)[:10])
    page.get_by_text("超过了到会人数").wait_for()
    press(page, "登记举手表决", 同意人数="1")
    page.get_by_text("同意1人，占到会人数的20%，未过半数，未通过。").wait_for()
    press(page, "保存会议记录", 发言和讨论情况=SAID)
    page.get_by_role("button", name="修改会议记录").wait_for()
    minutes = printed(page, "打印会议记录", tmp_path / "minutes.pdf")
    assert SAID in minutes
    assert_dated_as_held(minutes, people.committee.get(assembly).json())
    assert f"未签到1人：{names[5]}" in minutes
    # The list beside the assembly has the titles that other tests have typed.
    assert FOR_PROGRAMS.findall(page.locator(".detail").inner_text()) == []
    press(page, "闭会并公示结果")
    page.get_by_text("此后可以确认结果").wait_for()

    expect(page.get_by_role("button", name="确认结果")).to_be_disabled()
    object_at(sit_down(CLERK, "/desk/hearings"))
    page.reload()
    uphold_and_correct(page)
    page.get_by_text("同意4人，占到会人数的80%，超过半数，通过。").wait_for()
    check(page)
    result = printed(page, "打印结果", tmp_path / "result.pdf")
    assert all(each in result for each in ("超过半数，通过", "居民委员会", "窗口"))

    people.pass_days(31)
    page.reload()
    hand_on(page)
    (work,) = eventually(
        lambda: people.committee.get(assembly).json()["work"], lambda found: found[0]["case_state"]
    )
    order = people.order_of(work["case_id"])
    assert (order["department"], order["state"]) == ("JYJ", "offered")
    assert all(each in work["text"] for each in (TITLE, "是否在锅炉房旧址兴办幼儿园", RESOLUTION))
    follow_the_links(page)

    read_the_public_page(page, people.district.base, assembly, names)
