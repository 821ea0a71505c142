"""The client in the oldest browser that it supports, and the sentence for older ones.

Chromium stands in for both, with newer functions taken away.
"""

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.conftest import District
from tests.e2e.deciding import QUESTION
from tests.e2e.desk import DESK
from tests.e2e.phone import Handset, handset

pytestmark = pytest.mark.extended

CHROME_86 = """
for (const name of ['at', 'findLast', 'findLastIndex', 'toSorted', 'toReversed', 'toSpliced', 'with'])
  delete Array.prototype[name]
delete String.prototype.at
delete Object.hasOwn
delete Object.groupBy
delete Crypto.prototype.randomUUID
delete window.structuredClone
"""
COMMITTEE = "committee-c02"
CHINESE, ENGLISH = "浏览器版本太旧", "This browser is too old"


def test_the_committee_sees_its_decisions_in_chrome_86(district: District, browser: Browser) -> None:
    assert district.person(COMMITTEE).post("/votes", QUESTION).status_code == 201
    with handset(browser, district.base, script=CHROME_86, viewport=DESK, service_workers="block") as window:
        page = window.sign_in(COMMITTEE, "/desk/decisions")
        expect(page.get_by_text("表决 ·").first).to_be_visible()
        expect(page.get_by_text(CHINESE)).to_have_count(0)


def test_a_browser_without_dialogs_is_told_that_it_is_too_old(phone: Handset) -> None:
    phone.context.add_init_script("delete window.HTMLDialogElement")
    page = phone.open()
    page.get_by_text("工作人员", exact=True).wait_for()
    expect(page.get_by_text(CHINESE)).to_be_visible()
    expect(page.get_by_text(ENGLISH)).to_be_visible()


def test_the_sentence_needs_no_script_and_current_browsers_never_show_it(phone: Handset) -> None:
    phone.context.route("**/assets/*/*.js", lambda route: route.abort())
    expect(phone.open().get_by_text(CHINESE)).to_be_hidden()

    def as_unknown(css: str) -> str:
        return css.replace("selector(:focus-visible)", "selector(:unknown)")

    phone.context.route(
        "**/assets/*/*.css",
        lambda route: route.fulfill(content_type="text/css", body=as_unknown(route.fetch().text())),
    )
    expect(phone.open().get_by_text(CHINESE)).to_be_visible()
