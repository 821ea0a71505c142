"""A letter goes from the centre to a street, to a community, back for review and to its reply."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import urljoin
from uuid import uuid4

import pytest
from playwright.sync_api import Page, Response, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import a_word, eventually
from tests.e2e.tickets import open_tickets

pytestmark = pytest.mark.extended

ANSWER = "经查，情况属实。已组织清运，今后每周清理两次。"
# Every click is an action, except on the fields of the answer.
_COUNT = """() => {
  window.actions = 0
  const count = ({ target }) => (window.actions += !target.closest('form label, textarea'))
  addEventListener('pointerdown', count, true)
}"""


@contextmanager
def stop(page: Page, actions: list[int]) -> Iterator[Page]:
    """Count what somebody does on a page."""
    page.evaluate(_COUNT)
    yield page
    actions.append(page.evaluate("() => window.actions"))


def press(page: Page, name: str) -> None:
    """Press a button of a screen that has no barriers."""
    button = page.get_by_role("button", name=name).last
    button.wait_for()
    check(page)
    button.click()


def answer_letter(sit_down: SitDown, case_id: str, word: str, *, office: str, community: str) -> list[int]:
    """Have everybody open the letter in their to-dos and do their step; return the actions at each stop."""
    actions: list[int] = []

    def arrive(login: str, kind: str) -> Page:
        def list_todos() -> str:
            return page.request.get(urljoin(page.url, f"/api/v1/desks/todos?kind={kind}&limit=100")).text()

        page = sit_down(login, "/desk")
        eventually(list_todos, lambda text: case_id in text)
        page.goto(urljoin(page.url, f"/desk#{kind}/{case_id}"))
        return page

    with stop(sit_down("dispatcher", f"/desk#triage/q={word}"), actions) as centre:
        press(centre, "书面答复")
        with centre.expect_response("**/classification"):
            press(centre, "交给")
    with stop(arrive(office, "order"), actions) as street, street.expect_response(is_posted):
        press(street, "签收并转派到")
    with stop(arrive(community, "order"), actions) as village:
        press(village, "提交答复")
        village.get_by_label("处置结果").fill(ANSWER)
        village.locator("form label").get_by_text("上门", exact=True).click()
        with village.expect_response(is_posted):
            press(village, "提交答复")
    with stop(arrive(office, "review"), actions) as street:
        expect(street.get_by_role("region", name="的答复")).to_contain_text(ANSWER)
        with street.expect_response(is_posted):
            press(street, "审核通过并办结")
    with stop(arrive("hotline", "ticket_reply"), actions) as hotline:
        expect(hotline.get_by_label("给市平台的答复")).to_have_value(re.compile(ANSWER))
        with hotline.expect_response(is_posted):
            press(hotline, "确认答复")
    return actions


def is_posted(response: Response) -> bool:
    """Return whether a step has been taken."""
    return "idempotency-key" in response.request.headers and response.ok


def test_a_letter_is_answered_by_a_village_with_at_most_two_actions_at_each_stop(
    district: District, sit_down: SitDown
) -> None:
    number, word = f"XJ{uuid4().hex[:10].upper()}", a_word()
    sheet = f"工单编号,诉求内容\n{number},云岭街道小南坑社区门口的垃圾堆了一个月没人清运。{word}\n"
    desk = sit_down("hotline", "/desk/tickets")
    desk.locator("#sheet").set_input_files(
        {"name": "来信.csv", "mimeType": "text/csv", "buffer": sheet.encode()}
    )
    desk.get_by_role("button", name="导入1行").click()
    case_id = eventually(lambda: open_tickets(district, number), bool)[number]["case_id"]

    actions = answer_letter(sit_down, case_id, word, office="officer-yljd", community="committee-c06")

    assert actions == [2, 1, 2, 1, 1]
    [ticket] = district.person("hotline").get(f"/city-tickets/replies?case_id={case_id}").json()["items"]
    assert ANSWER in ticket["current"]["text"]
