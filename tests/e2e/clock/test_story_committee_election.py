"""A community of 4,000 elects its committee on paper, from the election committee to the new director's desk.

People act in browsers. The API only fills the register, casts three online ballots and tells the times.
"""

import re
import secrets
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from itertools import chain, cycle, product
from pathlib import Path
from urllib.parse import urlsplit
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from contracts.registry.events import Tier
from demo.district.people import make_phone
from services.registry.places import reference_data
from tests.e2e.ballot_boxes import (
    Sheet,
    add_polling_place,
    box_of,
    boxes_of,
    enter_twice,
    move_clock_to,
    pick_elector,
    submit_sheet,
    submitted_forms,
    type_sheet,
)
from tests.e2e.committee import assert_plain, printed
from tests.e2e.conftest import District
from tests.e2e.desk import DESK, check, open_desk, reload_with_draft, sidebar
from tests.e2e.district import eventually
from tests.e2e.neighbourhood import CLERK, COMMITTEE, DISPATCHER, Neighbourhood, made, state_when
from tests.e2e.neighbours import sign_in_by_code, signed_in
from tests.e2e.phone import SIZE, Handset, handset
from tests.support.cells import own_cell, start

pytestmark = pytest.mark.extended

ELECTORS, MOST_FORMS = 4_000, 12
CHAIR, SECOND = "欧阳明", "司马兰"
PRESIDING = (CHAIR, SECOND, "上官平")
DIRECTOR, LOSER = "诸葛红", "夏侯刚"
TIED = ("尉迟芳", "公孙亮")
CANDIDATES = {
    "主任": (DIRECTOR, LOSER),
    "副主任": ("皇甫军", "令狐燕"),
    "委员": ("慕容梅", "长孙杰", *TIED),
}
WRITE_IN, GIVER, PROXY = "宇文清", "端木远", "端木近"
ONLINE = ("东方一", "东方二", "东方三")
HOUSEBOUND = tuple(f"南宫{each}" for each in "福禄寿喜康宁安泰和顺祥")
CAST = (*PRESIDING, *chain(*CANDIDATES.values()), WRITE_IN, GIVER, PROXY, *ONLINE, *HOUSEBOUND)
PHONES = {name: make_phone(900_000 + index) for index, name in enumerate(CAST)}

CENTRE, SCHOOL, LOBBY, MOBILE = "社区服务中心", "段南沟小学", "六区门厅", "上门票箱"
FIRST_ROUND = {
    MOBILE: Sheet(issued=10, returned=10, votes=(7, 3, 6, 4, 9, 8, 5, 5)),
    CENTRE: Sheet(
        issued=902,
        returned=900,
        invalid=6,
        blank=4,
        votes=(552, 301, 516, 338, 774, 712, 480, 499),
        write_ins={WRITE_IN: 14},
    ),
    SCHOOL: Sheet(
        issued=1600,
        returned=1600,
        invalid=11,
        blank=9,
        votes=(980, 521, 916, 600, 1375, 1264, 881, 850),
        write_ins={WRITE_IN: 9},
    ),
    LOBBY: Sheet(
        issued=600, returned=600, invalid=2, blank=3, votes=(369, 196, 345, 226, 518, 476, 321, 333)
    ),
}
# The six papers of the mobile box are counted with those of the centre.
RUN_OFF = {
    CENTRE: Sheet(issued=806, returned=806, invalid=4, votes=(450, 352)),
    SCHOOL: Sheet(issued=1400, returned=1400, blank=5, votes=(760, 635)),
    LOBBY: Sheet(issued=500, returned=500, votes=(240, 260)),
}


@pytest.fixture(scope="module")
def district(tmp_path_factory: pytest.TempPathFactory) -> Iterator[District]:
    """A cell apart, since the story replaces the committee that other tests sign in as."""
    with own_cell("election") as cell:
        start(cell)
        yield District(cell, tmp_path_factory.mktemp("photos"))


class Story(Neighbourhood):
    """The election so far, and the windows that are open on it."""

    chair: Page
    second: Page
    path: str

    def __init__(self, district: District, browser: Browser, folder: Path) -> None:
        super().__init__(district, [])
        self.browser, self.folder = browser, folder
        self.windows = ExitStack()

    def window(self, viewport: dict[str, int]) -> Handset:
        new = handset(self.browser, self.district.base, viewport=viewport, service_workers="block")
        return self.windows.enter_context(new)

    def resident(self, name: str, viewport: dict[str, int] = SIZE) -> Page:
        """Sign somebody in by their phone number, and open the election's page."""
        window = self.window(viewport)
        sign_in_by_code(window, self.district, PHONES[name])
        return window.open(self.path)

    def staff(self, login: str, path: str) -> Page:
        return self.windows.enter_context(open_desk(self.browser, self.district.base, login, path))

    @property
    def vote(self) -> str:
        """The path of the latest round."""
        return f"/votes/{self.clerk.get(self.path).json()['rounds'][-1]['vote_id']}"

    def wait_until(self, moment: str, state: str) -> None:
        """Move the clock to a time of the latest round."""
        move_clock_to(self.district, self.clerk.get(self.vote).json()[moment])
        state_when(self, self.vote, state)

    def print(self, button: str, name: str, within: Locator | None = None) -> str:
        return printed(self.chair, button, self.folder / f"{name}.pdf", within=within)

    def pages_of(self, name: str) -> int:
        return len(re.findall(rb"/Type /Page\b", (self.folder / f"{name}.pdf").read_bytes()))

    def look(self, page: Page, name: str) -> None:
        """Check a screen, and keep its picture beside the print-outs."""
        page.screenshot(path=self.folder / f"{name}.png", full_page=True)
        check(page)
        assert_plain(page)


@pytest.fixture
def story(district: District, browser: Browser, tmp_path: Path) -> Iterator[Story]:
    new = Story(district, browser, tmp_path)
    with new.windows:
        yield new


def next_step(page: Page, heading: str) -> Locator:
    section = page.get_by_role("region", name="下一步")
    section.get_by_role("heading", name=heading, exact=True).wait_for()
    return section


def fill_the_register(story: Story) -> None:
    """Import adults into four empty grids, two to a home, until the community has 4,000."""
    missing = ELECTORS - story.clerk.get("/rolls/preview").json()["adults"]
    places = reference_data.read().places
    homes = [each.code for each in places if each.tier is Tier.HOUSEHOLD and each.code > "c02-g03"]
    crowd = product(
        "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗",
        "建秀桂志玉海晓丽文春永国德金凤",
        "英兰强梅燕明华斌生福珍平芳伟",
    )
    others = map("".join, crowd)
    # Each of the cast heads a household, so that no two of them are relatives.
    names = [*chain(*zip(CAST, others, strict=False)), *others][:missing]
    rows = [
        f"{homes[index // 2]},{relation},{name},19{50 + index % 45}-03-02,{PHONES.get(name, '')}"
        for index, (name, relation) in enumerate(zip(names, cycle(("户主,女", "配偶,男"))))
    ]
    content = "\n".join(["户编码,与户主关系,性别,姓名,出生日期,手机号", *rows]).encode()
    begun = story.clerk.hand_in("/people/import-jobs", content, kind="persons").json()
    job = f"/people/import-jobs/{begun['import_id']}"
    ended = eventually(lambda: story.clerk.get(job).json(), lambda each: each["state"] in ("done", "refused"))
    assert ended["new"] == missing, ended


def record_the_election_committee(story: Story) -> Page:
    centre = story.staff(DISPATCHER, "/desk/elections")
    centre.get_by_text("为社区登记选举委员会").click()
    centre.get_by_role("combobox", name="社区").select_option("c02")
    for name in PRESIDING:
        pick_elector(centre, "添加成员", name)
    centre.get_by_role("button", name="登记选举委员会").click()
    next_step(centre, "确定选举办法")
    story.path = urlsplit(centre.url).path
    centre.get_by_text("帮助登录").last.click()
    centre.get_by_role("button", name="生成邀请").click()
    assert PRESIDING[-1] in printed(centre, "打印邀请", story.folder / "member-invitation.pdf")
    story.chair, story.second = story.resident(CHAIR, DESK), story.resident(SECOND)
    return centre


def publish_and_freeze_the_roll(story: Story) -> None:
    form = next_step(story.chair, "确定选举办法")
    form.get_by_label("副主任人数").fill("1")
    form.get_by_label("委员人数").fill("3")
    form.get_by_label("选举日").fill(story.at(days=30)[:10])
    form.get_by_role("button", name="确定并公布名册").click()
    story.chair.get_by_text(f"选民名册（{ELECTORS}）").wait_for()
    assert GIVER in story.print("打印名册", "roll")
    story.pass_days(5.1)
    story.chair.reload()
    next_step(story.chair, "锁定选民名册").get_by_role("button", name="锁定名册").click()


def name_the_candidates(story: Story) -> None:
    form = next_step(story.chair, "公布候选人")
    for post, names in CANDIDATES.items():
        for name in names:
            pick_elector(form, f"添加{post}候选人", name)
            form.get_by_label(f"{name}由谁提名").select_option("party")
    form.get_by_role("button", name="公布候选人").click()


def plan_the_boxes(story: Story) -> None:
    page = story.chair
    page.get_by_role("button", name="设置票箱").click()
    page.get_by_label("投票站地点").fill(CENTRE)
    add_polling_place(page, SCHOOL, ["段南沟第四网格", "段南沟第五网格"])
    add_polling_place(page, LOBBY, ["段南沟第六网格"])
    page.get_by_role("button", name="保存票箱").click()
    page.get_by_role("button", name="调整票箱").click()
    page.get_by_role("button", name="添加流动票箱").click()
    page.get_by_label("流动票箱名称").fill(MOBILE)
    for name in HOUSEBOUND:
        pick_elector(page, "添加需要上门的选民", name)
    story.look(page, "plan")
    page.get_by_role("button", name="保存票箱").click()
    expect(box_of(page, MOBILE)).to_contain_text(f"名册共{len(HOUSEBOUND)}票")
    expect(box_of(page, SCHOOL)).to_contain_text("名册共2000票")


def give_notice(story: Story, name: str, *, is_online: bool) -> None:
    form = next_step(story.chair, "发布选举公告")
    form.get_by_label("此前也可以用手机投票").set_checked(is_online)
    form.get_by_role("button", name="发布公告").click()
    next_step(story.chair, "等待投票")
    assert SCHOOL in story.print("打印公告", f"{name}-notice")
    assert TIED[0] in story.print("打印选票", f"{name}-ballot-paper")
    assert story.pages_of(f"{name}-ballot-paper") == 1


def record_a_proxy(story: Story) -> None:
    page = story.chair
    page.locator("summary", has_text="委托投票").click()
    pick_elector(page, "委托人", GIVER)
    pick_elector(page, "受托人", PROXY)
    assert PROXY in story.print("打印委托书", "proxy")
    page.get_by_role("button", name="登记委托").click()
    page.get_by_text(f"{GIVER}委托{PROXY}").wait_for()


def vote_online(story: Story) -> None:
    story.wait_until("opens_at", "open")
    vote = story.vote
    codes = {each["name"]: each["code"] for each in story.clerk.get(vote).json()["candidates"]}
    choice = [codes[names[0]] for names in CANDIDATES.values()]
    for name in ONLINE:
        voter = signed_in(story.district, PHONES[name])
        (entitlement,) = voter.get(f"{vote}/entitlements").json()["items"]
        ballot = {"ballot_id": str(uuid4()), "choice": choice, "nonce": secrets.token_hex(32)}
        made(voter, f"{vote}/ballots", {**ballot, "entitlement_id": entitlement["entitlement_id"]})
    story.wait_until("online_until", "open")


def print_the_lists(story: Story) -> None:
    """Everybody who has not voted online is on exactly one list."""
    lines = {}
    for number, box in enumerate((CENTRE, SCHOOL, LOBBY, MOBILE), start=1):
        row = box_of(story.chair, box)
        assert box in story.print("打印计票单", f"tally-sheet-{number}", row)
        assert story.pages_of(f"tally-sheet-{number}") == 1
        assert "第2版" in story.print("打印签到名册", f"signing-list-{number}", row)
        lines[box] = story.chair.locator(".print-out tbody tr").all_text_contents()
    assert story.pages_of("signing-list-2") <= len(lines[SCHOOL]) / 25
    everybody = [line for each in lines.values() for line in each]
    assert len(everybody) == ELECTORS - len(ONLINE)
    assert not any(name in line for name in ONLINE for line in everybody)
    assert [sum(name in line for line in lines[MOBILE]) for name in HOUSEBOUND] == [1] * len(HOUSEBOUND)
    assert sum(f"{GIVER}{PROXY}" in line for line in lines[CENTRE]) == 1


def mistype_and_correct(story: Story, clerk: Page) -> None:
    """One slip of the finger breaks the arithmetic. Another passes it, and the second entry finds it."""
    sheet = FIRST_ROUND[SCHOOL]
    row = type_sheet(clerk, SCHOOL, replace(sheet, returned=1660, votes=(908, *sheet.votes[1:])))
    expect(row).to_contain_text("收回1660张，比发出的1600张多60张")
    story.look(clerk, "entry")
    reload_with_draft(clerk, WRITE_IN)
    row.get_by_role("button", name="录入计票单").click()
    expect(row.get_by_label("收回选票")).to_have_value("1660")
    row.get_by_label("收回选票").fill("1600")
    submit_sheet(row, photo=story.district.photo)
    other = type_sheet(story.second, SCHOOL, sheet)
    story.look(story.second, "entry-on-a-phone")
    submit_sheet(other)
    expect(row).to_contain_text(f"不一致的是：主任：{DIRECTOR}。")
    assert "980" not in row.inner_text()
    row.get_by_role("button", name="修改我的录入").click()
    row.get_by_label(DIRECTOR).fill("980")
    submit_sheet(row)
    expect(row).to_contain_text("已确定")


def announce(story: Story, projector: Page, name: str) -> str:
    """Announce the result, and return the printed report."""
    expect(projector.get_by_role("status")).to_have_text("已完成4/4个票箱")
    assert TIED[0] not in projector.inner_text("body")
    story.chair.get_by_role("form", name="待宣布的结果").wait_for()
    story.look(story.chair, f"{name}-preview")
    story.chair.get_by_role("button", name="宣布结果").click()
    expect(projector.locator("main")).to_contain_text("选举有效")
    story.look(projector, f"{name}-projector")
    assert projector.evaluate("() => document.documentElement.scrollHeight <= innerHeight")
    return story.print("打印结果报告单", f"{name}-report", boxes_of(story.chair))


def open_projector(story: Story) -> Page:
    """Open the projector's page on a computer on which nobody is signed in."""
    link = story.chair.get_by_role("link", name="打开投影页面").first.get_attribute("href")
    return story.window({"width": 1280, "height": 720}).open(str(link))


def count_the_first_round(story: Story, clerk: Page) -> None:
    projector, photo = open_projector(story), story.district.photo
    with submitted_forms(story.chair, story.second, clerk) as forms:
        story.wait_until("closes_at", "closed")
        for box in (MOBILE, CENTRE):
            enter_twice(story.second, story.chair, box, FIRST_ROUND[box], photo=photo)
        expect(projector.get_by_role("status")).to_have_text("已完成2/4个票箱")
        story.look(projector, "projector-progress")
        mistype_and_correct(story, clerk)
        enter_twice(clerk, story.chair, LOBBY, FIRST_ROUND[LOBBY], photo=photo)
        report = announce(story, projector, "first")
    assert 2 * len(FIRST_ROUND) < len(forms) <= MOST_FORMS, forms
    assert "无效票和空白票共35张" in report
    assert f"{DIRECTOR}\t1911票\t当选" in report
    assert f"{WRITE_IN}（另选）\t23票" in report
    assert f"{'、'.join(TIED)}票数相同" in report
    assert story.clerk.get(f"{story.vote}/bundle/notice").json()["digest"] in report


def answer_the_losers_objection(story: Story, centre: Page) -> None:
    loser = story.resident(LOSER)
    loser.get_by_text("对结果提出异议").click()
    loser.locator("#objection").fill("小学票箱录了两遍才对上，请核查。")
    loser.locator("form:has(#objection) button").click()
    loser.get_by_text("录了两遍才对上").wait_for()
    story.chair.reload()
    next_step(story.chair, "另行选举")
    assert "录了两遍" not in story.chair.inner_text("body")
    centre.goto(f"{story.district.base}{story.path}")
    box_of(centre, SCHOOL).get_by_text("查看计票单").click()
    photo = box_of(centre, SCHOOL).get_by_role("link", name="计票单照片1").get_attribute("href")
    assert centre.evaluate("async address => (await fetch(address)).status", photo) == 200
    centre.get_by_role("button", name="答复异议").click()
    centre.get_by_text("否", exact=True).click()
    centre.locator("[data-field=reason] textarea").fill("已核对签字的计票单，票数无误。")
    story.look(centre, "district")
    centre.get_by_role("button", name="答复异议").last.click()
    loser.get_by_text("票数无误").wait_for()


def hold_the_run_off(story: Story) -> None:
    story.chair.get_by_role("button", name="发起另行选举").click()
    give_notice(story, "run-off", is_online=False)
    projector, photo = open_projector(story), story.district.photo
    story.wait_until("closes_at", "closed")
    story.second.reload()
    with submitted_forms(story.chair, story.second) as forms:
        box_of(story.second, MOBILE).get_by_role("button", name="并箱").click()
        story.second.get_by_role("button", name="记录并箱").click()
        expect(box_of(story.chair, MOBILE)).to_contain_text(f"已并入{CENTRE}")
        for box, sheet in RUN_OFF.items():
            enter_twice(story.second, story.chair, box, sheet, photo=photo)
        assert f"{TIED[0]}\t1450票\t当选" in announce(story, projector, "run-off")
    assert len(forms) <= MOST_FORMS, forms
    recount(story, projector)


def recount(story: Story, projector: Page) -> None:
    row = box_of(story.chair, LOBBY)
    row.get_by_role("button", name="重新计票").click()
    row.get_by_label("理由").fill("监票人发现两叠选票放反了。")
    row.get_by_role("button", name="重新计票").click()
    expect(projector.get_by_role("status")).to_have_text("已完成3/4个票箱")
    expect(row).to_contain_text("待重新计票")
    corrected = replace(RUN_OFF[LOBBY], votes=(260, 240))
    enter_twice(story.second, story.chair, LOBBY, corrected, photo=story.district.photo)
    row.get_by_text("重新计票前的数字").click()
    expect(row.locator("details[open]").last).to_contain_text(f"{TIED[0]}240")
    report = announce(story, projector, "recount")
    assert f"{TIED[0]}\t1470票\t当选" in report
    assert "放反了" in report


def certify_and_take_office(story: Story) -> None:
    story.pass_days(15.1)
    story.chair.reload()
    for name in ("第一轮", "另行选举"):
        with story.chair.expect_response("**/certification") as sent:
            next_step(story.chair, f"确认{name}的结果").get_by_role("button", name="确认结果").click()
        assert sent.value.ok
        story.chair.reload()
    story.chair.once("dialog", lambda question: question.accept())
    story.chair.get_by_role("button", name="登记就职").click()
    assert TIED[0] in story.print(f"打印通知书 {TIED[0]}", "invitation")


def sign_in_as_director(story: Story) -> None:
    page = story.resident(DIRECTOR, DESK)
    page.goto(story.district.base)
    page.get_by_role("link", name="您已当选居委会成员").click()
    page.get_by_role("button", name="领取我的工作账号").click()
    page.locator("input[type=password]").fill("桥头的路灯今晚都亮了2027")
    page.locator("button.main").click()
    expect(sidebar(page)).to_contain_text("议事")
    page.goto(f"{story.district.base}{story.path}")
    expect(page.locator("main")).to_contain_text("工作移交")
    story.look(page, "new-director")


def test_four_thousand_electors_get_a_new_committee_with_at_most_twelve_forms_on_the_night(
    story: Story,
) -> None:
    fill_the_register(story)
    centre = record_the_election_committee(story)
    publish_and_freeze_the_roll(story)
    name_the_candidates(story)
    plan_the_boxes(story)
    give_notice(story, "first", is_online=True)
    record_a_proxy(story)
    vote_online(story)
    print_the_lists(story)
    story.second.reload()
    count_the_first_round(story, story.staff(CLERK, f"/desk/papers#{story.vote.removeprefix('/votes/')}"))
    answer_the_losers_objection(story, centre)
    hold_the_run_off(story)
    certify_and_take_office(story)
    sign_in_as_director(story)
    outgoing = story.district.person(COMMITTEE)
    eventually(lambda: outgoing.get("/rolls/preview").status_code, lambda status: status in (401, 403))
