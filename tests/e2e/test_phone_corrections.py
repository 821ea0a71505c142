"""What the system refuses stays on the phone until somebody has corrected it, and is then sent once."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, a_word, eventually
from tests.e2e.phone import Handset, choose, found, handset, has_no_barriers, restyle, show_as, write
from tests.e2e.walking import Trail

pytestmark = pytest.mark.extended

GROUP, NAME = "77", "临时摊点"
TEXT = f"{a_word()}西门外的临时摊点占了盲道，轮椅过不去。"
WAITS = "等待发送"


@pytest.fixture(scope="module")
def refused(district: District, browser: Browser) -> Iterator[Handset]:
    """A phone with a report that was written offline, in a category that was closed meanwhile."""
    operator, on = district.person("operator"), Trail(district).day(0).isoformat()
    known = {each["code"] for each in operator.get("/reference/categories").json()["items"]}
    # A cell that is used again has the closed ones of earlier runs.
    category = next(code for number in range(1, 100) if (code := f"{GROUP}{number:02}") not in known)
    own = {"kind": "S", "urgency": "N", "limit": "3wd", "department": "CGJ"}
    for code, more in ((GROUP, {}), (category, own)):
        body = {"code": code, "on": on, "name_zh": NAME, "name_en": "Stalls", **more}
        answer = operator.post("/reference/categories", body)
        assert answer.status_code == 200, answer.text
    phone = handset(browser, district.base)
    page = phone.sign_in(WORKER)
    phone.signed_in(page)
    with phone.offline():
        write(page, TEXT)
        choose(page, category)
        page.locator("form button.main").click()
        page.get_by_text(WAITS).wait_for()
        closing = operator.import_file("/reference/jobs", f"code,valid_to\n{category},{on}\n".encode())
        assert closing["state"] == "done", closing
        another = a_report(category=category)
        eventually(
            lambda: district.person(WORKER).post("/cases", another), lambda answer: answer.status_code != 201
        )
    page.get_by_text("没有这个类别").first.wait_for()
    yield phone
    phone.context.close()


@pytest.mark.parametrize("language", ["en", "zh-CN"])
def test_a_refused_report_is_shown_without_barriers(refused: Handset, language: str) -> None:
    show_as(refused.context.pages[0], language, elder=False)
    page = refused.open("/records")
    page.locator("section button.main").wait_for()
    for elder in (False, True):
        restyle(page, elder=elder)
        has_no_barriers(page)
    show_as(page, "zh-CN", elder=False)


def test_a_report_whose_category_was_closed_meanwhile_is_corrected_and_arrives_once(
    district: District, refused: Handset
) -> None:
    sent: list[str] = []
    refused.context.on(
        "request",
        lambda request: (
            sent.append(request.headers["idempotency-key"])
            if request.method == "POST" and request.url.endswith("/cases")
            else None
        ),
    )
    page = refused.open("/records")
    page.get_by_role("button", name="修改后再发").click()
    page.get_by_text("原来的类别已停用").wait_for()
    expect(page.locator("#text")).to_have_value(TEXT)
    assert page.get_by_text(NAME).count() == 0
    choose(page, "0305")
    page.locator("form button.main").click()
    [case_id] = eventually(lambda: found(district.person(WORKER), TEXT), bool)
    assert district.person(WORKER).get(f"/cases/{case_id}").json()["category"] == "0305"
    page.get_by_role("heading", name="已送达").wait_for()
    assert len(set(sent)) == 1


def test_what_cannot_be_settled_on_the_spot_is_reported_though_that_was_ticked_before(
    district: District, phone: Handset
) -> None:
    text = "楼上的水管漏水，已经渗到楼下的厨房。"
    page = phone.sign_in(WORKER)
    write(page, text)
    choose(page, "0101")
    page.get_by_text("已当场解决").click()
    page.get_by_text("居民确认已解决").wait_for()
    choose(page, "0302")
    page.get_by_text("居民确认已解决").wait_for(state="detached")
    page.locator("form button.main").click()
    [case_id] = eventually(lambda: found(district.person(WORKER), text), bool)
    district.person(WORKER).case_when(case_id, "classified")
