"""Related cases in the table of cases."""

import pytest
from playwright.sync_api import Browser, expect

from tests.support.tampering import AN_ID


@pytest.mark.extended
def test_a_related_case_is_marked_and_is_selected_only_by_its_own_box(browser: Browser, client: str) -> None:
    case = {"state": "reported", "step": 1, "grid": "c01-g01", "reported_at": "2026-03-15T00:00:00Z"}
    rows = [
        {**case, "case_id": "1", "number": "1", "excerpt": "门口乱停车", "matches": ["乱停车"]},
        {
            **case,
            "case_id": "2",
            "number": "2",
            "excerpt": "<b>有车违停",
            "matches": ["违停"],
            "related": True,
        },
    ]
    table = {"items": rows, "total": 1, "open": 1, "late": 0, "related": 1}
    account = {"account_id": AN_ID, "display_name": "李明", "roles": ["dispatcher"]}
    with browser.new_context(locale="zh-CN", service_workers="block") as context:
        page = context.new_page()
        page.route("**/api/v1/me", lambda route: route.fulfill(json={"account": account}))
        page.route("**/api/v1/cases/table", lambda route: route.fulfill(json=table))
        with page.expect_request("**/api/v1/cases/table") as asked:
            page.goto(f"{client}/desk/cases#q=乱停车")
        assert '"related":true' in str(asked.value.post_data)
        expect(page.locator("tbody mark")).to_have_text(["乱停车", "违停"])
        expect(page.locator("tbody a")).to_have_text(["门口乱停车", "相关<b>有车违停"])
        page.locator("thead").get_by_role("checkbox").check()
        expect(page.locator("tr.selected mark")).to_have_text(["乱停车"])
        page.locator("tbody").get_by_role("checkbox").last.check()
        expect(page.locator("tr.selected")).to_have_count(2)
