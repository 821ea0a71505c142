"""A form's button neither slips from under the pointer nor covers what is being typed."""

import pytest
from playwright.sync_api import Browser, expect

from tests.support.tampering import AN_ID

pytestmark = pytest.mark.extended


def test_the_first_click_after_correcting_a_phone_number_submits(browser: Browser, client: str) -> None:
    account = {"account_id": AN_ID, "display_name": "李明", "roles": ["hotline"]}
    with browser.new_context(locale="zh-CN", service_workers="block") as context:
        page = context.new_page()
        page.route("**/api/v1/me", lambda route: route.fulfill(json={"account": account}))
        page.route("**/api/v1/reference/**", lambda route: route.fulfill(json={"items": []}))
        page.route("**/people/callers", lambda route: route.fulfill(status=422, json={"code": "invalid"}))
        page.goto(f"{client}/desk/window")
        page.get_by_label("对方的电话").fill("139")
        page.get_by_label("反映什么问题").fill("路灯不亮")
        fault = page.locator("form > .fault")
        expect(fault).to_be_in_viewport()
        page.route("**/people/callers", lambda route: route.fulfill(status=404, json={"code": "not_found"}))
        # A landline is looked up only when its field is left, so the fault is still there at the click.
        page.get_by_label("对方的电话").fill("0000-1234567")
        fault.evaluate("each => each.scrollIntoView()")
        with page.expect_request("**/people/callers") as asked:
            page.get_by_role("button", name="登记并上报").click(delay=100)
        assert asked.value.post_data_json == {"phone": "0000-1234567"}
        expect(fault).to_contain_text("请选择楼栋或网格。")


def test_the_next_call_cannot_be_typed_into_a_form_that_is_being_sent(browser: Browser, client: str) -> None:
    account = {"account_id": AN_ID, "display_name": "李明", "roles": ["hotline"]}
    with browser.new_context(locale="zh-CN", service_workers="block") as context:
        page, held = context.new_page(), []
        page.route("**/api/v1/me", lambda route: route.fulfill(json={"account": account}))
        page.route("**/api/v1/reference/**", lambda route: route.fulfill(json={"items": []}))
        page.route("**/people/callers", lambda route: held.insert(0, route))
        page.goto(f"{client}/desk/window")
        page.get_by_label("对方的电话").fill("13912345678")
        text = page.get_by_label("反映什么问题")
        with page.expect_request("**/people/callers"):
            text.fill("路灯不亮")
        page.get_by_role("button", name="登记并上报").click()
        expect(text).not_to_be_editable()
        held[0].fulfill(status=404, json={"code": "not_found"})
        expect(text).to_be_editable()


def test_a_tap_brings_the_text_box_out_from_under_the_report_button(browser: Browser, client: str) -> None:
    with browser.new_context(locale="zh-CN", service_workers="block") as context:
        page = context.new_page()
        page.set_viewport_size({"width": 360, "height": 640})
        page.goto(f"{client}/report")
        top = page.locator("#text").evaluate("each => Math.round(each.getBoundingClientRect().top)")
        page.set_viewport_size({"width": 360, "height": top + 170})
        page.mouse.click(180, top + 10)
        box, button = page.locator("#text").bounding_box(), page.locator("form .main").bounding_box()
        assert box is not None
        assert button is not None
        assert box["y"] + box["height"] <= button["y"]
