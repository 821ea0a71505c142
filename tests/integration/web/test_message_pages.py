"""What a dispatcher reads in the list of messages."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.phone import SIZE, has_no_barriers
from tests.support.tampering import AN_ID

pytestmark = pytest.mark.extended


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(viewport=SIZE, locale="zh-CN", service_workers="block") as context:
        page = context.new_page()
        account = {"account_id": AN_ID, "display_name": "李明", "roles": ["dispatcher"]}
        page.route("**/api/v1/me", lambda route: route.fulfill(json={"account": account}))
        yield page


def test_a_warning_stands_out_among_the_messages(page: Page, client: str) -> None:
    read = {"at": "2026-03-15T00:00:00Z", "read": True}
    told = [
        {"message_id": "1", "template": "case.to_classify", "text_zh": "请分类。", "danger": False, **read},
        {"message_id": "2", "template": "case.danger", "text_zh": "请立即查看。", "danger": True, **read},
    ]
    page.route("**/api/v1/messages?*", lambda route: route.fulfill(json={"items": told, "unread": 0}))
    page.goto(f"{client}/messages")
    expect(page.locator("main li", has_text="危险警报")).to_contain_text(["请立即查看。"])
    expect(page.locator("main li", has_not_text="危险警报")).to_contain_text(["请分类。"])
    has_no_barriers(page)
