"""Winners collect their accounts and record the handover; an assembly chooses supervisors and appraises."""

import re
from uuid import UUID, uuid4

import pytest
from playwright.sync_api import expect

from chassis.context import Context
from chassis.local_time import to_local_day
from contracts.governance.events import CommitteeElected, ElectedMember
from contracts.governance.views.elections import Post
from tests.e2e.committee import printed
from tests.e2e.conftest import District
from tests.e2e.desk import DESK, check, open_desk
from tests.e2e.district import eventually
from tests.e2e.neighbourhood import COMMITTEE, Neighbourhood, made
from tests.e2e.neighbours import signed_in
from tests.e2e.phone import WAIT_MS, handset, has_no_barriers
from tests.e2e.planting import new_phone
from tests.support.cells import own_cell, start
from tests.support.patience import patient_database

pytestmark = pytest.mark.extended

WINNERS = {"欧阳晓峰": Post.DIRECTOR, "司马红梅": Post.DEPUTY, "上官立新": Post.MEMBER}
SUPERVISORS = ("诸葛桂芳", "东方大年", "慕容秀英")
PASSWORD = "kettle walnut lantern"


@pytest.fixture(scope="module")
def district(tmp_path_factory):
    """A cell apart, since the demo's committee loses its rights."""
    with own_cell("office") as cell:
        start(cell)
        yield District(cell, tmp_path_factory.mktemp("photos"))


def settle(district, name):
    """Put somebody on record, and return them signed in."""
    phone, home = (
        new_phone(),
        {"household": "c02-g02-s11-d1-h101", "since": "2012-06-01", "relation": "other"},
    )
    made(
        district.person("clerk-c02"),
        "/people",
        {"name": name, "birthday": "1960-03-07", "phone": phone, **home},
    )
    return signed_in(district, phone)


def id_of(person):
    return UUID(person.get("/me").json()["account"]["account_id"])


def put_in_office(district, people):
    """Publish the last event of an election, without holding one."""
    database, key = (
        patient_database(district.database("governance"), source="governance", pool_size=1),
        uuid4(),
    )
    with database.writing(Context.for_system()) as uow:
        event = CommitteeElected(
            election_id=key,
            community="c02",
            members=tuple(
                ElectedMember(person_id=id_of(people[n]), post=post) for n, post in WINNERS.items()
            ),
            presiding=(id_of(people[SUPERVISORS[0]]),),
            is_by_election=False,
            first_day=to_local_day(uow.now),
            at=uow.now,
        )
        uow.outbox.event(event, subject=str(key), sequence=1, ordering_key=str(key))
    database.close()


def hold_assembly(district):
    """Let the outgoing committee hold an assembly that passes its point; return its id."""
    committee, people = district.person(COMMITTEE), Neighbourhood(district, [])
    convening = {
        "rule": "CN-2026.residents",
        "title": "年度居民会议",
        "venue": "社区活动室",
        "held_at": people.at(days=11),
        "counts": {"n": 500},
        "counts_reason": "还有住户没有登记。",
        "confirmed": True,
        "agenda": [{"question": "是否同意居务监督委员会人选?"}],
    }
    key = made(committee, "/assemblies", convening)["assembly_id"]
    path = f"/assemblies/{key}"
    people.pass_days(11.1)
    made(committee, f"{path}/attendance", {"present": 300})
    people.step(path, "open")
    point = committee.get(path).json()["agenda"][0]["point_id"]
    decided = {"text": "同意人选。", "owner": "居委会", "due_on": people.at(days=60)[:10]}
    made(committee, f"{path}/agenda/{point}/hands", {"yes": 280, "no": 20, "abstain": 0, **decided})
    people.step(path, "close")
    return key


def open_as(window, person):
    window.use_session(person.token)
    return window.open("/")


def print_letter(page, folder):
    page.get_by_role("link", name="有当选人还没有启用账号").click()
    letter = printed(page, "打印通知书 司马红梅", folder / "letter.pdf")
    assert "副主任" in letter
    assert "simahongmei" in letter
    expect(page.get_by_text(f"{SUPERVISORS[0]}打印了通知书")).to_be_visible()
    has_no_barriers(page)


def collect_account(page):
    page.get_by_role("link", name="您已当选居委会成员").click()
    page.get_by_role("button", name="领取我的工作账号").click()
    page.get_by_text("ouyangxiaofeng").wait_for()
    page.locator("input[type=password]").fill(PASSWORD)
    page.locator("form button.main").click()


def record_handover(page):
    expect(page.get_by_role("button", name="工作移交")).to_contain_text("6项未接收", timeout=WAIT_MS)
    page.get_by_role("button", name="工作移交").click()
    page.get_by_role("link", name="登记移交").click()
    page.get_by_role("button", name="登记 印章").click()
    page.get_by_label("说明").fill("公章、财务章各一枚")
    page.get_by_role("button", name="保存").click()
    page.get_by_role("heading", name="工作移交 · 1/6").wait_for()
    page.get_by_role("button", name="登记 资产").click()
    page.get_by_label("已如数接收").uncheck()
    page.get_by_label("说明").fill("还缺一台打印机")
    page.get_by_role("button", name="保存").click()
    page.get_by_text("未接收 · 还缺一台打印机").wait_for()
    check(page)


def record_supervisors(page):
    page.get_by_role("button", name="登记成员").click()
    page.get_by_label("推选他们的会议").select_option(index=1)
    for name in ("上官立新", *SUPERVISORS):
        page.get_by_label("添加成员").fill(name)
        page.get_by_role("button", name=re.compile(f"^{name}")).click()
    page.get_by_role("button", name="保存").click()
    page.get_by_text("居委会成员不能担任").wait_for()
    check(page)
    page.get_by_role("button", name="移除 上官立新").click()
    page.get_by_role("button", name="保存").click()
    page.get_by_text(" · ".join(SUPERVISORS)).wait_for()


def record_appraisal(page):
    page.get_by_text("民主评议", exact=True).click()
    page.get_by_label("进行评议的会议").select_option(index=1)
    page.get_by_role("button", name="登记民主评议").click()
    for name in WINNERS:
        page.get_by_role("group", name=name).get_by_label("称职", exact=True).fill("271")
    has_no_barriers(page)
    page.locator("form", has_text="基本称职").get_by_role("button", name="保存").click()
    page.get_by_role("button", name="更正评议结果").wait_for()


def test_article_20_a_recall_starts_on_screen(district, browser):
    with open_desk(browser, district.base, COMMITTEE, "/desk/decisions") as page:
        page.get_by_role("button", name="发起议事").click()
        page.get_by_label("要议什么事").fill("罢免一名委员")
        page.get_by_label("属于哪一类").select_option("election")
        page.get_by_role("button", name="下一步").click()
        page.get_by_label("要求罢免的成员").select_option("other")
        page.get_by_label("姓名").fill("钱大年")
        page.get_by_label("每户代表").check()
        page.get_by_label("罢免理由").fill("长期不到岗。")
        page.get_by_label("已核对书面联名").check()
        check(page)
        page.get_by_role("button", name="发起罢免并公布名册").click()
        page.get_by_role("heading", name="罢免居民委员会成员钱大年").wait_for()


def test_a_new_committee_takes_office(district, browser, phone, tmp_path):
    assembly, outgoing = hold_assembly(district), district.person(COMMITTEE)
    people = {name: settle(district, name) for name in (*WINNERS, *SUPERVISORS)}
    payment = {"fund": "work", "amount_fen": 500, "purpose": "慰问", "payee": "王大娘", "to_person": True}
    grant = {"community": "c02", "amount_fen": 100_000, "document": "经费通知"}
    made(district.person("dispatcher"), "/funds/budgets", grant)
    made(outgoing, "/funds/payments", payment | {"document": "收条"})
    put_in_office(district, people)
    eventually(lambda: outgoing.get("/representatives").status_code, lambda status: status == 401)

    supervisor = open_as(phone, people[SUPERVISORS[0]])
    print_letter(supervisor, tmp_path)
    with handset(browser, district.base, viewport=DESK, service_workers="block") as window:
        director = open_as(window, people["欧阳晓峰"])
        collect_account(director)
        record_handover(director)
        record_supervisors(window.open("/desk/organisation#committees"))
        record_appraisal(phone.open("/books/c02"))
        expect(window.open(f"/public/assemblies/{assembly}").get_by_text("称职271票")).to_have_count(3)
        chart = window.open("/public/organisation").locator("li", has_text="主任 欧阳晓峰")
        expect(chart).to_contain_text(" · ".join(SUPERVISORS))

    phone.open("/").get_by_role("link", name="查阅社区账目").click()
    supervisor.get_by_text("王大娘").wait_for()
    has_no_barriers(supervisor)
    told = {
        each["template"]: each["path"]
        for each in district.person("dispatcher").get("/messages", everything="true").json()["items"]
    }
    assert told["committee.took_office"].startswith("/office/")
    with open_desk(browser, district.base, "dispatcher", "/desk/organisation#committees") as page:
        page.get_by_text("还缺一台打印机").wait_for()
        page.get_by_role("button", name="登记离任 上官立新").click()
        page.get_by_label("原因").fill("本人辞职")
        page.get_by_role("dialog").get_by_role("button", name="登记离任").click()
        page.get_by_text("本人辞职").wait_for()
        check(page)
