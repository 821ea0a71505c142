"""The picker of categories in a browser, for a district with 400 of them in three levels."""

from typing import Any

import pytest
from playwright.sync_api import Browser, expect

from tests.contract.samples.common import CASE
from tests.e2e.desk import DESK, check, pick

pytestmark = pytest.mark.extended


def a_category(code: str, parent: str | None, name: str, department: str | None = None) -> dict[str, Any]:
    return {"code": code, "parent": parent, "name_zh": name, "name_en": name, "department": department}


GROUPS = [a_category(f"G{n}", "A" if n < 10 else "B", f"第{n}组") for n in range(20)]
LEAVES = [a_category(str(n), f"G{n // 20}", f"事项{n}" if n % 20 else "其他", "CGJ") for n in range(400)]
API = {
    "me": {"account": {"account_id": str(CASE), "display_name": "李明", "roles": ["dispatcher"]}},
    "reference/**": {"items": []},
    "reference/categories": {
        "items": [a_category("A", None, "城市管理"), a_category("B", None, "公共服务"), *GROUPS, *LEAVES]
    },
}


def test_a_filter_takes_a_category_by_its_number_or_a_group_from_the_tree(
    browser: Browser, client: str
) -> None:
    with browser.new_context(locale="zh-CN", service_workers="block", viewport=DESK) as context:
        page = context.new_page()
        for path, answer in API.items():
            page.route(f"**/api/v1/{path}", lambda route, _, answer=answer: route.fulfill(json=answer))
        page.goto(f"{client}/desk/cases")
        field = page.locator("#filter-category")
        pick(field, "60")
        expect(field).to_have_value("城市管理 › 第3组 › 其他")
        expect(field).to_be_focused()
        page.keyboard.press("Enter")
        page.get_by_role("option", name="公共服务").click()
        page.get_by_role("option", name="第10组").click()
        check(page)
        page.get_by_role("option", name="第10组 整个分类").click()
        expect(field).to_have_value("第10组")
        assert "category=G10" in page.url
