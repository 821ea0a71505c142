"""Staff see everything about a case on one page at the desk, and do there what they may do."""

import io
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Browser, Locator, Page, expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, open_desk, sign_in_again
from tests.e2e.district import CLERK, WORKER, a_report, eventually
from tests.e2e.phone import Handset
from tests.e2e.walking import Trail
from tests.support.browsers import find_action

pytestmark = pytest.mark.extended

TOUR = Path(__file__).parents[2] / "docs" / "tour"
TEXT = "三号楼门口的路灯两晚不亮，老人看不清台阶。昨晚有人差点摔倒，灯杆编号是0317。"
NOTE = "上报人上午不在家，请下午六点后联系。"
AFAR = {"afar_reason": "道路施工，只能在马路对面拍照。"}

Opened = Callable[[str, str], Page]


@pytest.fixture
def opened(sit_down: SitDown) -> Opened:
    """Open the page of a case as somebody."""

    def open_case(login: str, case_id: str) -> Page:
        page = sit_down(login, f"/cases/{case_id}")
        page.get_by_role("heading", name=TEXT[:10]).first.wait_for()
        return page

    return open_case


def reported(district: District, **changes: object) -> str:
    worker = district.person(WORKER)
    media = worker.upload((TOUR / "lamp-before.jpg").read_bytes()).json()["media_id"]
    made = worker.post(
        "/cases", a_report(**{"text": TEXT, "evidence": [media], "address": "三号楼门口", **changes})
    )
    assert made.status_code == 201, made.text
    return str(made.json()["case_id"])


def start_note(page: Page) -> Locator:
    """Open the form of a note, and return its field."""
    page.get_by_role("button", name="写内部备注").click()
    note = page.get_by_label("新备注")
    expect(note).to_be_focused()
    return note


def a_document() -> dict[str, object]:
    stream = io.BytesIO()
    Image.new("RGB", (200, 280), "white").save(stream, "PDF")
    return {"name": "letter.pdf", "mimeType": "application/pdf", "buffer": stream.getvalue()}


def test_a_dispatcher_classifies_a_case_on_its_page_by_keyboard_alone(
    district: District, opened: Opened
) -> None:
    page = opened("dispatcher", reported(district, category=None))
    check(page)
    page.get_by_role("button", name="分类派遣").focus()
    page.keyboard.press("Enter")
    # The form's script is fetched only now.
    page.locator("form [aria-haspopup]:focus").wait_for()
    page.keyboard.press("Enter")
    page.get_by_role("combobox").press_sequentially("0202")
    page.keyboard.press("Enter")
    check(page)
    page.get_by_role("button", name="分类派遣").press("Enter")
    page.get_by_text("城市管理局").first.wait_for()
    page.locator("article header").get_by_text("待签收").wait_for()
    check(page)


def test_a_refusal_stands_at_its_field_and_what_was_typed_outlives_the_session(
    district: District, opened: Opened
) -> None:
    case_id = reported(district, category=None)
    page = opened("dispatcher", case_id)
    page.get_by_role("button", name="请上报人补充").click()
    page.get_by_label("要请上报人说明什么").fill(" ")
    page.locator("form").get_by_role("button", name="请上报人补充").click()
    page.get_by_text("请填写。").wait_for()
    question = "请问是哪一侧的路灯，一共几盏不亮？"
    page.get_by_label("要请上报人说明什么").fill(question)
    page.context.clear_cookies()
    page.locator("form").get_by_role("button", name="请上报人补充").click()
    page.get_by_role("button", name="登录").wait_for()
    page.reload()
    page.get_by_role("button", name="登录").click()
    sign_in_again(page, "dispatcher")
    expect(page.get_by_label("要请上报人说明什么")).to_have_value(question)
    page.locator("form").get_by_role("button", name="请上报人补充").click()
    page.get_by_text("还没有回复").wait_for()
    assert district.person("dispatcher").get(f"/cases/{case_id}").json()["question"] == question


def test_a_note_hands_a_case_over_to_a_colleague_and_is_for_staff_alone(
    district: District, opened: Opened
) -> None:
    case_id = reported(district)
    page = opened(CLERK, case_id)
    start_note(page).fill(NOTE)
    page.locator("#to").click()
    page.get_by_role("combobox").fill("调度")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="交接", exact=True).click()
    page.get_by_text(NOTE, exact=True).wait_for()
    check(page)
    told = eventually(
        lambda: [
            each
            for each in district.person("dispatcher").messages_about(case_id)
            if each["template"] == "case.handed_over"
        ],
        bool,
    )
    assert NOTE not in str(told)
    assert district.person("resident").get(f"/cases/{case_id}/notes").status_code == 403
    assert district.person("clerk-c02").get(f"/cases/{case_id}/notes").status_code == 404
    assert NOTE not in district.person(WORKER).get(f"/cases/{case_id}/timeline").text


def test_a_text_that_is_written_often_is_kept_and_used_again(district: District, opened: Opened) -> None:
    page = opened(CLERK, reported(district))
    note = start_note(page)
    note.fill("已电话联系上报人。")
    page.get_by_role("button", name="常用语").click()
    page.get_by_role("button", name="存为常用语").click()
    ready = page.get_by_role("dialog").get_by_role("button", name="已电话联系上报人。", exact=True)
    ready.wait_for()
    check(page)
    page.keyboard.press("Escape")
    note.fill("")
    page.get_by_role("button", name="常用语").click()
    ready.click()
    expect(note).to_have_value("已电话联系上报人。")


def test_what_an_operator_writes_for_the_district_is_ready_for_all_staff(
    district: District, opened: Opened, browser: Browser
) -> None:
    text = "您反映的问题已转交责任部门，请您耐心等待。"
    with open_desk(browser, district.base, "operator", "/reference") as page:
        page.get_by_role("button", name="其他", exact=True).click()
        page.get_by_role("button", name="常用语").click()
        page.get_by_label("新的常用语").fill(text)
        page.get_by_role("button", name="存为常用语").click()
        page.get_by_role("button", name=f"去掉{text}").wait_for()
        check(page)
    page = opened(CLERK, reported(district))
    note = start_note(page)
    page.get_by_role("button", name="常用语").click()
    page.get_by_role("dialog").get_by_text(text).click()
    expect(note).to_have_value(text)


def test_a_reporter_rates_with_the_words_that_she_has_added(district: District, phone: Handset) -> None:
    trail, said = Trail(district), "修的是旁边那盏灯"
    case_id = trail.report()
    trail.checked(case_id)
    trail.take("resident", case_id, "additions", {"text": said})
    page = phone.sign_in("resident", f"/cases/{case_id}")
    page.get_by_text("没有解决", exact=True).click()
    page.get_by_role("button", name=said).click()
    expect(page.locator("#said")).to_have_value(said)
    page.get_by_text(re.compile("已联系（.+）")).first.wait_for()
    page.get_by_role("button", name="发送").click()
    page.get_by_text("已收到您的意见。部门会重新办理").wait_for()


def test_photos_and_documents_are_added_on_the_page(district: District, opened: Opened) -> None:
    case_id = reported(district)
    page = opened("dispatcher", case_id)
    find_action(page, "补充佐证").click()
    page.locator("input[type=file]").set_input_files([district.photo])
    page.locator("input[type=file]").set_input_files([a_document()])
    page.get_by_text("PDF ·").wait_for()
    page.locator("form").get_by_role("button", name="补充佐证").click()
    page.get_by_role("link", name="打开文件").wait_for()
    kinds = [
        each["kind"] for each in district.person("dispatcher").get(f"/cases/{case_id}").json()["evidence"]
    ]
    assert kinds == ["photo", "photo", "document"]


def test_a_photo_that_a_department_has_replaced_is_no_longer_listed(district: District) -> None:
    trail = Trail(district)
    case_id = trail.report()
    trail.answered(case_id)
    (order,) = district.person("dispatcher").get(f"/cases/{case_id}/orders").json()["items"]
    wrong, right = order["evidence"][0]["media_id"], district.person("officer-cgj").photo()
    correction = {"text": "这张是另一盏灯的。", "media": wrong, "evidence": [right]}
    trail.take("officer-cgj", case_id, "result-correction", correction)
    files = district.person("resident").get(f"/cases/{case_id}/evidence").json()["items"]
    assert [each["media_id"] for each in files if each["stage"] == "result"] == [right]


def test_the_page_of_an_archived_case_tells_it_whole_and_checks_its_seal(
    district: District, opened: Opened
) -> None:
    worker, photo = district.person(WORKER), (TOUR / "lamp-after.jpg").read_bytes()
    for earlier in ("三号楼东侧的灯杆歪了，担心倒下来。", "三号楼门口的路灯忽明忽暗，请检查线路。"):
        worker.post("/cases", a_report(text=earlier, address="三号楼东门"))
    case_id = reported(district, address="三号楼东门")
    usual, district.photo = district.photo, TOUR / "lamp-after.jpg"
    district.handle("CGJ", case_id)
    district.photo = usual
    worker.case_when(case_id, "answered")
    done = worker.post(
        f"/cases/{case_id}/checks", {"evidence": [worker.upload(photo).json()["media_id"]], **AFAR}
    )
    assert done.status_code == 200, done.text
    page = opened(CLERK, case_id)
    page.get_by_role("button", name="记录评价，结案").click()
    page.get_by_text("是", exact=True).click()
    page.get_by_text("很不满意", exact=True).click()
    page.locator("form").get_by_role("button", name="记录评价，结案").click()
    page.get_by_text("解决了 · 1分，很不满意").first.wait_for()
    assert "满意" not in page.locator("article.case").inner_text().replace("不满意", "")
    assert district.person("archivist").post(f"/cases/{case_id}/archive", {}).status_code == 200
    # Nobody reloads: the page hears of it.
    page.get_by_text("已在本机重新计算，封存值相符。").wait_for()
    check(page)
