"""A sheet opens however late its code arrives."""

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.phone import SIZE, WAIT_MS
from tests.support.tampering import AN_ID

pytestmark = pytest.mark.extended


def test_a_sheet_that_is_asked_for_before_its_code_has_arrived_opens(browser: Browser, client: str) -> None:
    account = {"account_id": AN_ID, "display_name": "李明", "roles": ["resident"]}
    with browser.new_context(viewport=SIZE, locale="zh-CN", service_workers="block") as context:
        page, held = context.new_page(), []
        page.route("**/api/v1/me", lambda route: route.fulfill(json={"account": account}))
        page.route("**/api/v1/reference/**", lambda route: route.fulfill(json={"items": []}))
        page.route("**/assets/*/ChooseHome-*.js", lambda route: held.insert(0, route))
        with page.expect_request("**/assets/*/ChooseHome-*.js"):
            page.goto(client, wait_until="commit")
        page.get_by_role("button", name="选择我的楼栋或社区").click()
        held[0].continue_()
        expect(page.get_by_role("combobox")).to_be_visible(timeout=WAIT_MS)
