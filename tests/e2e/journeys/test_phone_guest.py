"""Somebody who is on no register reports from a small phone, and follows the report."""

import secrets

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.conftest import District
from tests.e2e.district import a_word
from tests.e2e.neighbours import code_of
from tests.e2e.phone import WAIT_MS, Handset, found, has_no_barriers, leave_receipt, resize, restyle

pytestmark = pytest.mark.extended

SMALL_PHONE = {"width": 375, "height": 667}
ESSENTIALS = ("#text", ".camera", ".speak", "#place-row", "#more-row")
TICKS = ("请为我保密", "有人有生命危险")
# What WeChat's bars leave of a small phone.
IN_WECHAT = {"width": 360, "height": 520}
IS_READABLE = """() => {
  const fault = document.querySelector('form [role=alert]')
  if (!fault) return false
  const { top, bottom, left } = fault.getBoundingClientRect()
  return [top + 1, bottom - 1].every(y => document.elementFromPoint(left + 1, y) === fault)
}"""


def hidden_controls(page: Page) -> list[str]:
    """Return the essential controls of the report form that are not wholly above its button."""
    controls = {selector: page.locator(selector) for selector in ESSENTIALS}
    controls |= {label: page.get_by_label(label) for label in TICKS}
    for control in controls.values():
        control.wait_for()
    page.evaluate("scrollTo(0, 0)")
    button = page.locator("form.report > .form-buttons")
    expect(button).to_be_in_viewport(ratio=1)
    limit = button.evaluate("element => element.getBoundingClientRect().top")
    bottom = "element => element.getBoundingClientRect().bottom"
    return [name for name, control in controls.items() if control.evaluate(bottom) > limit]


def choose_chinese(phone: Handset) -> Page:
    """Open the first page in a German browser, which gets English."""
    phone.context.add_init_script("Object.defineProperty(navigator, 'languages', { value: ['de-DE'] })")
    page = phone.open()
    page.get_by_role("button", name="Large and simple").wait_for()
    has_no_barriers(page)
    page.get_by_role("button", name="中文").click()
    page.get_by_text("工作人员", exact=True).wait_for()
    return page


def button_hides_no_error(page: Page) -> None:
    resize(page, IN_WECHAT)
    restyle(page, elder=True)
    for _ in ("when it appears", "when it is the same again"):
        page.evaluate("scrollTo(0, 0)")
        if page.evaluate(IS_READABLE):
            page.evaluate("scrollTo(0, document.documentElement.scrollHeight)")
        assert not page.evaluate(IS_READABLE)
        page.locator("form button.main").click()
        page.wait_for_function(IS_READABLE)
    restyle(page)


def enter_number_and_code(district: District, page: Page, number: str) -> None:
    page.keyboard.type(number)
    with page.expect_response("**/sessions/codes") as asked:
        page.get_by_role("button", name="获取验证码").click()
    expect(page.locator("#code")).to_be_focused(timeout=WAIT_MS)
    page.keyboard.type(code_of(district, asked.value.json()["request_id"]))


def test_a_stranger_goes_from_the_doorway_to_a_followed_report(district: District, phone: Handset) -> None:
    text, number = f"门口的路灯不亮{a_word()}", f"1209{secrets.randbelow(10**7):07d}"
    card = district.person("worker-c02-g01").get("/round/cards").json()["items"][0]
    page = choose_chinese(phone)
    phone.open(f"/card/{card['code']}")
    page.get_by_role("button", name="反映问题").click()
    expect(page.locator("#place-row")).to_contain_text("号楼", timeout=WAIT_MS)

    button_hides_no_error(page)
    resize(page, SMALL_PHONE)
    page.fill("#text", text)
    page.get_by_role("button", name="选“路灯故障”").wait_for()
    assert hidden_controls(page) == []
    has_no_barriers(page)

    page.locator("form button.main").click()
    expect(page.locator("#phone")).to_be_focused(timeout=WAIT_MS)
    enter_number_and_code(district, page, f"+86 {number}")
    has_no_barriers(page)
    page.get_by_role("button", name="确认并提交").click()
    leave_receipt(page)
    page.get_by_role("link", name=text).wait_for()

    dispatcher = district.person("dispatcher")
    (case_id,) = found(dispatcher, text)
    case = dispatcher.get(f"/cases/{case_id}").json()
    assert (case["grid"], case["state"]) == ("c02-g01", "reported")
    assert (
        dispatcher.post(f"/cases/{case_id}/question", {"question": "是哪一层的下水道？"}).status_code == 200
    )

    refused = []
    page.on("response", lambda answer: answer.status == 403 and refused.append(answer.url))
    page.get_by_role("link", name=text).click()
    page.get_by_text("是哪一层的下水道？").first.wait_for()
    page.get_by_role("button", name="按住说话").wait_for()
    page.locator("nav a").first.click()
    expect(page.get_by_role("list", name="待您处理")).to_contain_text(text, timeout=WAIT_MS)
    page.get_by_role("button", name="找网格员").click()
    page.locator("dialog a[href^='tel:']").first.wait_for()
    page.get_by_role("button", name="关闭").click()
    for tab in range(page.locator("nav a").count()):
        page.locator("nav a").nth(tab).click()
        expect(page.locator("nav a").nth(tab)).to_have_attribute("aria-current", "page", timeout=WAIT_MS)
        page.get_by_role("heading", level=1).wait_for(state="attached")
        has_no_barriers(page)
    assert refused == []

    page.get_by_role("button", name="退出登录", exact=True).last.click()
    page.locator("#phone").wait_for()
    expect(page.locator("main .main")).to_have_attribute("href", "/report")
    expect(page.locator("main .main")).to_be_in_viewport(ratio=1)
    has_no_barriers(page)
    page = phone.sign_in("resident", "/records")
    page.get_by_role("link", name="以前用手机号反映的事").click()
    page.locator("#phone").focus()
    enter_number_and_code(district, page, number)
    page.get_by_role("button", name="查询").click()
    page.get_by_role("link", name=text).wait_for()
