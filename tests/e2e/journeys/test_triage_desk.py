"""A dispatcher sorts the reports that wait."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import a_word, eventually
from tests.e2e.phone import WAIT_MS, restyle
from tests.e2e.sorting import open_report
from tests.e2e.walking import DISPATCHER, Trail

pytestmark = pytest.mark.extended

QUESTION = "请问路灯在公交站的哪一侧？"
QUIET_MS = 4000
LISTS = ["/desks/dangers", "/desks/todos", "/desks/triage/search", "/messages"]
ON_TIMERS = ("/incidents/proposals", "/incidents/public", "/sessions/current/lock")
# Stands in for a busy disk: no tab can write until the returned function is called.
BLOCK_STORAGE = """async () => {
  const result = request => new Promise(done => (request.onsuccess = () => done(request.result)))
  const database = await result(indexedDB.open('qiaotou'))
  const facts = database.transaction('facts', 'readwrite').objectStore('facts')
  let isBlocked = true
  await result(facts.count())
  void (async () => { while (isBlocked) await result(facts.count()) })()
  return () => (isBlocked = false)
}"""
WOULD_CLOSE = "() => dispatchEvent(new Event('beforeunload', { cancelable: true }))"


def find(desk: Page, key: str, typed: str, first: str) -> None:
    """Open a finder with a key, and type until it offers what is wanted first."""
    desk.keyboard.press(key)
    expect(desk.get_by_role("dialog").get_by_role("combobox")).to_be_focused(timeout=WAIT_MS)
    desk.keyboard.type(typed)
    expect(desk.get_by_role("dialog").get_by_role("option").first).to_contain_text(first, timeout=WAIT_MS)


def test_reports_are_sorted_by_keyboard_alone(district: District, sit_down: SitDown) -> None:
    trail, word = Trail(district), a_word()
    led, usual, unclear = (trail.report(category=None, text=f"{word} 路灯不亮") for _ in range(3))
    desk = sit_down(DISPATCHER, f"/desk#triage/q={word}")

    open_report(desk, led).wait_for()
    restyle(desk, dark=True, elder=True)
    check(desk)
    restyle(desk)
    find(desk, "l", "ZJJ", "住")
    desk.keyboard.press("Enter")
    find(desk, "Enter", "ldgz", "路灯故障")
    check(desk)
    desk.keyboard.press("Enter")

    open_report(desk, usual).wait_for()
    desk.keyboard.press("r")
    expect(desk.get_by_role("dialog").get_by_role("radio").first).to_be_focused(timeout=WAIT_MS)
    for key in ("5", "Enter"):
        desk.keyboard.press(key)
    desk.get_by_text("已不予受理").wait_for()
    desk.keyboard.press("z")
    open_report(desk, usual).wait_for()
    find(desk, "c", "灯不亮", "路灯故障")
    desk.keyboard.press("Enter")

    open_report(desk, unclear).wait_for()
    desk.keyboard.press("a")
    expect(desk.get_by_label("问题")).to_be_focused(timeout=WAIT_MS)
    desk.keyboard.insert_text(QUESTION)
    check(desk)
    desk.keyboard.press("Control+Enter")

    assert [trail.case_when(each, "classified")["lead"] for each in (led, usual)] == ["ZJJ", "CGJ"]
    assert trail.case_when(unclear, "awaiting_reporter")["question"] == QUESTION


def test_an_open_desk_reads_again_only_what_a_change_names(district: District, sit_down: SitDown) -> None:
    trail, word = Trail(district), a_word()
    case_id = trail.report(category=None, text=f"{word} 路灯不亮")
    desk = sit_down(DISPATCHER, f"/desk#triage/q={word}")
    open_report(desk, case_id).wait_for()
    desk.wait_for_timeout(QUIET_MS)
    asked: list[str] = []
    desk.on("request", lambda request: asked.append(urlsplit(request.url).path.removeprefix("/api/v1")))

    trail.report(category=None, text=f"{a_word()} 垃圾没人清")
    desk.wait_for_timeout(QUIET_MS)
    assert sorted(each for each in asked if each not in ON_TIMERS) == LISTS

    trail.take(DISPATCHER, case_id, "notes", {"text": QUESTION})
    desk.get_by_text(QUESTION).wait_for(timeout=WAIT_MS)


def test_what_was_decided_before_the_page_was_closed_is_carried_out(
    district: District, sit_down: SitDown
) -> None:
    trail, word = Trail(district), a_word()
    case_id = trail.report(category=None, text=f"{word} 路灯不亮")
    desk = sit_down(DISPATCHER, f"/desk#triage/q={word}")
    open_report(desk, case_id).wait_for()
    find(desk, "Enter", "0202", "路灯故障")
    other = desk.context.new_page()
    other.goto(f"{district.base}/public/")
    unblock_storage = other.evaluate_handle(BLOCK_STORAGE)
    desk.context.set_offline(offline=True)
    desk.keyboard.press("Enter")
    desk.get_by_text("已分类").wait_for()

    # Playwright's plain close() skips this question, and loses a decision that is not stored yet.
    with desk.expect_event("dialog") as question:
        desk.close(run_before_unload=True)
    question.value.dismiss()
    unblock_storage.evaluate("unblock => unblock()")
    eventually(lambda: desk.evaluate(WOULD_CLOSE), bool)
    desk.close()

    other.context.set_offline(offline=False)
    assert trail.case(case_id)["state"] == "reported"
    other.goto(f"{district.base}/desk/cases")
    assert trail.case_when(case_id, "classified")["category"] == "0202"
