"""What a committee types about a matter reaches the form of its procedure, and the list."""

from datetime import datetime

import pytest
from playwright.sync_api import expect

from tests.e2e.committee import begin
from tests.e2e.conftest import SitDown
from tests.e2e.neighbourhood import COMMITTEE

pytestmark = pytest.mark.extended

TITLE, DETAILS = "是否修订居民公约", "现行公约已经用了十年。"


def test_the_details_of_a_matter_follow_its_question(sit_down: SitDown) -> None:
    page = sit_down(COMMITTEE, "/desk/decisions")
    page.get_by_role("button", name="发起议事").click()
    page.get_by_label("具体情况").fill(DETAILS)
    begin(page, TITLE, "pact", by="投票表决")
    expect(page.get_by_label("选票上的问题")).to_have_value(TITLE)
    expect(page.get_by_label("情况说明")).to_have_value(DETAILS)

    page.get_by_role("button", name="返回修改").click()
    begin(page, TITLE, "pact", by="居民会议或代表会议")
    expect(page.get_by_label("第1项议程", exact=True)).to_have_value(f"{TITLE}\n{DETAILS}")
    page.locator(".convene select").first.select_option("households")
    page.get_by_label("地点").fill("活动室")
    held = datetime.fromisoformat(page.get_by_label("开会时间").input_value())
    page.get_by_role("button", name="发布会议通知").click()
    expect(page.get_by_role("button", name=TITLE)).to_contain_text(f"{held.month}月{held.day}日")
