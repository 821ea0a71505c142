"""One table of every case that somebody of the staff may see."""

from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import exported_rows, pick
from tests.e2e.district import a_word
from tests.e2e.phone import WAIT_MS
from tests.e2e.walking import DISPATCHER, Trail

REFUSAL = {"reason": "not_public", "channel": "legal_aid"}


def test_cases_are_found_classified_at_once_and_exported(district: District, sit_down: SitDown) -> None:
    trail, word = Trail(district), a_word()
    texts = [f"=1+1 {word} 路灯不亮", f"{word} <路灯> & 𠮷", f"{word} 路灯\n不亮"]
    chosen = [trail.report(category=None, text=text, address="0012") for text in texts]
    secret = trail.report(category=None, text=f"{word} 楼上在群租", address="19号楼", confidential=True)
    desk = sit_down(DISPATCHER, "/desk/cases")

    desk.keyboard.press("/")
    desk.keyboard.type(word)
    desk.get_by_role("option", name=f"含“{word}”").click()
    expect(desk.locator("tbody tr")).to_have_count(4, timeout=WAIT_MS)
    desk.get_by_role("button", name="上报时间").click()
    expect(desk.locator("tbody tr").first).to_have_attribute("data-case", chosen[0], timeout=WAIT_MS)
    boxes = desk.locator("tbody").get_by_role("checkbox")
    boxes.first.click()
    boxes.nth(2).click(modifiers=["Shift"])
    desk.keyboard.press("c")
    dialog = desk.get_by_role("dialog")
    pick(dialog.get_by_label("类别"), "0202")
    pick(dialog.get_by_label("主办单位"), "ZJJ")
    trail.take(DISPATCHER, chosen[2], "refusal", REFUSAL)
    dialog.get_by_role("button", name="分类").click()
    desk.get_by_text("已分类2件。1件没有办成").wait_for()
    expect(desk.locator("tbody :checked")).to_have_count(1)
    assert [trail.case(each)["lead"] for each in (*chosen, secret)] == ["ZJJ", "ZJJ", None, None]

    desk.keyboard.press("Escape")
    with desk.expect_download() as download:
        desk.get_by_role("button", name="导出 Excel").click()
    rows = exported_rows(download.value)
    assert [row["内容"] for row in rows] == [f"'{texts[0]}", *texts[1:], "（保密件，内容不导出）"]
    assert [row["地址"] for row in rows] == [*["0012\t"] * 3, "（保密件，内容不导出）"]
    assert (rows[0]["类别名称"], rows[0]["社区名称"]) == ("路灯故障", "桥头社区")
    desk.get_by_role("button", name="选择列").click()
    dialog.get_by_role("button", name="全不选").click()
    for heading in ("签收时间", "案件编号"):
        dialog.get_by_text(heading, exact=True).click()
    dialog.get_by_role("button", name="关闭").click()
    with desk.expect_download() as download:
        desk.get_by_role("button", name="导出 Excel").click()
    assert list(exported_rows(download.value)[0]) == ["案件编号", "签收时间"]
    trail.take(DISPATCHER, secret, "refusal", REFUSAL)
