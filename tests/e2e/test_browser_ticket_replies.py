"""The hotline confirms a morning's replies to the city from 待办."""

from datetime import date
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.test_city_tickets import open_tickets
from tests.e2e.walking import Trail
from tools.bench.generated.tickets import make_tickets, make_workbook

pytestmark = pytest.mark.extended


def test_one_reply_is_edited_the_others_are_confirmed_together_and_one_is_corrected(
    district: District, browser: Browser
) -> None:
    prefix, hotline, trail = f"DH{uuid4().hex[:8].upper()}", district.person("hotline"), Trail(district)
    rows = make_tickets(4, ["桥头一区2栋"], prefix=prefix, day=date(2026, 3, 2))
    assert hotline.hand_in("/city-tickets/imports", make_workbook(rows)).ok
    first, *others = (each["case_id"] for each in open_tickets(district, prefix).values())
    trail.take("dispatcher", first, "classification", {"category": "0202"})
    trail.checked(first)
    for each in others:
        trail.take("dispatcher", each, "refusal", {"reason": "other_district", "channel": "hotline_12345"})

    def confirmed(case_id: str) -> str:
        (draft,) = hotline.get(f"/city-tickets/replies?case_id={case_id}").json()["items"]
        return str(draft["current"]["text"])

    with open_desk(browser, district.base, "hotline", f"/desk#all/{first}") as desk:
        reply = desk.get_by_label("给市平台的答复")
        reply.fill(edited := f"{reply.input_value()}\n李女士表示满意。")
        desk.get_by_role("button", name="确认答复").click()
        expect(desk.get_by_role("alert")).to_contain_text("李女士")
        check(desk)
        desk.get_by_role("button", name="仍然确认").click()
        desk.get_by_text("已确认1件答复").wait_for()
        desk.get_by_role("button", name="一并核对").click()
        expect(desk.get_by_role("dialog").get_by_role("checkbox", name=prefix)).to_have_count(3)
        check(desk)
        desk.get_by_role("button", name="确认这").click()
        desk.get_by_role("dialog").wait_for(state="hidden")
        assert (confirmed(first), ["不属本区" in confirmed(each) for each in others]) == (edited, [True] * 3)

        desk.goto(f"{district.base}/cases/{first}")
        desk.get_by_role("button", name="更正答复").click()
        reply.fill("路灯已于3月2日修复。")
        desk.get_by_role("button", name="确认答复").click()
        desk.get_by_text("以前的答复（1）").click()
        desk.get_by_text("李女士表示满意").wait_for()
        assert confirmed(first) == "路灯已于3月2日修复。"
