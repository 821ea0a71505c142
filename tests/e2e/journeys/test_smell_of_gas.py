"""A resident reports a danger to life, and the dispatcher sends a rescue with one key."""

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.phone import Handset, choose_place, write
from tests.e2e.sorting import choose

pytestmark = pytest.mark.slow


def test_who_smells_gas_is_told_whom_to_call_and_gets_a_rescue(
    district: District, phone: Handset, sit_down: SitDown
) -> None:
    page = phone.sign_in("resident", "/report")
    write(page, "楼道里有很浓的煤气味，别说是我")
    expect(page.get_by_role("switch", name="请为我保密")).to_be_checked()
    page.get_by_role("switch", name="请为我保密").uncheck()
    choose_place(page, "桥头一区2号楼")
    with page.expect_response(lambda response: response.url.endswith("/api/v1/cases")) as sent:
        page.locator("form button.main").click()
    case_id = sent.value.json()["case_id"]
    expect(page.get_by_text("不要等待答复")).to_be_visible()
    expect(page.locator(".emergency .advice")).to_have_text("闻到燃气味：别碰开关和明火，到室外再打电话。")
    expect(page.get_by_role("link", name="119")).to_have_attribute("href", "tel:119")

    desk, dispatcher = sit_down("dispatcher", "/desk#triage"), district.person("dispatcher")
    choose(desk, case_id)
    alarm = desk.locator(f"[data-danger='{case_id}']")
    expect(alarm.locator("mark")).to_have_text("煤气味")
    expect(alarm).to_contain_text("桥头一区2号楼")
    check(desk)
    # A key counts only once the danger has been on the screen for a moment.
    expect(alarm.get_by_role("button", name="确认危险")).to_be_enabled()
    desk.keyboard.press("d")
    assert dispatcher.case_when(case_id, "classified")["danger"]
    desk.goto(f"{district.base}/cases/{case_id}")
    expect(desk.get_by_text("请立即处置")).to_be_visible()
    assert dispatcher.post(f"/cases/{case_id}/danger/dismissal").ok
