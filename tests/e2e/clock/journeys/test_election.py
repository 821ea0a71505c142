"""An election committee calls an election, prints its papers, and counts two ballot boxes in public."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.e2e.committee import assert_plain, printed
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import DESK, check, reload_with_draft
from tests.e2e.neighbourhood import CLERK, DISPATCHER, Neighbourhood, made, state_when
from tests.e2e.neighbours import seeded, signed_in
from tests.e2e.phone import SIZE, Handset, handset
from tests.support import clock

pytestmark = pytest.mark.extended

CENTRE, LOBBY = "社区服务中心", "四矿小区门厅"


class Cast:
    """Heads of households who have a phone and no namesake, in their parts."""

    def __init__(self) -> None:
        homes = list(seeded())
        everybody = " ".join(each.person.name for home in homes for each in home.residents)
        heads = [home.residents[0].person for home in homes if home.residents[0].residence]
        fit = [each for each in heads if each.phone and everybody.count(each.name) == 1]
        self.committee, names = fit[:3], [each.name for each in fit[3:]]
        self.directors, self.members = names[:2], names[2:5]
        self.giver, self.proxy, self.write_in = names[5:8]


@pytest.fixture
def people(district: District) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [])
    clock.reset(district)


@pytest.fixture
def projector(district: District, browser: Browser) -> Iterator[Handset]:
    """A computer on which nobody is signed in."""
    with handset(
        browser, district.base, viewport={"width": 1280, "height": 720}, service_workers="block"
    ) as new:
        yield new


def press(within: Page | Locator, name: str) -> None:
    within.get_by_role("button", name=name, exact=True).click()


def next_step(page: Page, heading: str) -> Locator:
    section = page.get_by_role("region", name="下一步")
    section.get_by_role("heading", name=heading, exact=True).wait_for()
    assert_plain(page)
    return section


def pick_elector(within: Page | Locator, label: str, name: str) -> None:
    picker = within.locator(".elector-picker").filter(has_text=label)
    picker.get_by_role("searchbox").fill(name)
    picker.get_by_role("button", name=name).click()


def box_of(page: Page, name: str) -> Locator:
    return page.get_by_role("group", name="票箱", exact=True).get_by_role("listitem", name=name)


def count_pages(file: Path) -> int:
    return len(re.findall(rb"/Type /Page\b", file.read_bytes()))


def call_and_nominate(people: Neighbourhood, chair: Page, cast: Cast, file: Path) -> None:
    form = next_step(chair, "确定选举办法")
    form.get_by_label("副主任人数").fill("0")
    form.get_by_label("委员人数").fill("2")
    expect(form).to_contain_text("五至九人")
    press(form, "确定并公布名册")
    expect(next_step(chair, "锁定选民名册").get_by_role("button")).to_have_count(0)
    assert cast.giver in printed(chair, "打印名册", file)
    people.pass_days(5.1)
    chair.reload()
    press(next_step(chair, "锁定选民名册"), "锁定名册")
    form = next_step(chair, "公布候选人")
    for post, names in (("主任", cast.directors), ("委员", cast.members)):
        for name in names:
            pick_elector(form, f"添加{post}候选人", name)
            form.get_by_label(f"{name}由谁提名").select_option("party")
    check(chair)
    press(form, "公布候选人")


def give_notice(chair: Page, cast: Cast, file: Path) -> None:
    press(chair, "设置票箱")
    chair.get_by_label("投票站地点").fill(CENTRE)
    press(chair, "添加投票站")
    chair.get_by_label("投票站地点").last.fill(LOBBY)
    chair.get_by_role("button", name="添加网格、小区或楼栋").last.click()
    chair.get_by_role("dialog").get_by_role("combobox").fill("段南沟第二网格")
    chair.get_by_role("dialog").get_by_role("option").first.click()
    check(chair)
    press(chair, "保存票箱")
    press(next_step(chair, "发布选举公告"), "发布公告")
    next_step(chair, "等待投票")
    notice = printed(chair, "打印公告", file)
    assert [each in notice for each in (CENTRE, LOBBY, "居民选举委员会", "网上投票")] == [
        True,
        True,
        True,
        False,
    ]
    assert cast.members[0] in printed(chair, "打印选票", file)
    assert count_pages(file) == 1
    chair.locator("summary", has_text="委托投票").click()
    pick_elector(chair, "委托人", cast.giver)
    pick_elector(chair, "受托人", cast.proxy)
    assert cast.proxy in printed(chair, "打印委托书", file)
    press(chair, "登记委托")
    chair.get_by_text(f"{cast.giver}委托{cast.proxy}").wait_for()


def print_lists(chair: Page, file: Path) -> list[str]:
    """Print the sheets of both boxes, and return the lines of their signing lists."""
    lines = []
    for box in (CENTRE, LOBBY):
        assert box in printed(chair, "打印计票单", file, within=box_of(chair, box))
        assert count_pages(file) == 1
        assert box in printed(chair, "打印签到名册", file, within=box_of(chair, box))
        lines += chair.locator(".print-out tbody tr").all_text_contents()
    return lines


def type_sheet(page: Page, box: str, figures: list[int], write_in: str = "") -> Locator:
    """Type a tally sheet by the keyboard alone, and return the box's row. A write-in has one vote."""
    row = box_of(page, box)
    press(row, "录入计票单")
    expect(row.get_by_label("发出选票")).to_be_focused()
    page.keyboard.type("".join(f"{each}\n" for each in figures))
    if write_in:
        row.get_by_role("button", name="添加另选他人").first.click()
        pick_elector(row, "选票上另写的人", write_in)
        expect(row.get_by_label(f"{write_in}（另选）")).to_be_focused()
        page.keyboard.type("1")
    return row


def submit_sheet(row: Locator, photo: Path | None = None) -> None:
    if photo:
        row.locator("input[type=file]").set_input_files(photo)
        row.get_by_role("img").wait_for()
    press(row, "提交录入")
    expect(row.locator("form")).to_have_count(0)


def count(chair: Page, clerk: Page, listed: dict[str, int], write_in: str, photo: Path) -> None:
    """Two people enter each sheet. One slip of the finger is seen at once, and outlasts a reload."""
    sheets = {
        box: [papers, papers, 1, 0, papers - 4, 2, papers - 1, papers - 2, 1]
        for box, papers in listed.items()
    }
    issued, _, *others = sheets[CENTRE]
    row = type_sheet(clerk, CENTRE, [issued, issued + 60, *others], write_in)
    expect(row).to_contain_text(f"比发出的{issued}张多60张")
    reload_with_draft(clerk, write_in)
    press(row, "录入计票单")
    expect(row.get_by_label("收回选票")).to_have_value(str(issued + 60))
    row.get_by_label("收回选票").fill(str(issued))
    submit_sheet(row, photo)
    submit_sheet(type_sheet(clerk, LOBBY, sheets[LOBBY]), photo)
    chair.set_viewport_size(SIZE)
    row = type_sheet(chair, CENTRE, sheets[CENTRE], write_in)
    check(chair)
    submit_sheet(row)
    submit_sheet(type_sheet(chair, LOBBY, sheets[LOBBY]))


def test_an_election_goes_from_its_call_to_the_result_on_the_wall(
    people: Neighbourhood, phone: Handset, projector: Handset, sit_down: SitDown, tmp_path: Path
) -> None:
    district, cast, file = people.district, Cast(), tmp_path / "sheet.pdf"
    committee = {"community": "c02", "members": [str(each.person_id) for each in cast.committee]}
    election = f"/elections/{made(district.person(DISPATCHER), '/elections', committee)['election_id']}"
    phone.use_session(signed_in(district, cast.committee[0].phone).token)
    chair = phone.open("/")
    chair.get_by_role("link", name="您是选举委员会成员").click()
    chair.set_viewport_size(DESK)
    call_and_nominate(people, chair, cast, file)
    give_notice(chair, cast, file)

    vote_id = people.clerk.get(election).json()["rounds"][0]["vote_id"]
    vote = people.clerk.get(f"/votes/{vote_id}").json()
    people.pass_until(vote["opens_at"])
    lines = print_lists(chair, file)
    assert len(lines) == vote["roll"]["count"]
    assert sum(f"{cast.giver}{cast.proxy}" in line for line in lines) == 1

    people.pass_until(vote["closes_at"])
    state_when(people, f"/votes/{vote_id}", "closed")
    wall = projector.open(str(chair.get_by_role("link", name="打开投影页面").first.get_attribute("href")))
    listed = {
        box["name"]: box["listed"] for box in people.clerk.get(f"/votes/{vote_id}/boxes").json()["items"]
    }
    count(chair, sit_down(CLERK, f"/desk/papers#{vote_id}"), listed, cast.write_in, district.photo)
    expect(wall.get_by_role("status")).to_have_text("已完成2/2个票箱")
    assert cast.directors[0] not in wall.inner_text("body")
    press(chair, "宣布结果")
    expect(wall.locator("main")).to_contain_text("选举有效")
    check(wall)
    assert wall.evaluate("() => document.documentElement.scrollHeight <= innerHeight")
    report = printed(
        chair, "打印结果报告单", file, within=chair.get_by_role("group", name="票箱", exact=True)
    )
    assert f"{cast.directors[0]}\t{len(lines) - 8}票\t当选" in report
    assert f"{cast.write_in}（另选）\t1票" in report
    assert people.clerk.get(f"/votes/{vote_id}/bundle/notice").json()["digest"] in report
