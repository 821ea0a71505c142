"""Neighbours quarrel, and the community takes them to an agreement that is kept."""

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.committee import printed
from tests.e2e.desk import check

pytestmark = pytest.mark.extended

CLERK, DIRECTOR = "clerk-c02", "committee-c02"


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def choose(page: Page, group: str, option: str) -> None:
    page.get_by_role("group", name=group).get_by_text(option, exact=True).click()


def choose_resident(page: Page, party: str, flat: str) -> None:
    field = page.get_by_role("group", name=party, exact=True)
    field.get_by_role("button").click()
    page.get_by_role("dialog").locator("input").fill(flat)
    page.keyboard.press("Enter")
    field.locator("label:has([type=radio])").first.click()


def conclude(page: Page, finding: str, text: str) -> None:
    press(page, "登记调解结果")
    choose(page, "结论", finding)
    page.get_by_label("纠纷主要事实").fill("卫生间渗水，双方对修理费有争议。")
    page.get_by_label("协议内容或未达成的原因").fill(text)
    press(page, "提交结论")
    expect(page.get_by_role("button", name="更正结论")).to_be_visible()


def find_broken(page: Page) -> None:
    press(page, "回访当事人")
    choose(page, "结果", "协议未履行")
    page.get_by_label("情况说明").fill("说好的事一直没有做")
    press(page, "保存记录")
    expect(page.get_by_text("上次的协议没有履行")).to_be_visible()
    expect(page.get_by_role("button", name="打印人民调解口头协议登记表")).to_be_visible()


def test_a_leak_is_mediated_again_until_its_agreement_is_kept(district, sit_down, tmp_path) -> None:
    clerk = sit_down(CLERK, "/desk/window")
    clerk.get_by_role("link", name="登记纠纷调解").click()
    clerk.get_by_label("为什么事起纠纷").fill("楼上卫生间漏水，楼下墙面发霉，两家为修理费争吵。")
    choose_resident(clerk, "甲方", "11-5-402")
    choose_resident(clerk, "乙方", "11-5-502")
    choose(clerk, "有没有人动手", "没有")
    press(clerk, "保存")
    clerk.wait_for_url("**/cases/*")
    path = clerk.url.removeprefix(district.base)
    parties = district.person(CLERK).post(f"{path}/persons", {}).json()["items"]

    mediator = sit_down(DIRECTOR, path)
    press(mediator, "登记当事人和调解员")
    press(mediator, "去掉乙方")
    mediator.get_by_label("乙方", exact=True).fill(f"{parties[1]['name']} 502")
    press(mediator, "查找")
    mediator.get_by_role("button", name="年生").first.click()
    for party in ("甲方", "乙方"):
        choose(mediator, f"{party}是否同意", "同意")
    press(mediator, "保存")
    press(mediator, "记一次调解")
    mediator.get_by_label("调解经过").fill("双方一起看了漏点。")
    press(mediator, "保存")
    expect(clerk.get_by_text("双方一起看了漏点。")).to_be_visible()
    conclude(mediator, "达成口头协议", "乙方三天内修好防水。")
    assert "三天内" in printed(mediator, "打印人民调解口头协议登记表", tmp_path / "oral.pdf")
    find_broken(clerk)

    conclude(
        mediator, "达成书面协议", "一、乙方七日内重做卫生间防水。\n二、乙方同时赔偿甲方墙面修理费800元。"
    )
    sheet = printed(mediator, "打印人民调解协议书", tmp_path / "agreement.pdf")
    assert [each["name"] in sheet for each in parties] == [True, True]
    assert ("对修理费有争议" in sheet, "墙面发霉" in sheet) == (True, False)
    press(clerk, "回访当事人")
    choose(clerk, "结果", "协议已履行")
    choose(clerk, "评价", "很满意")
    press(clerk, "保存记录")
    expect(clerk.get_by_text("经回访，协议已履行")).to_be_visible()
    assert district.person(CLERK).get(path).json()["state"] == "closed"
    check(clerk)
