"""The kindergarten's hearing, from its topic to its public report. The API plays a resident's phone."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.committee import assert_plain, begin, printed
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, reload_with_draft
from tests.e2e.district import Person
from tests.e2e.neighbourhood import CLERK, COMMITTEE, GRID, Neighbourhood, made
from tests.e2e.neighbours import heads_of, seeded, signed_in
from tests.support import clock

pytestmark = pytest.mark.extended

SPECIALIST, ORGANISER = "欧阳园长", "司马经理"
OPINION, ADDED = "赞成兴办，但须保证居民通行。", "接送车辆不得占用消防通道。"
MISHEARD = "接送车辆不得占用小房通道。"
MINUTES, REPORT = "到会代表四人，多数赞成在锅炉房旧址办园。", "多数代表赞成兴办，建议提交居民代表会议。"


@pytest.fixture
def people(district: District) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=1)])
    clock.reset(district)


def test_a_hearing_goes_from_its_topic_to_its_public_report(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    page = sit_down(COMMITTEE, "/desk/decisions")
    begin(page, "在锅炉房旧址兴办幼儿圆", "public_facility")
    correct_title(page, "在锅炉房旧址兴办幼儿园")
    hearing = announce(page, tmp_path)
    resident, neighbour = people.residents[0], a_neighbour()
    own = made(resident, f"{hearing}/registrations", {"capacity": "public", "side": "for"})["registration_id"]
    window = sit_down(CLERK, "/desk/window")
    window.get_by_role("link", name="听证会报名").click()
    window.get_by_role("button", name="锅炉房旧址办园听证会").first.click()
    register(window, neighbour)
    people.pass_days(12)
    check_in(page, neighbour, tmp_path)
    speak(page, neighbour)
    sign(page, neighbour, tmp_path, resident=resident, hearing=hearing, own=own)
    report(page, tmp_path)

    page.goto(f"{people.district.base}/public{hearing}")
    page.locator("main summary").click()
    for each in (REPORT, "更正前：在锅炉房", "没有抽签", "签署笔录后补记", "0人拒签，1人签署时不在场"):
        expect(page.locator("main")).to_contain_text(each)
    expect(page.locator("main")).not_to_contain_text(SPECIALIST)
    assert_plain(page)


def correct_title(page: Page, title: str) -> None:
    """Correct the title of the topic or the hearing that is open, and fold the other steps away again."""
    fold = page.get_by_text(re.compile("^(其他操作|更正或撤销议题)$"))
    fold.click()
    page.get_by_role("button", name="更正标题").click()
    others = page.locator("details[open]")
    others.get_by_label("标题", exact=True).fill(title)
    others.get_by_role("button", name="更正标题").click()
    expect(page.locator(".detail header h2")).to_have_text(title)
    fold.click()


def a_neighbour() -> str:
    """Return the name of somebody old who heads no household; a long one finds nobody else."""
    others = [
        each.person for home in seeded() if home.unit.place.startswith(GRID) for each in home.residents[1:]
    ]
    return max(others, key=lambda one: (len(one.name), -one.birthday.toordinal())).name


def take(page: Page, step: str, **answers: str) -> None:
    section = page.get_by_role("region", name="下一步")
    section.get_by_role("heading", name=step, exact=True).wait_for()
    for label, text in answers.items():
        section.get_by_label(label).fill(text)
    assert_plain(page)
    section.get_by_role("button", name=step, exact=True).click()


def announce(page: Page, folder: Path) -> str:
    form = page.get_by_role("form", name="发布听证公告")
    form.get_by_label("地点").fill("社区活动是")
    expect(form.get_by_role("region", name="日程")).to_contain_text(re.compile("报名截止.*不抽签.*开会"))
    check(page)
    assert_plain(page)
    form.get_by_role("button", name="发布听证公告").click()
    page.get_by_role("heading", name="正在报名").wait_for()
    correct_title(page, "锅炉房旧址办园听证会")
    page.get_by_text("其他操作", exact=True).click()
    page.get_by_role("button", name="更正地点").click()
    page.get_by_label("地点", exact=True).fill("社区活动室")
    page.get_by_label("地点", exact=True).press("Enter")
    expect(page.locator(".detail")).to_contain_text("社区活动室")
    assert "地点：社区活动室" in printed(page, "打印公告", folder / "hearing-notice.pdf")
    return "/hearings/" + page.url.partition("#hearing-")[2]


def register(page: Page, neighbour: str) -> None:
    section = page.get_by_role("region", name="报名", exact=True)
    others = (neighbour, "利害关系人"), (SPECIALIST, "专业人士"), (ORGANISER, "单位代表")
    for count, (name, capacity) in enumerate(others, start=2):
        section.get_by_label("报名人姓名").fill(name)
        section.get_by_role("button", name="查找").click()
        section.get_by_role("button", name=re.compile("(年生|档案中）)$")).first.click()
        section.get_by_label("身份").select_option(label=capacity)
        section.get_by_role("radio", name="赞成").check()
        assert_plain(page)
        section.get_by_role("button", name="登记报名").click()
        section.get_by_role("heading", name=f"已报名{count}人").wait_for()
        expect(section.get_by_label("报名人姓名")).to_be_empty()
    check(page)


def check_in(page: Page, neighbour: str, folder: Path) -> None:
    """Nobody has drawn lots or begun the check-in."""
    page.reload()
    section = page.get_by_role("region", name="签到", exact=True)
    section.get_by_role("button", name=f"{neighbour} 签到").wait_for()
    assert neighbour in printed(page, "打印签到表", folder / "hearing-sheet.pdf")
    for present in range(1, 5):
        section.get_by_role("button", name="签到").first.click()
        expect(section.get_by_role("button", name="撤销")).to_have_count(present)
    check(page)
    take(page, "开会")


def record(page: Page, opinion: str) -> None:
    page.get_by_role("button", name="记录意见").click()
    page.get_by_label("谁的意见").select_option(index=1)
    page.get_by_label("意见", exact=True).fill(opinion)
    page.get_by_role("button", name="记录意见").click()
    page.get_by_role("listitem").filter(has_text=opinion).wait_for()


def speak(page: Page, neighbour: str) -> None:
    floor = page.get_by_role("region", name="发言", exact=True)
    floor.get_by_label("登记举手的代表").select_option(label=f"2号代表 {neighbour}")
    floor.get_by_role("button", name="列入名单").click()
    floor.get_by_role("button", name="请2号代表发言").first.click()
    floor.get_by_role("heading", name=neighbour).wait_for()
    with page.expect_popup() as opened:
        floor.get_by_text("打开投影页面").click()
    screen = opened.value
    screen.get_by_text("2号代表").wait_for()
    floor.get_by_role("button", name="暂停计时").click()
    screen.get_by_text("暂停").wait_for()
    left = screen.get_by_role("timer").inner_text()
    check(screen)
    record(page, OPINION)
    expect(screen.get_by_role("timer")).to_have_text(left)
    floor.get_by_role("button", name="结束发言").click()
    take(page, "闭会")


def sign(page: Page, neighbour: str, folder: Path, *, resident: Person, hearing: str, own: str) -> None:
    """One signs by phone, two on paper, and one has left."""
    page.get_by_label("笔录", exact=True).fill(MINUTES)
    reload_with_draft(page, MINUTES)
    expect(page.get_by_label("笔录", exact=True)).to_have_value(MINUTES)
    take(page, "制作笔录")
    on_paper = printed(page, "打印笔录", folder / "hearing-minutes.pdf")
    assert all(each in on_paper for each in (MINUTES, OPINION, neighbour))
    shown = resident.get(f"{hearing}/registrations").json()
    assert shown["minutes"] == MINUTES
    signature = {"registration_id": own, "signs": True, "minutes_sha256": shown["minutes_sha256"]}
    made(resident, f"{hearing}/signatures", signature)
    for each in (f"{neighbour} 已在纸上签名", f"{SPECIALIST} 已在纸上签名", f"{ORGANISER} 不在场"):
        page.get_by_role("button", name=each).click()
        expect(page.get_by_role("button", name=each)).to_have_count(0)
    check(page)
    take(page, "确认笔录已签署")
    page.get_by_role("heading", name="公布报告").wait_for()
    record(page, MISHEARD)
    line = page.get_by_role("listitem").filter(has=page.get_by_text(MISHEARD))
    line.get_by_role("button", name="更正意见").click()
    line.get_by_label("意见", exact=True).fill(ADDED)
    line.get_by_role("button", name="更正意见").click()
    expect(line).to_contain_text(f"{ADDED}（更正前：{MISHEARD}）")


def report(page: Page, folder: Path) -> None:
    for opinion in (OPINION, ADDED):
        line = page.get_by_role("listitem").filter(has_text=opinion)
        line.get_by_role("button", name="答复意见").click()
        line.get_by_text("采纳", exact=True).click()
        line.get_by_label("答复内容").fill("写入办园方案。")
        line.get_by_role("button", name="答复意见").click()
        line.get_by_role("button", name="更改答复").wait_for()
    take(page, "公布报告", 报告=REPORT)
    on_paper = printed(page, "打印报告", folder / "hearing-report.pdf")
    assert "3人签署，0人拒签，1人签署时不在场" in on_paper
    assert f"号代表：{OPINION}" in on_paper
    assert f"（签署笔录后补记）：{ADDED}" in on_paper
    assert_plain(page)
