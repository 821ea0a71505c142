"""A dispatcher works through the reports of a day by keyboard alone, beside a colleague."""

from statistics import quantiles

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, sign_in_again
from tests.e2e.district import eventually
from tests.e2e.phone import WAIT_MS
from tests.e2e.sorting import a_colleague, choose, left, open_case, report

pytestmark = pytest.mark.slow

REPORTS = 200
LONGEST_MS = 300
# Nobody reads a report faster.
READING_MS = 300
# Until then a decision can be undone.
UNDO_MS = 6000
# From the key press until the next case is drawn with all that is known of it: the program's own time.
STOPWATCH = """() => {
  window.took = []
  const open = () => document.querySelector('article[data-case]')?.dataset.case
  addEventListener('keydown', ({ timeStamp: pressed }) => {
    const before = open()
    const look = () => {
      const passed = performance.now() - pressed
      if (open() !== before && document.querySelector('article .channel')) took.push(passed)
      else if (passed < 5000) requestAnimationFrame(look)
    }
    requestAnimationFrame(look)
  }, true)
}"""


def test_two_hundred_reports_are_sorted_by_keyboard_alone_without_waiting(
    district: District, triage: Page
) -> None:
    ids = report(district, REPORTS)
    triage.reload()
    triage.locator("article .channel").wait_for()
    triage.evaluate(STOPWATCH)
    decided = 0
    while triage.locator("article[data-case], .done").first.get_attribute("class") != "done":
        before = open_case(triage)
        triage.wait_for_timeout(READING_MS)
        if triage.locator(".likely kbd").first.inner_text() == "1":
            triage.keyboard.press("1")
        else:
            triage.keyboard.press("Enter")
            triage.keyboard.type("ldgz")
            triage.keyboard.press("Enter")
        decided += 1
        triage.wait_for_function(
            "before => document.querySelector('article[data-case]')?.dataset.case !== before", arg=before
        )
    took = triage.evaluate("() => took")
    p95 = quantiles(took, n=20)[-1]
    print(f"{decided} decisions: p95 {p95:.0f} ms, worst {max(took):.0f} ms")
    assert decided >= REPORTS
    assert p95 < LONGEST_MS
    waiting = set(ids)
    eventually(lambda: waiting & set(left(district)), lambda found: not found)


def test_a_category_is_found_by_the_initials_of_its_pinyin(district: District, triage: Page) -> None:
    (case_id,) = report(district, 1)
    triage.goto(f"{district.base}/desk/triage")
    triage.locator("article .channel").wait_for()
    check(triage)
    choose(triage, case_id)
    triage.keyboard.press("Enter")
    triage.get_by_role("combobox").fill("ldgz")
    check(triage)
    triage.keyboard.press("Enter")
    triage.get_by_text("已分类：路灯故障").wait_for()
    case = district.person("dispatcher").case_when(case_id, "classified")
    assert case["category"] == "0202"


def test_a_slip_of_the_hand_is_undone_before_anybody_is_told(district: District, triage: Page) -> None:
    (case_id,) = report(district, 1)
    triage.goto(f"{district.base}/desk/triage")
    choose(triage, case_id)
    triage.keyboard.press("r")
    triage.keyboard.press("5")
    triage.keyboard.press("Enter")
    triage.get_by_text("已不予受理").wait_for()
    triage.keyboard.press("z")
    triage.get_by_text("还没有通知任何人").wait_for()
    assert open_case(triage) == case_id
    triage.wait_for_timeout(UNDO_MS)
    assert district.person("dispatcher").get(f"/cases/{case_id}").json()["state"] == "reported"


def test_what_was_decided_before_the_page_was_closed_is_carried_out(district: District, triage: Page) -> None:
    (case_id,) = report(district, 1)
    triage.goto(f"{district.base}/desk/triage")
    choose(triage, case_id)
    triage.keyboard.press("Enter")
    triage.get_by_role("combobox").fill("0101")
    triage.context.set_offline(offline=True)
    triage.keyboard.press("Enter")
    triage.get_by_text("已分类").wait_for()
    other = triage.context.new_page()
    triage.close()
    triage.context.set_offline(offline=False)
    other.goto(f"{district.base}/desk/triage")
    assert district.person("dispatcher").case_when(case_id, "classified")["category"] == "0101"


def test_two_people_never_take_the_same_case_unawares(
    district: District, triage: Page, sit_down: SitDown
) -> None:
    # Where nothing else waits, whoever has the list open would be at work on the report at once.
    triage.goto(f"{district.base}/desk/search")
    (case_id,) = report(district, 1)
    colleague = sit_down(a_colleague(district, "dispatcher"), "/desk/triage")
    choose(colleague, case_id)
    colleague.wait_for_timeout(1000)
    triage.goto(f"{district.base}/desk/triage")
    choose(triage, case_id)
    triage.get_by_text("刘桂兰正在办理").first.wait_for()
    check(triage)

    # Somebody is about to choose a category when the case is taken: the choice meets no other one.
    triage.keyboard.press("Enter")
    triage.get_by_role("combobox").fill("0101")
    colleague.keyboard.press("Enter")
    colleague.get_by_role("combobox").fill("0202")
    colleague.keyboard.press("Enter")
    district.person("dispatcher").case_when(case_id, "classified")
    triage.get_by_text("已不在待分类之列").wait_for(state="attached")
    waiting = left(district)
    triage.keyboard.press("Enter")
    triage.get_by_role("dialog").wait_for(state="hidden")
    triage.wait_for_timeout(UNDO_MS)
    assert left(district) == waiting
    assert district.person("dispatcher").get(f"/cases/{case_id}").json()["category"] == "0202"


def test_a_question_stays_when_the_session_ends_before_it_is_sent(district: District, triage: Page) -> None:
    (case_id,) = report(district, 1)
    triage.goto(f"{district.base}/desk/triage")
    choose(triage, case_id)
    triage.keyboard.press("a")
    triage.get_by_label("问题").fill("请问路灯在公交站的哪一侧？")
    triage.context.clear_cookies()
    triage.reload()
    triage.get_by_role("button", name="登录").click()
    sign_in_again(triage, "dispatcher")
    choose(triage, case_id)
    triage.keyboard.press("a")
    expect(triage.get_by_label("问题")).to_have_value("请问路灯在公交站的哪一侧？", timeout=WAIT_MS)
    triage.keyboard.press("Control+Enter")
    case = district.person("dispatcher").case_when(case_id, "awaiting_reporter")
    assert case["question"] == "请问路灯在公交站的哪一侧？"


def test_a_report_that_names_two_matters_becomes_two_cases(district: District, triage: Page) -> None:
    (case_id,) = report(district, 1)
    triage.goto(f"{district.base}/desk/triage")
    choose(triage, case_id)
    before = len(left(district))
    triage.keyboard.press("s")
    triage.get_by_role("dialog").get_by_role("textbox").fill("另外小区南门的井盖也坏了，走路会踩空。")
    check(triage)
    triage.get_by_role("dialog").get_by_role("button", name="分件").click()
    triage.get_by_text("已拆为两件").wait_for()
    eventually(lambda: len(left(district)), lambda count: count == before + 1)
