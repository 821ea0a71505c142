"""A resident with a small screen, who cannot type, finds in sight what she needs next.

The answers about her case are made up, so that it passes through its states at once.
"""

import json
import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.e2e.conftest import District
from tests.e2e.phone import handset, show_as

pytestmark = pytest.mark.extended
SAMPLE = Path(__file__).parents[2] / "support/answers/intake.case_view.json"
CASE = json.loads(SAMPLE.read_bytes()) | {"closure": None, "score": None, "step": 4}
RESULT = {"step": "work_order.completed", "role": "department", "state": "answered", "detail": {}}
DOUBLE_LETTERS = "document.documentElement.style.fontSize = '200%'"


def answer(page: Page, path: str, body: dict[str, Any]) -> None:
    page.route(f"**/api/v1{path}", lambda route: route.fulfill(json=body))


def serve_resident(page: Page) -> None:
    page.route("**/api/v1/**", lambda route: route.fulfill(status=404, json={}))
    account = {"account_id": CASE["case_id"], "roles": ["resident"], "community": "c"}
    answer(page, "/me", {"account": account})
    answer(page, "/reference/**", {"items": []})
    notice = {"text": "明天停水", "made_at": "2026-01-05T08:00Z"}
    answer(page, "/announcements", {"items": [notice | {"announcement_id": n} for n in range(9)]})


def open_case(page: Page, action: str, entry: dict[str, Any], **fields: object) -> None:
    path = f"/cases/{CASE['case_id']}"
    answer(page, path, CASE | {"actions": [{"step": action, "needs": []}]} | fields)
    entry = entry | {"position": 2, "cycle": 1, "at": datetime.now(UTC).isoformat()}
    answer(page, f"{path}/timeline*", {"entries": [entry]})
    page.goto(path)


def is_above(upper: Locator, lower: Locator) -> bool:
    one, other = upper.bounding_box(), lower.bounding_box()
    assert one
    assert other
    return one["y"] + one["height"] <= other["y"]


def test_a_resident_with_a_small_screen_has_each_next_step_in_sight(
    browser: Browser, district: District
) -> None:
    with handset(browser, district.base, base_url=district.base, service_workers="block") as phone:
        page = phone.context.new_page()
        serve_resident(page)
        fire_brigade, text = page.locator("a[href='tel:119']"), page.locator("#text")

        page.goto("/")
        expect(page.get_by_text("明天停水")).to_have_count(9)
        expect(page.get_by_role("link", name="上报问题")).to_be_in_viewport(ratio=0.9)
        page.get_by_role("button", name="长辈模式").click()
        page.get_by_role("link", name="上报问题").click()
        page.get_by_role("button", name="按住说话").wait_for()
        expect(text).to_be_in_viewport(ratio=1)
        text.fill("隔壁有违建")
        expect(page.get_by_text("这条上报会为您保密")).to_be_in_viewport()

        open_case(page, "answer_question", RESULT, state="awaiting_reporter", step=1, question="哪一栋？")
        page.get_by_role("button", name="按住说话").press("Enter")
        expect(page.get_by_role("timer")).not_to_contain_text(re.compile("60|59"))
        page.keyboard.press("Enter")
        expect(page.locator("audio")).to_be_attached()
        expect(page.locator(".recorder [aria-live]")).to_contain_text("有生命危险请先打119")
        expect(page.get_by_role("button", name="发送")).to_be_in_viewport(ratio=1)

        open_case(page, "add_text", RESULT, state="answered", danger=True)
        page.get_by_role("button", name="修错了或没修好").click()
        expect(page.get_by_label("哪里没修好")).to_be_in_viewport(ratio=1)
        added = {"step": "add_text", "role": "reporter", "detail": {"text": "有煤气味", "danger_id": "new"}}
        open_case(page, "add_text", added, state="answered")
        expect(page.get_by_role("link", name="已按险情上报").first).to_be_in_viewport(ratio=1)
        expect(fire_brigade).to_be_in_viewport(ratio=1)

        # English names are the longer ones.
        show_as(page, "en", elder=False)
        page.reload()
        page.get_by_text("Ambulance").wait_for()
        page.evaluate(DOUBLE_LETTERS)
        is_cut = "each => each.scrollWidth > each.clientWidth + 1 || each.getBoundingClientRect().right > 361"
        assert not any(each.evaluate(is_cut) for each in page.locator("a[href^='tel:1']").all())

        page.set_viewport_size({"width": 360, "height": 640})
        for language in ("en", "zh-CN"):
            show_as(page, language, elder=True)
            page.goto("/")
            page.evaluate(DOUBLE_LETTERS)
            expect(page.locator(".large > *")).to_have_count(3)
            expect(fire_brigade).to_be_in_viewport(ratio=1)
            assert is_above(page.locator(".large > *").last, page.locator(".emergency-line"))

        # An open keyboard leaves this little room.
        show_as(page, "zh-CN", elder=False)
        page.goto("/report")
        top = text.evaluate("each => Math.round(each.getBoundingClientRect().top)")
        page.set_viewport_size({"width": 360, "height": top + 170})
        page.mouse.click(180, top + 10)
        assert is_above(text, page.locator("form .main"))
