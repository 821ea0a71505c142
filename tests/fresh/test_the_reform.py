"""Seven communities and a street office become five, and people go on at their desks.

Every process is killed meanwhile; each service in the middle of following the reform.
"""

import re
from datetime import timedelta
from uuid import uuid4

import pytest
import requests
from playwright.sync_api import expect

from demo.district.before_reform import LEADERS, NEW
from gateway.openapi import describe_all_routes
from services.registry.demo import derive_account_id
from tests.e2e.desk import check, open_desk
from tests.e2e.district import eventually
from tests.support import reform

pytestmark = pytest.mark.extended

PAGE = "/desk/organisation"
OFFER, PAYEE, SHOP = "会修电扇和台灯，周六有空", "欧阳大娘", "西门五金店"
DOCUMENT = "依据（文件或凭证）"
# The demo's resident lives in the second community.
SECRETARY, HOME_SECRETARY, COMMITTEE = LEADERS[1], "officer-sfj", "committee-c02"
EVERYBODY = (
    *("resident", "worker-c02-g01", "clerk-c02", COMMITTEE, "committee-c01", LEADERS[0], SECRETARY),
    *("dispatcher", "inspector", "archivist", "operator", "hotline", "officer-cgj", HOME_SECRETARY),
)


@pytest.fixture(scope="module")
def drafted():
    with reform.cell_before_reform() as merger:
        # More than intake moves in one transaction.
        merger.prepare(cases_a_grid=3)
        yield merger


@pytest.fixture(scope="module")
def merger(drafted):
    """The district after its reform, which the first test has carried out unless it was left out."""
    if drafted.get("dispatcher", f"{drafted.reform.path}/file")["public"]["state"] != "in_force":
        drafted.reform.consult(drafted.today)
        drafted.reform.approve()
        drafted.reform.elect("committee", drafted.today, NEW[:1])
        drafted.live_through_kills()
    return drafted


@pytest.fixture(scope="module")
def secrets_kept(merger):
    """A payment to a shop, one to a person, and a member's offer that the secretary has taken up."""
    payment = {"amount_fen": 300_00, "fund": "work", "to_person": False, "document": "记字第1号"}
    merger.post(COMMITTEE, "/funds/payments", payment | {"purpose": "活动室换灯", "payee": SHOP})
    gift = {"purpose": f"慰问{PAYEE}", "payee": PAYEE, "to_person": True}
    merger.post(COMMITTEE, "/funds/payments", payment | gift)
    merger.post("dispatcher", "/party/secretaries", {"account_id": str(derive_account_id(HOME_SECRETARY))})
    merger.post("resident", "/party/offers", {"offer": OFFER, "reach": "周末打电话", "home": "SFJ"})
    (offer,) = merger.get(SECRETARY, "/party")["offers"]
    path = f"/party/offers/{offer['offer_id']}"
    merger.post(SECRETARY, f"{path}/acceptance", {})
    merger.post(SECRETARY, f"{path}/services", {"what": "修电扇", "minutes": 90, "day": str(merger.today)})


def press(page, name):
    page.get_by_role("button", name=name, exact=True).first.click()


def submit(page, answers):
    dialog = page.locator("dialog[open]")
    for label, answer in answers.items():
        dialog.get_by_label(label).first.fill(answer)
    dialog.get_by_role("button", name="保存").click()
    expect(dialog).to_have_count(0)


def decide(page, merger):
    """Edit, publish and approve the plan, and record the first election."""
    expect(page.locator(".figures b")).to_have_text(["150", "150", "105", "18"])
    check(page)
    press(page, "修改方案")
    page.get_by_label("桥头第九网格的去向").wait_for()
    check(page)
    page.get_by_label("名称", exact=True).fill("撤销街道办事处，七个社区整合为五个")
    press(page, "保存并预览")
    press(page, "征求意见")
    submit(page, {"从哪天起可以批准": str(merger.today)})
    press(page, "批准")
    submit(page, {DOCUMENT: "区直管社区试点方案", "居民的意见和处理情况（公开）": "希望保留活动室，已采纳。"})
    press(page, "登记 桥头社区 居民委员会")
    page.get_by_label(merger.get("committee-c01", "/me")["account"]["display_name"]).check()
    submit(page, {DOCUMENT: "选举结果报告单"})


def take_over(page):
    """Sign for a seal, and see in the chart what is still open."""
    press(page, "登记 桥东社区(虚构) 印章")
    submit(page, {"移交人": "原主任", "接收人": "新主任"})
    expect(page.get_by_role("heading", name="交接 · 1 / 14")).to_be_visible()
    page.get_by_role("heading", name="选举").scroll_into_view_if_needed()
    check(page)
    press(page, "组织架构")
    own = page.locator(".columns > li").first
    expect(own).to_contain_text("居民代表尚未选出")
    expect(own).to_contain_text("桥头街道办事处已撤销，正在交接")
    check(page)
    page.get_by_text("谁负责过这里").click()
    page.get_by_label("网格或社区").select_option("c01-g09")
    expect(page.locator("details b")).to_have_text([re.compile("^四矿口社区"), re.compile("^桥头社区")])


def list_public_pages(merger):
    """Return the addresses of the public site that show the reform, each with a text that it must have."""
    shown = {
        "/organisation?": "街道领导2",
        f"{merger.reform.path}?": "3,600",
        "/money?": "110,000.00",
        "/communities/c02?": SHOP,
        f"/figures?cut_on={merger.today - timedelta(days=1)}&": "25",
    }
    return {f"{merger.cell.base}/public{path}": text for path, text in shown.items()}


def read_page_with(text, address):
    """Return a public page once it shows a text. The gateway keeps a page that was read for a while."""

    def shows(page):
        return text in re.sub(r"<[^>]*>", "", page.partition("<main")[2].partition("</main>")[0])

    return eventually(lambda: requests.get(address, timeout=60).text, shows)


def test_a_dispatcher_carries_the_plan_out_and_the_heir_takes_over(browser, drafted):
    base, path = drafted.cell.base, f"{PAGE}#{drafted.reform.path[1:]}"
    with open_desk(browser, base, "dispatcher", path) as page:
        decide(page, drafted)
    drafted.live_through_kills()
    with open_desk(browser, base, "clerk-c01", path) as page:
        take_over(page)
        for address in list_public_pages(drafted):
            page.goto(f"{address}lang=en")
            check(page)


def test_staff_floor_area_and_money_are_conserved(merger):
    reform.check_the_articles_figures(merger)


def test_each_case_is_found_by_its_old_and_its_new_place(merger):
    reform.check_each_case_is_found_by_both_places(merger)


def test_every_service_ends_in_the_new_order_once(merger):
    reform.check_every_service_has_followed_once(merger)


@pytest.mark.usefixtures("secrets_kept")
@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_public_site_shows_the_chart_and_the_money(merger, language):
    for address, text in list_public_pages(merger).items():
        assert PAYEE not in read_page_with(text, f"{address}lang={language}")


@pytest.mark.usefixtures("secrets_kept")
def test_no_route_tells_of_a_members_offer_or_of_a_persons_money_but_to_who_may_know(merger):
    paths = describe_all_routes()["paths"]
    reading = [path for path, operations in paths.items() if "get" in operations and "/changes" not in path]
    (offer,) = merger.get(SECRETARY, "/party")["offers"]
    member, key = str(derive_account_id("resident")), merger.reform.path.rpartition("/")[2]
    known = {"code": "c02", "person_id": member, "account_id": member, "reorganisation_id": key}
    told = {OFFER: set(), offer["offer_id"]: set(), PAYEE: set()}
    with requests.Session() as session:
        for login in (*EVERYBODY, None):
            headers = {"Authorization": f"Bearer {merger.users.token(login)}"} if login else {}
            for path in reading:
                asked = re.sub(r"\{(\w+)\}", lambda found: known.get(found[1]) or str(uuid4()), path)
                answer = session.get(f"{merger.cell.base}{asked}", headers=headers, timeout=60)
                assert answer.status_code < 500, path
                for secret in (each for each in told if each in answer.text):
                    told[secret].add((login, path.removeprefix("/api/v1")))
    members = {("resident", each) for each in ("/party/offers", "/me/data", "/me/data/file")}
    members |= {(SECRETARY, "/party"), (HOME_SECRETARY, "/party")}
    books = {(each, "/communities/{code}/books") for each in (COMMITTEE, "inspector")}
    assert (told[OFFER], told[offer["offer_id"]], told[PAYEE]) == (members, members, books)
    logs = "".join(each.read_text(errors="replace") for each in merger.cell.cell.logs.glob("*.log"))
    assert [each for each in told if each in logs] == []
