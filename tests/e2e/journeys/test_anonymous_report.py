"""An anonymous report goes from a phone past the dispatcher, and the department reads another text."""

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import eventually
from tests.e2e.phone import Handset, has_no_barriers, make_anonymous, write
from tests.e2e.sorting import choose
from tests.support.browsers import find_action

pytestmark = pytest.mark.slow

NAME = "赵示例"
VERSION = "有居民反映公交站旁的路灯不亮。"


def write_version(desk: Page) -> None:
    desk.get_by_label("转办稿", exact=True).fill(VERSION)
    check(desk)
    desk.locator(".redact button.main").last.click()


def test_an_anonymous_report_reaches_its_department_in_the_dispatchers_words(
    district: District, phone: Handset, sit_down: SitDown
) -> None:
    page = phone.sign_in("resident", "/report")
    write(page, f"我是{NAME}，门口的路灯不亮。", district.photo)
    make_anonymous(page)
    has_no_barriers(page)
    with page.expect_response(lambda response: response.url.endswith("/api/v1/cases")) as sent:
        page.locator("form button.main").click()
    case_id, number = (sent.value.json()[name] for name in ("case_id", "number"))
    page.get_by_text(number).wait_for()

    desk = sit_down("dispatcher", "/desk#triage")
    choose(desk, case_id)
    desk.get_by_text("还没有转办稿").wait_for()
    check(desk)
    desk.keyboard.press("Enter")
    desk.get_by_role("combobox").fill("ldgz")
    desk.keyboard.press("Enter")
    write_version(desk)

    dispatcher, officer = district.person("dispatcher"), district.person("officer-cgj")
    (order,) = eventually(lambda: dispatcher.get(f"/cases/{case_id}/orders").json()["items"], bool)
    path = f"/department/orders/{order['order_id']}"
    seen = officer.get(path).json()
    assert (seen["excerpt"], seen["case"]["text"], seen["case"]["point"]) == (VERSION, VERSION, None)
    (photo,) = dispatcher.get(f"/cases/{case_id}").json()["evidence"]
    assert officer.get(f"{path}/evidence").json()["items"] == []
    assert officer.get(f"{path}/media/{photo['media_id']}").status_code == 404

    desk.goto(f"{district.base}/cases/{case_id}")
    find_action(desk, "写转办稿").click()
    expect(desk.get_by_label("转办稿", exact=True)).to_have_value(VERSION)
    check(desk)
