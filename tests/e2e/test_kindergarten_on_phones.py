"""The kindergarten by the law of 2026, decided by forty households: from a wish to two cases.

The committee's steps are taken over HTTP here; test_desk_votes.py takes them at the desk. Four households
have a browser, whose open pages are not loaded again: they hear what the committee does.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.deciding import Hearing
from tests.e2e.district import eventually
from tests.e2e.estate import Estate, choose, estate, press
from tests.e2e.neighbours import heads_of
from tests.e2e.phone import add_photos, handset, has_no_barriers
from tests.e2e.test_kindergarten import (
    ACTIONS,
    GRID,
    PRESCHOOL,
    cast,
    counted,
    drafted,
    made,
    noticed,
    refused,
)

pytestmark = [pytest.mark.slow, pytest.mark.extended]

HOUSEHOLDS, INTERESTED = 40, 4
TITLE = "小区内兴办幼儿园"
NOT_DRAWN = "这次没有抽中您"


@pytest.fixture
def people(district: District, browser: Browser) -> Iterator[Estate]:
    with estate(district, browser, heads_of(GRID, at_most=HOUSEHOLDS)) as people:
        yield people


def test_forty_households_decide_on_a_kindergarten(people: Estate) -> None:
    topic = wished(people)
    heard(people, topic)
    first = noticed(people, drafted(people, topic))
    (page,) = voted(people, first, 1)
    assert counted(people, first) == "failed_quorum"
    page.get_by_text("参加人数不够，没有作出决定").wait_for()

    second = noticed(people, drafted(people, topic, repeats=first.rpartition("/")[2]))
    page, *_, last = voted(people, second, HOUSEHOLDS)
    assert counted(people, second) == "preliminary"
    made(people.committee, f"{second}/publication", {})
    last.locator("summary").first.click()
    recounted(people, second, receipt=last.locator("code").inner_text())
    objected(people, second, page)
    found_by_a_department(people, second)


def wished(people: Estate) -> str:
    """One resident proposes it, and neighbours support it."""
    (page,) = people.open("/topics/new")
    page.locator("option[value=public_facility]").wait_for(state="attached")
    page.select_option("#subject", "public_facility")
    page.fill("#title", TITLE)
    page.fill("#text", "小区适龄儿童较多，建议利用闲置的锅炉房旧址兴办一所幼儿园。")
    with page.expect_response(lambda answer: answer.request.method == "POST") as sent:
        page.get_by_role("button", name="提出").click()
    topic = f"/topics/{sent.value.json()['topic_id']}"
    pages = people.open(topic, INTERESTED)
    press(pages, "附议")
    for page in pages:
        page.get_by_text("您已附议").wait_for()
    pages[0].get_by_role("button", name="撤回议题").wait_for()
    assert pages[1].get_by_role("button", name="撤回议题").count() == 0
    return topic


def heard(people: Estate, topic: str) -> None:
    """Four sign up for three seats. Those who are drawn come; one of them speaks, and is answered."""
    hearing = Hearing(people, topic_id=topic.rpartition("/")[2], title=TITLE)
    path, committee = hearing.path, people.committee
    assert committee.get(topic).json()["supporters"] == INTERESTED
    must_wait(people, topic)
    pages = people.open(path, INTERESTED)
    for number, page in enumerate(pages):
        page.get_by_text(("这事和我直接有关", "关心这事的居民")[number % 2], exact=True).click()
        page.get_by_text(("赞成", "反对")[number % 2], exact=True).click()
    has_no_barriers(pages[0])
    press(pages, "报名")
    for page in pages:
        page.get_by_text("到会时报姓名签到").wait_for()
    people.pass_days(1.1)
    made(committee, f"{path}/seats", {"public_value": "03 08 17 21 25 32 + 05"})
    drawn = [number for number, page in enumerate(pages) if is_drawn(page)]
    assert len(drawn) == INTERESTED - 1
    people.step(path, "begin_check_in")
    people.pass_days(9)
    for number in drawn:
        (own,) = people.residents[number].get(f"{path}/registrations").json()["items"]
        made(people.clerk, f"{path}/check-ins", {"code": own["code"]})
    people.step(path, "open")

    speaker, page = people.residents[drawn[0]], pages[drawn[0]]
    page.get_by_role("button", name="申请发言").click()
    page.get_by_text("下一个就是您").wait_for()
    add_photos(page, people.district.photo)
    page.get_by_role("button", name="提交", exact=True).click()
    eventually(lambda: committee.get(path).json()["evidence"], bool)
    (own,) = speaker.get(f"{path}/registrations").json()["items"]
    opinion = {"registration_id": own["registration_id"], "text": "赞成兴办, 但须保证居民通行。"}
    made(people.clerk, f"{path}/opinions", opinion)
    people.step(path, "close")
    made(people.clerk, f"{path}/minutes", {"text": "听证会笔录: 到会代表三人。"})
    signing = [pages[number] for number in drawn]
    for each in signing:
        each.get_by_text("听证会笔录: 到会代表三人。").wait_for()
    press(signing, "属实，签署")
    for each in signing:
        each.get_by_text("您已签署笔录").wait_for()
    hearing.report()
    page.get_by_text("采纳该意见。").wait_for()
    page.get_by_text("您的意见").wait_for()
    has_no_barriers(page)
    people.step(path, "to_assembly", "提交居民会议讨论决定。")


def must_wait(people: Estate, topic: str) -> None:
    """Nothing is decided on such a subject before it was heard."""
    early = drafted(people, topic)
    made(people.committee, f"{early}/study", {"studied_on": people.at()[:10], "text": "同意提交表决。"})
    assert refused(people.committee, f"{early}/rule", {"rule": "CN-2026.residents"}) == "hearing_required"
    made(people.committee, f"{early}/voiding", {"reason": "须先举行听证会。"})


def is_drawn(page: Page) -> bool:
    said = page.get_by_text("号代表").or_(page.get_by_text(NOT_DRAWN)).first
    return said.inner_text() != NOT_DRAWN


def voted(people: Estate, vote: str, households: int) -> list[Page]:
    """So many households choose yes, and cast their ballots in the same moment, four of them on phones."""
    pages = people.open(vote, min(households, INTERESTED))
    for page in pages:
        choose(page, "同意")
    press(pages, "投出")
    with ThreadPoolExecutor(households) as others:
        list(
            others.map(
                lambda who: cast(people, vote, [who], "yes"), people.residents[len(pages) : households]
            )
        )
    for page in pages:
        page.get_by_role("heading", name="已经投出").wait_for()
    return pages


def recounted(people: Estate, vote: str, *, receipt: str) -> None:
    """Somebody without an account recounts the published ballots without a network, and finds a receipt."""
    bundle = eventually(lambda: people.committee.get(f"{vote}/bundle"), lambda answer: answer.ok)
    assert len(json.loads(bundle.content)["ballots"]) == HOUSEHOLDS
    phone = handset(people.browser, people.district.base, service_workers="block")
    page = people.windows.enter_context(phone).open("/recount")
    page.get_by_role("heading", name="自己算一遍").wait_for()
    page.context.set_offline(offline=True)
    file: Any = {"name": "bundle.json", "mimeType": "application/json", "buffer": bundle.content}
    page.locator("input[type=file]").set_input_files([file])
    expect(page.get_by_role("heading", level=1)).to_have_text("结果一致：表决通过")
    page.get_by_text("还没有和公示栏、您的回执核对").click()
    page.fill("#receipt", receipt)
    page.get_by_role("button", name="再核对").click()
    expect(page.get_by_role("listitem").filter(has_text="您的回执")).to_contain_text("计入了结果：同意")


def objected(people: Estate, vote: str, page: Page) -> None:
    """A resident objects to the result, which is certified once the objection is answered."""
    page.get_by_text("对结果提出异议").click()
    page.fill("#objection", "计票人数有误, 请重新计票。")
    has_no_barriers(page)
    page.get_by_role("button", name="提交").click()
    page.get_by_text("还没有答复").or_(page.get_by_text("前答复")).wait_for()
    people.pass_days(15)
    certification = {"items": ACTIONS}
    assert refused(people.committee, f"{vote}/certification", certification) == "objections_open"
    (objection,) = people.committee.get(f"{vote}/objections").json()["items"]
    answer = {"upheld": False, "reason": "经核对选票与名册, 计票无误。"}
    made(people.committee, f"{vote}/objections/{objection['objection_id']}/answer", answer)
    certified = made(people.committee, f"{vote}/certification", certification)
    assert (certified["state"], len(certified["cases"])) == ("certified", len(ACTIONS))
    page.get_by_text("经核对选票与名册, 计票无误。").wait_for()
    page.get_by_text("已通过").wait_for()


def found_by_a_department(people: Estate, vote: str) -> None:
    """What was decided is a case now, and the education bureau has its order."""
    work = people.work_of(vote.rpartition("/")[2])
    case_id = next(str(each["case_id"]) for each in work if each["category"] == PRESCHOOL)
    order = people.order_of(case_id)
    officer = people.district.person(f"officer-{order['department'].lower()}")
    page = people.phone_of(officer).open()
    page.locator(f"a[href='/orders/{order['order_id']}']").wait_for()
