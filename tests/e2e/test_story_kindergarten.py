"""The kindergarten on screen, from a topic that has been heard to the assembly and the bureau's order."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.committee import assert_plain
from tests.e2e.conftest import SitDown
from tests.e2e.desk import check
from tests.e2e.district import eventually
from tests.e2e.neighbours import heads_of, signed_in
from tests.e2e.test_kindergarten import COMMITTEE, GRID, PRESCHOOL, Neighbourhood, made
from tests.support import clock

pytestmark = pytest.mark.slow

TITLE, RESOLUTION = "幼儿园事项居民代表会议", "请教育局答复在锅炉房旧址办园的条件。"


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=1)])
    clock.reset(district)


def press(page: Page, button: str, **answers: str) -> None:
    """Fill in fields by their labels, and press a button."""
    for label, text in answers.items():
        page.get_by_label(label).fill(text)
    page.get_by_role("button", name=button, exact=True).click()


def pick(page: Page, field: str, words: str) -> None:
    page.get_by_role("button", name=field, exact=True).click()
    page.keyboard.type(words)
    page.keyboard.press("Enter")


def test_an_assembly_is_held_on_screen_and_its_resolution_reaches_the_bureau(
    people: Neighbourhood, sit_down: SitDown
) -> None:
    topic = people.raised()
    people.heard(topic)
    page = sit_down(COMMITTEE, f"/desk/decisions#topic-{topic.rpartition('/')[2]}")
    expect(page.get_by_role("radio", name="居民会议或代表会议")).to_be_checked()
    page.get_by_role("button", name="下一步").click()
    page.get_by_label("第1项议程").fill("是否在锅炉房旧址兴办幼儿园？")
    press(page, "发布会议通知", 会议名称=TITLE, 地点="活动室", 居民代表人数="45", 居委会成员人数="5")
    page.get_by_label("实到人数").fill("33")
    page.get_by_text("还差1人").wait_for()
    assembly = "/assemblies/" + page.url.partition("#assembly-")[2]
    people.pass_days(12)
    press(page, "登记到会并开会", 实到人数="40")
    press(page, "登记举手表决")
    hands = {"赞成人数": "13", "反对人数": "6", "弃权人数": "3"}
    press(page, "登记举手表决", **hands, 决议内容=RESOLUTION, 办完日期=people.at(days=60)[:10])
    page.get_by_text("赞成13人，占到会人数的32.5%，未过半数，未通过。").wait_for()
    assert_plain(page)
    press(page, "闭会并公示结果")
    page.get_by_text("此后可以确认结果").wait_for()

    made(people.residents[0], f"{assembly}/objections", {"text": "赞成的是三十一人。"})
    page.reload()
    press(page, "答复异议")
    page.get_by_text("是", exact=True).click()
    page.locator("[data-field=answer] textarea").fill("经核对，数字写反了。")
    press(page, "答复异议")
    press(page, "更正票数")
    page.locator("[data-field=reason] textarea").fill("数字写反了。")
    press(page, "更正票数", 赞成人数="31")
    page.get_by_text("赞成31人，占到会人数的77.5%，超过半数，通过。").wait_for()
    check(page)

    people.pass_days(31)
    press(page, "确认结果")
    press(page, "交办")
    pick(page, "网格", "段南沟第二网格")
    pick(page, "类别", PRESCHOOL)
    press(page, "交办")
    page.get_by_role("link", name=RESOLUTION).wait_for()
    (work,) = eventually(
        lambda: people.committee.get(assembly).json()["work"], lambda found: found[0]["case_state"]
    )
    order = people.order_of(work["case_id"])
    assert (order["department"], order["state"]) == ("JYJ", "offered")

    page.goto(f"{people.district.base}/public{assembly}")
    expect(page.locator("main")).to_contain_text(re.compile("应到\\s*50"))
    expect(page.locator("main")).to_contain_text("赞成31人，占到会人数的77.5%，超过半数")
    expect(page.locator("main")).to_contain_text("更正前：到会40人，赞成13人")
