"""A lift for one staircase: half of its owners vote on paper, and one slip is misread."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.committee import FOR_PROGRAMS, assert_plain, begin, printed
from tests.e2e.conftest import District, SitDown
from tests.e2e.deciding import CLERKS
from tests.e2e.desk import check
from tests.e2e.neighbourhood import COMMITTEE, Neighbourhood, cast, state_when
from tests.e2e.neighbours import all_signed_in, heads_of
from tests.support import clock

pytestmark = pytest.mark.extended

TITLE, DOORWAY = "1单元加装电梯", "c02-g02-s11-d1"
YES, NO = "1", "2"


@pytest.fixture
def people(district: District) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, all_signed_in(district, heads_of(DOORWAY, at_most=5)))
    clock.reset(district)


def enter_slips(clerk: Page, keys: list[str]) -> None:
    clerk.reload()
    for number, key in enumerate(keys, 1):
        clerk.get_by_role("textbox", name=f"{number}号选票的选择").fill(key)
        clerk.get_by_role("button", name="记下这一张").click()
    expect(clerk.get_by_text("✓").or_(clerk.get_by_text("现在没有")).first).to_be_visible()


def announce(people: Neighbourhood, page: Page) -> str:
    """Put the lift to the owners of one doorway, and return the vote's path."""

    def name_of(parent: str, code: str) -> str:
        found = people.committee.get("/reference/places", parent=parent).json()["items"]
        return next(each["name_zh"] for each in found if each["code"] == code)

    building = DOORWAY.rpartition("-")[0]
    where = {"building": name_of("c02-g02", building), "doorways": [name_of(building, DOORWAY)]}
    begin(page, TITLE, "rebuilding", **where)
    expect(page.get_by_label("由谁表决")).to_contain_text("四分之三")
    page.get_by_role("button", name="发布表决公告").click()
    page.get_by_text("等待开始投票").wait_for()
    return f"/votes/{page.evaluate('() => location.hash.slice(1)')}"


def uphold_an_objection(page: Page) -> None:
    page.reload()
    page.get_by_text("登记当面提出的异议").click()
    page.get_by_label("结果哪里不对").fill("5号楼李建国：少算了一票。")
    page.get_by_role("button", name="登记异议").click()
    page.get_by_role("button", name="答复异议").click()
    page.get_by_text("是", exact=True).click()
    page.locator("[data-field=reason] textarea").fill("有一张录错了。")
    page.get_by_role("button", name="答复异议").last.click()
    page.get_by_text("成立 · 有一张录错了。").wait_for()


def post_the_result(people: Neighbourhood, page: Page, vote: str, file: Path) -> None:
    roll = people.committee.get(vote).json()["roll"]
    assert_plain(page)
    said = f"同意{roll['count']}人，占参加投票的100.0%，达到四分之三。"
    result = printed(page, "打印结果", file)
    assert all(
        each in result for each in (said, "1单元", "更正前", "有业主反映选票录错了。", "社区居民委员会")
    )
    digest = people.committee.get(f"{vote}/bundle/notice").json()["digest"]
    assert digest[:8] not in result
    expect(page.locator(f".print-out a[href$='#{digest}'] svg")).to_have_count(1)
    page.goto(f"{people.district.base}/public{vote}")
    assert_plain(page)
    expect(page.locator("main")).to_contain_text(said)


def test_the_owners_of_a_staircase_decide_on_a_lift(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    page = sit_down(COMMITTEE, "/desk/decisions")
    vote = announce(people, page)
    roll = people.committee.get(vote).json()["roll"]
    entries = people.clerk.get(f"/rolls/{roll['roll_id']}/entries", limit=100).json()["items"]
    assert all(any(code.startswith(DOORWAY) for code in each["places"]) for each in entries)
    papers = {
        name: printed(page, f"打印{name}", tmp_path / f"{name}.pdf") for name in ("公告", "名册", "选票")
    }
    assert re.search(r"投票时间：.*\d+日.*08:00", papers["公告"])
    assert f"名册共{roll['count']}票" in papers["名册"]
    assert papers["选票"].count("签名") == roll["count"]
    assert [FOR_PROGRAMS.findall(each) for each in papers.values()] == [[], [], []]

    page.set_viewport_size({"width": 1366, "height": 600})
    assert page.evaluate("document.documentElement.scrollHeight") == 600, "Only the pane scrolls."

    people.pass_until(people.committee.get(vote).json()["opens_at"])
    page.get_by_text("正在投票").wait_for()
    cast(people, vote, people.residents, "yes")
    used = {
        each["entitlement_id"]
        for voter in people.residents
        for each in voter.get(f"{vote}/entitlements").json()["items"]
    }
    on_paper = [each["places"][0] for each in entries if each["entitlement_id"] not in used]
    assert len(on_paper) >= roll["count"] / 2
    first, second = clerks = [sit_down(each, "/desk/papers") for each in CLERKS[:2]]
    for clerk in clerks:
        clerk.get_by_role("button", name=TITLE).click()
    for home in on_paper:
        address = people.clerk.get("/homes", place=home).json()["items"][0]["name_zh"]
        first.get_by_label("门牌").fill(address)
        first.get_by_role("button", name="查找", exact=True).click()
        first.get_by_role("button", name=f"登记信封 {address}").click()
        first.get_by_text(f"已登记：{address}").wait_for()

    people.pass_days(3)
    state_when(people, vote, "closed")
    right = [YES] * len(on_paper)
    for clerk in (first, second):
        enter_slips(clerk, [NO, *right[1:]])
    state_when(people, vote, "published")
    assert people.committee.get(vote).json()["totals"]["options"]["no"] == 1
    check(first)
    uphold_an_objection(page)
    step = page.get_by_role("region", name="下一步").filter(has_text="全部重新录入")
    step.get_by_role("textbox").fill("有业主反映选票录错了。")
    step.get_by_role("button", name="重新计票").click()
    state_when(people, vote, "counting")
    for clerk in (first, second):
        enter_slips(clerk, right)
    state_when(people, vote, "published")
    people.pass_days(15.1)
    page.reload()
    page.get_by_role("button", name="确认结果", exact=True).click()
    page.get_by_role("region", name="下一步").get_by_text("已通过").wait_for()
    check(page)
    assert people.committee.get(vote).json()["totals"]["options"]["yes"] == roll["count"]
    post_the_result(people, page, vote, tmp_path / "result.pdf")
