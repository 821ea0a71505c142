"""A workbook's struck and merged cells reach the lines that are read from it."""

import io
import zipfile
from pathlib import Path

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font

from chassis.tables import formatting
from chassis.tables.heading import Layout
from chassis.tables.reader import Line, read

LAYOUT = Layout(
    {"name": ["姓名"], "phone": ["电话"], "count": ["人数"]}, needed=["name"], identifying=["phone"]
)


def lines_of(content: bytes) -> list[Line]:
    return read(content, LAYOUT, max_rows=10, max_bytes=10**6).lines


def test_struck_and_merged_cells_of_an_xlsx_file_are_marked() -> None:
    book = Workbook()
    sheet = book.worksheets[0]
    for row in (("姓名", "电话", "人数"), ("甲", "1", 2), ("乙", "2"), ("丙", "3"), ("丁", "4")):
        sheet.append(row)
    sheet["A3"].font, sheet["A5"].font = Font(strike=True), Font(strike=False)
    sheet["B4"] = CellRichText(TextBlock(InlineFont(strike=True), "3"), "5")
    sheet.merge_cells("C2:C3")
    book.save(file := io.BytesIO())
    found = [(set(line.struck), line.marks.merged) for line in lines_of(file.getvalue())]
    assert found == [(set(), (2,)), ({"name"}, (2,)), ({"phone"}, ()), (set(), ())]


def test_struck_cells_of_an_ods_file_are_found() -> None:
    content = (
        '<d xmlns:s="s" xmlns:t="t"><s:style s:name="x">'
        '<s:text-properties s:text-line-through-style="solid"/>'
        '</s:style><t:table><t:table-row t:number-rows-repeated="2"/><t:table-row>'
        '<t:table-cell t:number-columns-repeated="2"/><t:table-cell t:style-name="x"><p>甲</p></t:table-cell>'
        "<t:table-cell><p>乙</p></t:table-cell></t:table-row></t:table></d>"
    )
    with zipfile.ZipFile(io.BytesIO(), "w") as packed:
        packed.writestr("content.xml", content)
        assert formatting.read_ods(packed)[""].struck == {3: [2]}


def test_struck_cells_of_an_xls_file_are_marked() -> None:
    content = Path(__file__).with_name("struck.xls").read_bytes()
    assert [set(line.struck) for line in lines_of(content)] == [set(), {"name"}, {"phone"}]


@pytest.mark.parametrize(
    "text", ["0", "未办理", "无电话", "00000000000", "11111111111", "0000-00-00", "待补"]
)
def test_a_stand_in_is_empty_only_where_a_number_or_date_belongs(text: str) -> None:
    (line,) = lines_of(f"姓名,电话,人数\n甲,{text},{text}".encode())
    assert (line.text("phone"), line.text("count")) == (None, text)
