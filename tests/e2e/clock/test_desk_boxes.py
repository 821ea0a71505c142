"""A committee and a clerk hold an ordinary secret vote with ballot boxes."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from tests.e2e.ballot_boxes import Sheet, add_polling_place, box_of, enter_twice, move_clock_to
from tests.e2e.clock.test_desk_votes import take
from tests.e2e.committee import assert_plain, printed
from tests.e2e.conftest import SitDown
from tests.e2e.deciding import drafted, listed
from tests.e2e.desk import check
from tests.e2e.neighbourhood import CLERK, COMMITTEE, Neighbourhood, made, state_when
from tests.support import clock

pytestmark = pytest.mark.extended

CENTRE, LOBBY = "社区服务中心", "四矿小区门厅"


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [])
    clock.reset(district)


def test_a_question_is_counted_by_boxes_without_envelopes(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    vote = drafted(people, place="c02", title="增设充电棚", text="是否在小区空地增设电动车充电棚?")
    listed(people, vote)
    made(people.committee, f"{vote}/roll/freeze", {})
    vote_id = vote.removeprefix("/votes/")
    page = sit_down(COMMITTEE, f"/desk/decisions#{vote_id}")
    page.get_by_role("button", name="设置票箱").click()
    page.get_by_label("投票站地点").fill(CENTRE)
    add_polling_place(page, LOBBY, ["段南沟第二网格"])
    check(page)
    page.get_by_role("button", name="保存票箱").click()
    expect(box_of(page, LOBBY)).to_contain_text("段南沟第二网格")
    take(page, "发布公告")
    state_when(people, vote, "noticed")
    assert "不同意" in printed(page, "打印选票", tmp_path / "question-paper.pdf")
    move_clock_to(people.district, people.committee.get(vote).json()["closes_at"])
    state_when(people, vote, "closed")

    clerk = sit_down(CLERK, f"/desk/papers#{vote_id}")
    assert "弃权" in printed(
        clerk, "打印计票单", tmp_path / "question-tally.pdf", within=box_of(clerk, LOBBY)
    )
    assert "信封" not in clerk.locator(".detail").inner_text()
    for box in people.committee.get(f"{vote}/boxes").json()["items"]:
        papers = box["listed"]
        sheet = Sheet(issued=papers, returned=papers, invalid=1, votes=(papers - 6, 3, 2))
        enter_twice(clerk, page, box["name"], sheet, photo=people.district.photo)
    expect(page.get_by_role("form", name="待宣布的结果")).to_contain_text("表决通过")
    check(page)
    assert_plain(page)
    page.get_by_role("button", name="宣布结果").click()
    report = printed(page, "打印结果报告单", tmp_path / "question-report.pdf")
    assert all(each in report for each in ("表决结果报告单", "表决通过", CENTRE, LOBBY))
