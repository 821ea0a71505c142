"""The city's morning spreadsheet goes in and comes back with results; a previous system's cases are found."""

import io
from datetime import date
from typing import Any
from uuid import uuid4

import pytest
from openpyxl import load_workbook
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk, open_tab, search
from tests.e2e.district import CLERK, a_word
from tests.e2e.walking import PHONE, Trail
from tools.bench.generated.tickets import make_history, make_tickets, make_workbook

pytestmark = pytest.mark.extended


def hand_in(desk: Page, content: bytes) -> None:
    desk.locator("#sheet").set_input_files(
        {"name": "转办.xlsx", "mimeType": "application/zip", "buffer": content}
    )


def ticket_seen_by_department(district: District, order_id: str) -> str:
    order = district.person("officer-cgj").get(f"/department/orders/{order_id}").json()
    return str(order["case"]["city_ticket"]["number"])


def open_tickets(district: District, prefix: str) -> dict[str, Any]:
    listed = district.person("hotline").get("/city-tickets").json()["items"]
    return {each["ticket"]: each for each in listed if each["ticket"].startswith(prefix)}


def check_phone_warning(desk: Page, heading: str) -> None:
    desk.get_by_label(heading, exact=True).select_option("")
    desk.get_by_text("再导入一次也补不上电话").wait_for()
    desk.get_by_label(heading, exact=True).select_option(label="电话")
    desk.get_by_text("再导入一次也补不上电话").wait_for(state="detached")
    desk.get_by_text("第5行的电话不完整或不止一个。 能改的请先改好").wait_for()


def return_to_city(desk: Page, case_id: str) -> None:
    desk.locator(f'a[href="/cases/{case_id}"]').click()
    desk.get_by_role("button", name="退回市平台").click()
    desk.get_by_label("退回理由").fill("属郊区管辖。")
    expect(desk.get_by_role("button", name="撤回", exact=True, include_hidden=True)).to_have_count(0)
    check(desk)
    desk.get_by_role("button", name="退回市平台").click()
    desk.get_by_text("这张工单已由热线处理").wait_for()
    desk.get_by_role("button", name="查看来电人电话").click()
    desk.get_by_text("对方没有留电话").wait_for()
    open_tab(desk, "受理", "12345工单")


def downloaded(desk: Page, button: str, name: str) -> list[tuple[Any, ...]]:
    with desk.expect_download() as download:
        desk.get_by_role("button", name=button).click()
    assert download.value.suggested_filename == name
    return list(load_workbook(io.BytesIO(download.value.path().read_bytes())).worksheets[0].values)


def test_sixty_tickets_go_in_twice_make_sixty_cases_and_come_back_with_results(
    district: District, browser: Browser
) -> None:
    prefix, hotline, trail = f"DH{uuid4().hex[:8].upper()}", district.person("hotline"), Trail(district)
    rows = make_tickets(60, ["桥头一区2栋"], prefix=prefix, day=date(2026, 3, 2))
    rows[0][1], rows[0][4], rows[2][5], rows[3][4] = "市级单据", "联系\n电话", "河边", "120****0003"
    content = make_workbook([["12345热线转办工单"], *rows])
    with open_desk(browser, district.base, "hotline", "/desk/tickets") as desk:
        hand_in(desk, content)
        desk.get_by_text("请在下面选出哪一列是“编号”").wait_for()
        desk.get_by_label("市级单据", exact=True).select_option(label="编号")
        desk.get_by_text("共60行：59行可以导入，1行需要处理。").wait_for()
        check_phone_warning(desk, "联系 电话")
        desk.locator("#grid-4").click()
        desk.get_by_role("dialog").get_by_role("combobox").fill("桥头第一网格")
        desk.keyboard.press("Enter")
        desk.get_by_text("共60行：60行可以导入。").wait_for()
        check(desk)
        desk.get_by_role("button", name="导入60行").click()
        desk.get_by_text("共60行：已导入60行。").wait_for(timeout=120_000)
        desk.get_by_text("第5行的电话不完整或不止一个。 已导入").wait_for()

        again = hotline.hand_in("/city-tickets/imports", content).json()
        assert (again["new"], again["known"], again["faults"]) == (0, 60, [])
        made = open_tickets(district, prefix)
        assert len({each["case_id"] for each in made.values()}) == 60
        (first,) = hotline.post("/calls/search", {"q": f"{prefix}0001"}).json()["items"]
        assert hotline.post(f"/cases/{first['case_id']}/ticket/contact").json()["phone"] == rows[1][4]
        trail.take("dispatcher", first["case_id"], "classification", {"category": "0202"})
        trail.checked(first["case_id"])
        trail.take("officer-cgj", first["case_id"], "result-correction", {"text": "换的是电缆。"})
        contact = district.person(CLERK).post(f"/cases/{first['case_id']}/contact").json()
        assert [contact["name"], contact["phone"]] == rows[1][3:5]
        (order,) = hotline.get(f"/cases/{first['case_id']}/orders").json()["items"]
        assert ticket_seen_by_department(district, order["order_id"]) == f"{prefix}0001"

        return_to_city(desk, made[f"{prefix}0003"]["case_id"])
        hand_in(desk, content)
        desk.get_by_text("共60行：0行可以导入，60行以前导入过。").wait_for()
        back = downloaded(desk, "下载带办理结果的表", "转办-办理结果.xlsx")[2:]
        desk.get_by_text("没有原文件？").click()
        day = desk.get_by_label("导入日期").input_value()
        of_day = downloaded(desk, "下载办理结果", f"12345-{day}-办理结果.xlsx")
        desk.locator(f'a[href="/cases/{first["case_id"]}"]').click()
        desk.get_by_text(f"{prefix}0001 · ").wait_for()

        at_window = trail.case(trail.report(CLERK, **trail.caller(CLERK), category=None))
        search(desk, at_window["number"])
        desk.keyboard.press("Enter")
        desk.get_by_role("paragraph").filter(has_text="这里只显示进展").wait_for()
    assert [(row[1], row[8]) for row in back] == [(row[1], made[row[1]]["number"]) for row in rows[1:]]
    assert (back[0][9], back[0][11], back[1][9]) == (
        "待回访",
        f"{order['result_text']}\n更正：换的是电缆。",
        "已上报",
    )
    assert (back[2][9], back[2][11]) == ("热线已处理", "退回市平台：属郊区管辖。")
    assert [row for row in of_day if str(row[0]).startswith(prefix)] == [(row[1], *row[8:]) for row in back]
    # Other tests work through the same triage desk.
    refusals = [
        {"case_id": each["case_id"], "reason": "other_district", "channel": "hotline_12345"}
        for each in (*made.values(), at_window)
    ]
    assert district.person("dispatcher").post("/cases/bulk", {"step": "refuse", "items": refusals}).ok


def test_the_page_shows_dangers_first_and_the_dispatcher_sees_the_urgency(
    district: District, browser: Browser
) -> None:
    prefix = f"DH{uuid4().hex[:8].upper()}"
    rows = [
        ["工单编号", "诉求内容", "事发地址", "办理期限", "紧急程度"],
        [f"{prefix}1", "下水道堵塞", "桥头一区2栋", "", "紧急"],
        [f"{prefix}2", "楼道里煤气味很大，有人晕倒了", "粮站后面", "2小时", "特急"],
    ]
    with open_desk(browser, district.base, "hotline", "/desk/tickets") as desk:
        hand_in(desk, make_workbook(rows))
        expect(desk.get_by_role("alert").first).to_contain_text("1行可能有生命危险")
        check(desk)
        desk.get_by_role("button", name="立即导入").click()
        desk.get_by_text("已提醒调度员").wait_for()
        desk.get_by_text("期限“2小时”无法识别").wait_for()
    with open_desk(browser, district.base, "dispatcher", "/desk#triage") as desk:
        desk.get_by_text("12345：特急").wait_for()
    for each in open_tickets(district, prefix).values():
        Trail(district).take("hotline", each["case_id"], "withdrawal")


def test_a_corrected_file_renumbers_the_ticket_that_took_anothers_number(district: District) -> None:
    prefix, hotline = f"DH{uuid4().hex[:8].upper()}", district.person("hotline")
    for first, new in (("2", 1), ("1", 1), ("1", 0)):
        rows = [[prefix + first, "桥头一区2栋下水道堵塞"], [f"{prefix}2", "桥头一区2栋有人占道摆摊"]]
        report = hotline.hand_in(
            "/city-tickets/imports", make_workbook([["工单编号", "诉求内容"], *rows])
        ).json()
        assert report["new"] == new
    made = open_tickets(district, prefix)
    assert {number: each["excerpt"] for number, each in made.items()} == dict(rows)
    trail = Trail(district)
    for number, former in (("1", [f"{prefix}2"]), ("2", [])):
        case_id = made[prefix + number]["case_id"]
        assert trail.case(case_id)["city_ticket"]["former_numbers"] == former
        trail.take("hotline", case_id, "withdrawal")


def test_words_that_the_city_added_to_an_imported_ticket_are_pointed_out(district: District) -> None:
    number, hotline = f"DH{uuid4().hex[:8].upper()}", district.person("hotline")
    text = "桥头一区2栋下水道堵塞，" + "污水流到了路面上， \r\n" * 10 + "请处理"

    def reworded(words, remarks=""):
        file = make_workbook([["工单编号", "诉求内容", "备注"], [number, words, remarks]])
        return hotline.hand_in("/city-tickets/imports", file).json()["reworded"]

    assert reworded(text) == reworded(text.replace("，", ", ")) == []
    case_id = open_tickets(district, number)[number]["case_id"]
    (found,) = reworded(text, "已漫进一楼")
    assert (found["row"], found["case_id"], found["text"][-5:]) == (2, case_id, "已漫进一楼")
    Trail(district).take("hotline", case_id, "withdrawal")


def test_the_window_shows_an_earlier_question_and_leads_to_the_hotline_and_the_doorway_codes(
    district: District, browser: Browser
) -> None:
    question = {
        "question_id": str(uuid4()),
        "at": "2026-03-02T01:00:00Z",
        "text": "几点开门",
        "answer": "八点",
    }
    with open_desk(browser, district.base, "clerk-c02", "/desk/window") as desk:
        desk.route("**/questions/search", lambda route: route.fulfill(json={"items": [question]}))
        with desk.expect_response("**/calls/search"):
            desk.locator("#phone").fill("13903539876")
            desk.keyboard.press("Tab")
        desk.get_by_text("几点开门").wait_for()
        desk.get_by_text("请向热线查询").wait_for()
        expect(desk.get_by_text("没有查到案件")).to_have_count(0)
        desk.get_by_role("link", name="打印服务卡").click()
        desk.locator('a[href^="/card/"]').first.wait_for()
        word = a_word()
        answered = {"text": f"{word}几点开门", "answer": "八点"}
        assert district.person("clerk-c02").post("/questions", answered).ok
        search(desk, word)
        desk.get_by_role("group", name="答复过的咨询").get_by_role("option").click()
        desk.get_by_text("答复：八点", exact=True).wait_for()


def test_the_hotline_rings_a_caller_while_a_question_is_open(district: District, browser: Browser) -> None:
    trail, hotline = Trail(district), district.person("hotline")
    case = trail.report("hotline", **trail.caller("hotline"), category=None)
    contact = f"/cases/{case}/question/contact"
    assert hotline.post(contact).json()["code"] == "phone_withheld"
    trail.take("dispatcher", case, "question", {"question": "请问是哪家店门前?"})
    with open_desk(browser, district.base, "hotline", f"/cases/{case}") as desk:
        desk.get_by_role("button", name="查看上报人电话").click()
        desk.locator(f'a[href="tel:{PHONE}"]').wait_for()
    assert district.person(CLERK).post(contact).status_code == 403
    trail.take("hotline", case, "answer", {"text": "是东边的早点铺"})
    assert hotline.post(contact).json()["code"] == "phone_withheld"
    trail.take("hotline", case, "withdrawal")


def test_the_hotline_rings_back_about_a_wrong_answer(district: District, browser: Browser) -> None:
    hotline, word = district.person("hotline"), a_word()
    asked = {
        "text": f"{word}几点开门",
        "answer": "九点",
        "caller": Trail(district).caller("hotline")["caller"],
    }
    contact = f"/questions/{hotline.post('/questions', asked).json()['question_id']}/contact"
    assert hotline.post(contact).json()["code"] == "phone_withheld"
    with open_desk(browser, district.base, "hotline", "/desk/window") as desk:
        desk.on("dialog", lambda dialog: dialog.accept())
        search(desk, word)
        desk.get_by_role("group", name="答复过的咨询").get_by_role("option").click()
        desk.get_by_role("button", name="标为有误").click()
        desk.get_by_role("button", name="查看电话，回电更正").click()
        desk.locator(f'a[href="tel:{PHONE}"]').wait_for()
    assert district.person(CLERK).post(contact).status_code == 404


def test_an_operator_imports_history_which_the_hotline_finds(district: District, browser: Browser) -> None:
    word = a_word()
    heading, *cases = (list(each) for each in make_history(450))
    cases[-1][3] = f"{word}巷的路灯不亮，电话13900000001"
    with open_desk(browser, district.base, "operator", "/desk/imports") as desk:
        desk.get_by_role("link", name="历史案件").click()
        hand_in(desk, make_workbook([heading, *cases]))
        desk.get_by_role("button", name="导入450行").click()
        desk.get_by_text("共450行：已导入450行。").wait_for(timeout=60_000)
        check(desk)
        with open_desk(browser, district.base, "hotline", "/desk/window") as hotline:
            search(hotline, word)
            expect(hotline.get_by_role("group", name="历史案件")).to_contain_text(
                f"{word}巷的路灯不亮，电话****"
            )
        desk.on("dialog", lambda dialog: dialog.accept())
        desk.get_by_role("button", name="撤销这次导入").click()
        desk.get_by_text("已撤销").wait_for()
    assert district.person("dispatcher").post("/history/search", {"q": word}).json()["items"] == []
