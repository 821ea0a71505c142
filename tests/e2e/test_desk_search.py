"""One search over every case that somebody of the staff may see."""

from uuid import uuid4

from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import WORKER, a_report, a_word


def test_a_case_is_found_by_its_words_from_any_desk_by_keyboard(
    district: District, sit_down: SitDown
) -> None:
    word = a_word()
    report = a_report(category=None, text=f"{word}号楼的路灯两晚不亮，老人看不清台阶。")
    made = district.person(WORKER).post("/cases", report)
    case_id = made.json()["case_id"]
    page = sit_down("dispatcher", "/desk/triage")
    page.keyboard.press("/")
    page.get_by_role("searchbox").wait_for()
    page.keyboard.type(word)
    page.get_by_text(f"{word}号楼的路灯").wait_for()
    check(page)
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    page.wait_for_url(f"**/cases/{case_id}")


def test_conditions_are_saved_under_a_name_without_the_words(district: District, sit_down: SitDown) -> None:
    name = f"路灯 {uuid4().hex[:6]}"
    page = sit_down("dispatcher", "/desk/search")
    page.get_by_role("searchbox").fill("张秀英")
    page.get_by_label("类别").select_option("0202")
    page.get_by_role("button", name="保存条件").click()
    page.get_by_label("名称").fill(name)
    page.get_by_role("dialog").get_by_role("button", name="保存条件").click()
    page.get_by_role("dialog").wait_for(state="hidden")
    page.reload()
    page.get_by_role("button", name=name, exact=False).first.click()
    expect(page.get_by_label("类别")).to_have_value("0202")
    check(page)
    dispatcher = district.person("dispatcher")
    saved = next(each for each in dispatcher.get("/me/filters").json()["items"] if each["name"] == name)
    assert saved["parameters"] == {"category": "0202", "order": "newest"}
    page.get_by_role("button", name=f"删除{name}").click()
    page.get_by_role("button", name=f"删除{name}").wait_for(state="detached")
