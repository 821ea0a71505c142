"""A residents' committee leads a vote and a hearing from draft to end by one page of the desk."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.committee import begin
from tests.e2e.conftest import SitDown
from tests.e2e.deciding import CLERKS, drafted, entered, listed
from tests.e2e.desk import check
from tests.e2e.district import a_photo, eventually
from tests.e2e.neighbourhood import COMMITTEE, GRID, Neighbourhood, cast, made
from tests.e2e.neighbours import heads_of, signed_in
from tests.e2e.phone import handset
from tests.support import clock

pytestmark = pytest.mark.extended

ENOUGH = 26
TOPIC = {"subject": "public_facility", "title": "兴办托儿所", "text": "建议利用闲置的锅炉房旧址。"}


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=ENOUGH)])
    clock.reset(district)


def take(page: Page, step: str, **answers: str) -> None:
    """Take the next step, as the page has filled in its form, with what it leaves open."""
    section = page.get_by_role("region", name="下一步")
    section.get_by_role("heading", name=step, exact=True).wait_for()
    for label, text in answers.items():
        section.get_by_label(label).fill(text)
    section.get_by_role("button", name=step, exact=True).click()


def come_later(people: Neighbourhood, page: Page, days: float) -> None:
    people.pass_days(days)
    page.reload()


def hand_in(people: Neighbourhood, vote: str, clerk: Page) -> None:
    """Register the envelope of the last household on the roll by its address."""
    roll = people.committee.get(vote).json()["roll"]["roll_id"]
    home = people.clerk.get(f"/rolls/{roll}/entries", limit=100).json()["items"][-1]["places"][0]
    address = people.clerk.get("/homes", place=home).json()["items"][0]["name_zh"]
    clerk.get_by_role("button", name="增设晾衣架").click()
    clerk.get_by_label("门牌").fill(address)
    clerk.get_by_role("button", name="查找", exact=True).click()
    clerk.get_by_role("button", name=f"登记信封 {address}").click()
    clerk.get_by_text(f"已登记：{address}").wait_for()


def enter(clerk: Page, scan: Path, typed: str) -> None:
    """Type the only slip with the number keys, and wait until it has been sent."""
    clerk.get_by_label("选择扫描件").set_input_files(scan)
    clerk.get_by_label("1号选票的选择").last.wait_for()
    clerk.keyboard.type(f"{typed}\n")
    clerk.get_by_text("都录完了").wait_for()
    assert clerk.get_by_text("✓").is_visible()


def test_a_committee_leads_a_vote_by_one_page(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    page = sit_down(COMMITTEE, "/desk/decisions")
    begin(page, "增设晾衣架", "other", by="分步草拟表决")
    page.get_by_label("表决的问题").fill("是否在小区空地增设晾衣架?")
    page.get_by_text("段南沟第二网格").click()
    page.get_by_role("button", name="草拟表决").last.click()
    take(page, "确定规则")
    take(page, "编制名册")
    take(page, "锁定名册")
    page.get_by_text("最早可在").wait_for()
    check(page)
    take(page, "发布公告")
    page.get_by_text("等待开始投票").wait_for()
    vote = f"/votes/{page.evaluate('() => location.hash.slice(1)')}"
    people.pass_days(12)
    page.get_by_text("正在投票").wait_for()
    cast(people, vote, people.residents, "yes")
    first, third = (sit_down(clerk, "/desk/papers") for clerk in (CLERKS[0], CLERKS[2]))
    hand_in(people, vote, first)
    people.pass_days(3)
    scan = tmp_path / "0001.jpg"
    scan.write_bytes(a_photo("white"))
    enter(first, scan, "1")
    check(first)
    assert entered([people.district.person(CLERKS[1])], vote, 1, "no") == "disputed"
    take(page, "开始计票")
    third.reload()
    third.get_by_role("button", name="增设晾衣架").click()
    enter(third, scan, "2")
    take(page, "完成计票")
    take(page, "公示结果")
    section = page.get_by_role("region", name="下一步")
    expect(section).to_contain_text("确认结果")
    expect(section.get_by_role("button")).to_have_count(0)
    people.pass_days(15.1)
    page.reload()
    take(page, "确认结果")
    page.get_by_role("region", name="下一步").get_by_text("已通过").wait_for()
    check(page)
    counted = people.committee.get(vote).json()
    assert (counted["state"], counted["totals"]["options"]["no"]) == ("certified", 1)


def test_the_desk_asks_for_an_unclear_subject_and_residents_see_the_doubt(
    district: Any, sit_down: SitDown, browser: Browser
) -> None:
    people = Neighbourhood(district, [])
    vote = drafted(people, title="义务理发", text="是否免费为老人理发")
    vote_id = vote.rpartition("/")[2]
    page = sit_down(COMMITTEE, f"/desk/decisions#{vote_id}")
    section = page.get_by_role("region", name="下一步")
    section.get_by_label("事项类别").select_option("other")
    check(page)
    take(page, "修改草案")
    take(page, "确定规则")
    section.get_by_role("heading", name="编制名册").wait_for()
    assert people.committee.get(vote).json()["topic_subject"] == "other"
    expect(page.get_by_role("note")).to_contain_text("此事项可能涉及")
    with handset(browser, district.base) as phone:
        phone.sign_in("resident")
        expect(phone.open(vote).get_by_role("note")).to_contain_text("此事项可能涉及")


def test_residents_see_whether_they_are_on_a_published_roll(district: Any, browser: Browser) -> None:
    people = Neighbourhood(district, [])
    ours, other = f"{GRID}-s11-d1", f"{GRID}-s11-d2"
    vote = drafted(people, places=[ours], mode="open")
    listed(people, vote)
    for doorway, said in ((ours, "您已列入名册"), (other, "名册里没有您")):
        person = signed_in(district, heads_of(doorway, at_most=1)[0])
        with handset(browser, district.base) as phone:
            phone.use_session(person.token)
            phone.open(vote).get_by_role("heading", name=said).wait_for()


def test_a_long_form_scrolls_in_its_pane_and_the_desk_stays(district: Any, sit_down: SitDown) -> None:
    vote = drafted(Neighbourhood(district, []), title="义务理发", text="是否免费为老人理发")
    page = sit_down(COMMITTEE, f"/desk/decisions#{vote.rpartition('/')[2]}")
    page.set_viewport_size({"width": 1366, "height": 600})
    page.get_by_label("事项类别").wait_for()
    assert page.evaluate("document.documentElement.scrollHeight") == 600


def test_a_correction_stays_open_while_the_page_refreshes(district: Any, sit_down: SitDown) -> None:
    people = Neighbourhood(district, [])
    vote = drafted(people)
    listed(people, vote)
    made(people.committee, f"{vote}/roll/freeze", {})
    made(
        people.committee, f"{vote}/notice", {"opens_at": people.at(days=11), "closes_at": people.at(days=13)}
    )
    page = sit_down(COMMITTEE, f"/desk/decisions#{vote.rpartition('/')[2]}")
    page.get_by_text("其他操作").click()
    page.get_by_role("button", name="更正公告").click()
    for _ in range(2):
        page.wait_for_event("response", lambda response: response.url.endswith(f"{vote}/actions"))
    assert page.get_by_label("结束投票").count() == 1


def test_a_committee_leads_a_hearing_that_a_program_has_drafted_step_by_step(
    district: Any, sit_down: SitDown
) -> None:
    people = Neighbourhood(district, [])
    topic = made(people.committee, "/topics", TOPIC)["topic_id"]
    made(people.committee, f"/topics/{topic}/admission", {"reason": "属居民公共事务, 予以受理。"})
    draft = made(people.committee, "/hearings", {"topic_id": topic, "title": "托儿所听证会", "seats": 12})
    hearing = f"/hearings/{draft['hearing_id']}"
    page = sit_down(COMMITTEE, f"/desk/decisions#hearing-{draft['hearing_id']}")
    page.get_by_text("其他操作").click()
    page.get_by_role("button", name="修改草案").click()
    page.get_by_label("代表席位").fill("3")
    page.get_by_role("button", name="修改草案").click()
    take(page, "发布公告", 地点="社区活动室", 用什么公开号码抽签="次日公布的双色球开奖号码")
    take(page, "开始报名")
    page.get_by_text("已报名").wait_for()
    codes = registered(people, hearing)
    come_later(people, page, 9)
    take(page, "确定代表", 公布的号码="03 08 17 21 25 32 + 05")
    take(page, "开始签到")
    people.pass_days(3)
    made(people.clerk, f"{hearing}/check-ins", {"code": codes[0]})
    page.reload()
    page.get_by_role("button", name="李桂芳 签到").click()
    take(page, "开会")
    speak(page)
    take(page, "闭会")
    take(page, "制作笔录", 笔录="到会代表二人, 一人发言。")
    unsigned = page.get_by_role("button", name="已在纸上签名")
    for left in range(len(codes), 0, -1):
        expect(unsigned).to_have_count(left)
        unsigned.first.click()
    take(page, "确认笔录已签署")
    page.get_by_role("button", name="答复意见").click()
    page.get_by_text("采纳", exact=True).click()
    page.get_by_label("答复内容").fill("保留原有通道。")
    page.get_by_role("button", name="答复意见").click()
    take(page, "公布报告", 报告="意见已答复。")
    commission(page, "请教育局答复办园条件。")
    take(page, "开始跟踪落实")
    page.get_by_role("link", name="请教育局答复办园条件。").wait_for()
    eventually(lambda: people.committee.get(hearing).json()["state"], lambda state: state == "follow_up")


def registered(people: Neighbourhood, hearing: str) -> list[str]:
    """Register three people at the window, and return the codes of two of them."""
    asked = [
        {"capacity": "interested", "side": side, "name": f"{name}桂芳"}
        for name, side in (("王", "for"), ("李", "against"), ("张", "neutral"))
    ]
    return [made(people.clerk, f"{hearing}/registrations", each)["code"] for each in asked][:2]


def speak(page: Page) -> None:
    """Give somebody the floor, stop the clock, which the projector shows, and record the opinion."""
    floor = page.get_by_role("region", name="发言", exact=True)
    people = page.get_by_label("谁的意见")
    page.get_by_role("button", name="记录意见").click()
    seat = people.locator("option").first.inner_text().split("号")[0]
    floor.get_by_label("登记举手的代表").select_option(seat)
    floor.get_by_role("button", name="列入名单").click()
    floor.get_by_role("button", name=f"请{seat}号代表发言").first.click()
    with page.expect_popup() as opened:
        floor.get_by_text("打开投影页面").click()
    screen = opened.value
    screen.get_by_text(f"{seat}号代表").wait_for()
    floor.get_by_role("button", name="暂停计时").click()
    screen.get_by_text("暂停").wait_for()
    left = screen.get_by_role("timer").inner_text()
    check(screen)
    expect(screen.get_by_role("timer")).to_have_text(left)
    people.select_option(index=0)
    page.get_by_label("意见", exact=True).fill("赞成, 但须保证居民通行。")
    page.get_by_role("button", name="记录意见").click()
    floor.get_by_role("button", name="结束发言").click()


def commission(page: Page, text: str) -> None:
    """Give a department something to do."""
    section = page.get_by_role("region", name="下一步")
    section.get_by_role("button", name="添加一项").click()
    section.get_by_label("要办的事").fill(text)
    section.get_by_role("button", name="类别", exact=True).click()
    page.get_by_role("combobox").fill("1101")
    page.get_by_role("option").first.click()
    section.get_by_text("办完后由段南沟第一网格的网格员核查").click()
    section.get_by_label("网格", exact=True).select_option(label="段南沟第二网格")
    take(page, "交办")
