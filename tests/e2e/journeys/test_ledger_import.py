"""A clerk imports a workbook: names a column, takes the right rows, and gets the others back."""

from datetime import date, timedelta
from io import BytesIO
from random import randrange

import pytest
from openpyxl import Workbook
from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check, exported_rows, open_tab, search
from tests.e2e.district import a_word
from tests.e2e.planting import new_name, new_phone

pytestmark = pytest.mark.extended

HOME = "c02-g03-s21-d5-h502"


def a_birthday(earliest_year: int) -> str:
    """Return a day that an earlier run is unlikely to have registered in the same home."""
    return str(date(earliest_year, 1, 1) + timedelta(days=randrange(2000)))


def a_ledger(name_heading: str, sheets: dict[str, dict[str, str]]) -> bytes:
    """Return a workbook whose sheets list birthdays by name."""
    book, file = Workbook(write_only=True), BytesIO()
    for title, birthdays in sheets.items():
        sheet = book.create_sheet(title)
        sheet.append(["户编码", "与户主关系", name_heading, "出生日期", "电话"])
        for name, birthday in birthdays.items():
            sheet.append([HOME, "其他", name, birthday, new_phone()])
    book.save(file)
    return file.getvalue()


def test_a_ledger_gets_in_sheet_by_sheet_and_its_wrong_row_comes_back(
    district: District, sit_down: SitDown
) -> None:
    # Children, whom no roll of another test counts. The cell remembers a heading that somebody has explained.
    right, wrong, later, heading = new_name("诸"), new_name("葛"), new_name("卫"), a_word()
    sheets = {"东院": {right: a_birthday(2012), wrong: "2019年春"}, "西院": {later: a_birthday(2018)}}
    ledger = a_ledger(heading, sheets)

    def count(name: str) -> int:
        return len(district.person("clerk-c02").post("/people/search", {"name": name}).json()["items"])

    desk = sit_down("clerk-c02", "/desk/imports")
    file = {"name": "台账.xlsx", "mimeType": "application/zip", "buffer": ledger}
    desk.get_by_label("文件", exact=True).set_input_files([file])
    desk.get_by_label("工作表").select_option(label="东院")
    desk.get_by_label(heading, exact=True).select_option("name")
    desk.get_by_role("heading", name="已检查，1行有错误").wait_for()
    expect(desk.get_by_role("row", name=f"第3行 {wrong}：“2019年春”")).to_be_visible()
    assert count(right) == 0

    desk.get_by_role("button", name="只导入正确的1行").click()
    desk.get_by_role("heading", name="已导入，1行除外").wait_for()
    check(desk)
    with desk.expect_download() as download:
        desk.get_by_role("link", name="下载有错误的行").click()
    # The right row comes back too, with a warning that others live in its home.
    (returned,) = (row for row in map(str, exported_rows(download.value)) if "不是日期" in row)
    assert wrong in returned

    search(desk, right)
    desk.get_by_role("option", name=right).first.click()
    desk.get_by_role("heading", name="登记内容").wait_for()
    open_tab(desk, "设置", "导入")
    desk.get_by_role("heading", name="已导入，1行除外").wait_for()
    desk.get_by_label("工作表").select_option(label="西院")
    desk.locator(".result").get_by_role("button", name="导入", exact=True).click()
    desk.get_by_role("heading", name="已导入", exact=True).wait_for()
    assert [count(each) for each in (right, wrong, later)] == [1, 0, 1]
