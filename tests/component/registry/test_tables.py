"""Tables in the forms in which people, spreadsheets and other systems save them."""

import io
import struct
import zipfile
from datetime import date, datetime
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest
from openpyxl import Workbook

from chassis.tables.cells import Cell
from chassis.tables.errors import InvalidFile
from chassis.tables.heading import Layout
from chassis.tables.reader import Table, read
from chassis.tables.workbook import read_sheets
from contracts.details import format_detail

FILES = Path(__file__).with_name("files")
LAYOUT = Layout(
    {
        "name": ("姓名", "名字"),
        "phone": ("手机号", "电话"),
        "owner": ("产权人", "产权人姓名"),
        "day": ("日期",),
    },
    needed=("name",),
    alternatives=("phone",),
)
HEADING = ("姓名", "电话")
MOST = 50


def a_workbook(*rows: tuple[Any, ...], merged: tuple[str, ...] = ()) -> bytes:
    book = Workbook()
    for row in rows:
        book.active.append(row)
    for each in merged:
        book.active.merge_cells(each)
    return saved(book)


def saved(book: Workbook) -> bytes:
    stream = io.BytesIO()
    book.save(stream)
    book.close()
    return stream.getvalue()


def table(content: bytes, layout: Layout = LAYOUT) -> Table:
    return read(content, layout, max_rows=MOST, max_bytes=10_000_000)


def texts(content: bytes, layout: Layout = LAYOUT) -> list[tuple[int, dict[str, str]]]:
    """Return the number of each row, and what stands in its columns."""
    found = table(content, layout).lines
    return [(line.number, {name: cell.text for name, cell in line.cells.items()}) for line in found]


def fault(content: bytes) -> str:
    with pytest.raises(InvalidFile) as refusal:
        table(content)
    return str(refusal.value.fields["file"])


ROSTER = [(2, {"name": "王小花", "phone": "13800000001"}), (4, {"name": "欧阳,小花"})]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
@pytest.mark.parametrize("delimiter", [",", ";", "\t", "|"])
@pytest.mark.parametrize("end", ["\r\n", "\n", "\r"])
def test_text_is_read_in_every_encoding_with_every_delimiter(encoding: str, delimiter: str, end: str) -> None:
    rows = ("姓名,电话", "王小花, 13800000001 ", ",", '"欧阳，小花",')
    text = end.join(rows).replace(",", delimiter).replace("，", ",") + end
    assert texts(text.encode(encoding)) == ROSTER


def test_a_workbook_says_which_cells_are_numbers_and_shows_them_as_the_spreadsheet_does() -> None:
    book = Workbook()
    for row in (
        HEADING,
        ("王小花", 13800000001),
        (datetime(2012, 6, 1), 68.1 + 0.2),  # noqa: DTZ001 - a sheet's times have no zone
        (None, None),
        (date(2012, 6, 1), 3.0),
        (7, "x"),
    ):
        book.active.append(row)
    book.active["A6"].number_format = "000000"
    ((_, rows),) = read_sheets(saved(book), max_rows=MOST)
    assert [row.number for row in rows] == [1, 2, 3, 5, 6]
    assert rows[1].cells == [Cell("王小花"), Cell("13800000001", numeric=True)]
    assert rows[2].cells == [Cell("2012-06-01"), Cell("68.3", numeric=True)]
    assert rows[3].cells == [Cell("2012-06-01"), Cell("3", numeric=True)]
    assert rows[4].cells == [Cell("000007", numeric=True), Cell("x")]


def test_a_formula_that_failed_is_not_taken_for_an_empty_cell() -> None:
    book = Workbook()
    book.active.append(HEADING)
    book.active.append(("王小花", "#N/A"))
    assert book.active["B2"].data_type == "e"
    assert texts(saved(book)) == [(2, {"name": "王小花", "phone": "#N/A"})]


def test_a_python_without_memfd_reads_workbooks_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("os.memfd_create", raising=False)
    book = Workbook()
    book.active.append(HEADING)
    book.active.append(("王小花", "13800000001"))
    assert texts(saved(book)) == ROSTER[:1]


@pytest.mark.parametrize("nothing", ["-", "/", "——", "无", "－", "暂无", "不详", "NULL", "n/a"])
def test_what_says_that_a_cell_is_empty_is_no_content(nothing: str) -> None:
    text = f"序号,姓名,电话\n1,王小花,{nothing}\n{nothing},{nothing},{nothing}\nTotal,1,1\n"
    assert texts(text.encode()) == [(2, {"name": "王小花"})]


def test_the_format_of_before_2007_is_read_with_its_merged_cells() -> None:
    ((_, rows),) = read_sheets((FILES / "persons.xls").read_bytes(), max_rows=MOST)
    cells = [Cell("c02-g01-s01-d1-h101"), Cell("户主"), Cell("王小花"), Cell(""), Cell("1965-03-02")]
    assert (rows[1].number, rows[1].cells, rows[1].marks.merged) == (2, cells, (0,))
    assert rows[2].cells[0] == Cell("c02-g01-s01-d1-h101")
    assert rows[2].cells[3].numeric


def test_title_notes_totals_and_repeated_headings_are_no_data() -> None:
    content = a_workbook(
        ("居民花名册",),
        ("单位：段南沟社区",),
        ("序号", "姓名", "电话（手机）", "民族"),
        (1, "王小花", "13800000001", "汉"),
        ("序号", "姓名", "电话（手机）", "民族"),
        (2, "李建国", None, "回"),
        (3, None, None, None),
        ("合计", None, "2人"),
        ("填表人：王五",),
        merged=("A1:D1",),
    )
    found = table(content)
    assert texts(content) == [(4, {"name": "王小花", "phone": "13800000001"}), (6, {"name": "李建国"})]
    assert found.passed_over == (5, 8, 9)
    assert [(each.heading, each.name) for each in found.columns] == [
        ("序号", None),
        ("姓名", "name"),
        ("电话（手机）", "phone"),
        ("民族", None),
    ]


def test_a_heading_may_have_two_rows_the_upper_of_which_names_groups() -> None:
    grouped = a_workbook(
        ("基本信息", None, "产权人", None),
        ("姓 名", "日期", "姓名", "证件"),
        ("王小花", "2012-06-01", "李建国", "x"),
        merged=("A1:B1", "C1:D1"),
    )
    assert texts(grouped) == [(3, {"name": "王小花", "day": "2012-06-01", "owner": "李建国"})]
    across = a_workbook(
        ("姓名", "联系", None), (None, "电话", "日期"), ("王小花", "1", "2"), merged=("A1:A2", "B1:C1")
    )
    assert texts(across) == [(3, {"name": "王小花", "phone": "1", "day": "2"})]


def test_the_first_row_below_a_heading_is_never_taken_for_a_part_of_it() -> None:
    assert texts("姓名,电话,产权人\n日期,1,姓名\n".encode()) == [
        (2, {"name": "日期", "phone": "1", "owner": "姓名"})
    ]


def test_a_cell_merged_downwards_counts_in_each_of_its_rows() -> None:
    content = a_workbook(("姓名", "日期"), ("甲", "x"), ("乙", None), ("丙", "y"), merged=("B2:B3",))
    assert [cells["day"] for _, cells in texts(content)] == ["x", "x", "y"]


def test_columns_that_mean_the_same_may_not_differ_but_of_phones_the_mobile_counts() -> None:
    same, other = table("姓名,名字,电话,手机号\n王 明,王明,1,2\n王明,李明,1,\n".encode()).lines
    assert (same.differing, same.text("phone")) == (frozenset(), "2")
    assert (other.differing, other.text("phone")) == ({"name"}, "1")


def test_the_sheet_with_the_heading_is_read_and_several_are_not_guessed_among() -> None:
    book = Workbook()
    book.active.append(("说明",))
    book.create_sheet("花名册").append(("姓名",))
    book["花名册"].append(("王小花",))
    assert texts(saved(book)) == [(2, {"name": "王小花"})]
    book.create_sheet("二组").append(("姓名",))
    assert texts(saved(book)) == [(2, {"name": "王小花"})]
    book["二组"].append(("李建国",))
    assert fault(saved(book)) == "several_sheets"
    book["二组"].sheet_state = "hidden"
    assert texts(saved(book)) == [(2, {"name": "王小花"})]


def test_what_is_no_table_is_told_by_a_word() -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("readme.txt", "no workbook")
    assert fault(packed.getvalue()) == "not_a_workbook"
    assert fault(a_workbook(HEADING, ("王", "1"))[:400]) == "not_a_workbook"
    assert fault(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(8_000)) == "not_a_workbook"
    assert fault(b"\xff\xff\xff") == "encoding"
    assert fault(b"\xef\xbb\xbf\xff") == "encoding"
    assert fault("姓名,电话\n王,1\n".encode("utf-16-le")) in {"encoding", "not_a_table"}
    assert fault("姓名\0\n王\n".encode()) == "not_a_table"
    assert fault('姓名\n"王\n'.encode()) == "not_a_table"
    assert fault(b"") == "no_rows"
    assert fault("姓名,电话\n".encode()) == "no_rows"
    assert fault(a_workbook()) == "no_rows"
    assert fault(b"x" * 10_000_001) == "too_large"


def test_a_missing_column_is_named() -> None:
    with pytest.raises(InvalidFile) as refusal:
        table("电话,民族\n1,汉\n".encode())
    assert refusal.value.fields == {"file": "column_missing", "columns": "姓名", "headings": "电话、民族"}


def test_a_workbook_that_unpacks_to_too_much_is_not_unpacked() -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/worksheets/sheet1.xml", b" ")
        archive.infolist()[0].file_size = 257 * 1024 * 1024
    assert fault(packed.getvalue()) == "too_large"


def test_empty_rows_are_no_rows_however_many_and_nothing_behind_them_is_left_out() -> None:
    text = "姓名\n" + "\n王\n" * MOST
    assert len(texts(text.encode())) == MOST
    assert fault((text + "李\n").encode()) == "too_many_rows"
    far = Workbook()
    far.active["A1"], far.active["A90000"] = "姓名", "王"
    assert texts(saved(far)) == [(90_000, {"name": "王"})]


@pytest.mark.parametrize("packing", [zipfile.ZIP_DEFLATED, zipfile.ZIP_LZMA, zipfile.ZIP_BZIP2])
def test_a_workbook_whose_bytes_were_damaged_is_none(packing: int) -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", packing) as archive:
        # What cannot be packed any smaller.
        archive.writestr("[Content_Types].xml", b"".join(sha256(bytes([n])).digest() for n in range(30)))
    content = bytearray(packed.getvalue())
    begin = 30 + len("[Content_Types].xml")
    content[begin : begin + 20] = b"\xff" * 20
    assert fault(bytes(content)) == "not_a_workbook"


def test_nothing_that_stands_in_a_cell_is_printed(capfd: pytest.CaptureFixture[str]) -> None:
    book = Workbook()
    book.active.append(("姓名",))
    book.active["A2"] = 140303199001011234
    # A number of so many digits is no date: the library says so, and quotes it.
    book.active["A2"].number_format = "yyyy-mm-dd"
    assert len(texts(saved(book))) == 1
    assert capfd.readouterr() == ("", "")


def test_a_hidden_row_refuses_its_file_by_number_but_a_hidden_note_does_not() -> None:
    book = Workbook()
    book.active.append(("说明",))
    sheet = book.create_sheet("花名册")
    for row in (HEADING, ("甲", "1"), ("乙", "2"), ("丙", "3"), ("合计", "3")):
        sheet.append(row)
    sheet.row_dimensions[5].hidden = True
    assert len(texts(saved(book))) == 3
    sheet.row_dimensions[2].hidden = sheet.row_dimensions[4].hidden = True
    with pytest.raises(InvalidFile) as refused:
        table(saved(book))
    assert "第2、4行" in format_detail("invalid", "", refused.value.fields, chinese=True)


def test_a_hidden_row_is_found_in_the_format_of_before_2007() -> None:
    content = bytearray((FILES / "persons.xls").read_bytes())
    # The record ROW of the second row, and its flag for no height.
    content[content.index(struct.pack("<HHH", 0x0208, 16, 1)) + 16] |= 0x20
    ((_, rows),) = read_sheets(bytes(content), max_rows=MOST)
    assert [row.number for row in rows if row.hidden] == [2]


def test_a_filtered_row_is_found_in_an_open_document() -> None:
    cell = '<table:table-cell office:value-type="string"><text:p>甲</text:p></table:table-cell>'
    kinds = ('table:number-rows-repeated="2"', 'table:visibility="filter"', "")
    body = "".join(f"<table:table-row {each}>{cell}</table:table-row>" for each in kinds)
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as packed:
        packed.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        packed.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        spaces = 'xmlns:table="t" xmlns:office="o" xmlns:text="x"'
        packed.writestr("content.xml", f'<x {spaces}><table:table table:name="一">{body}</table:table></x>')
    ((_, rows),) = read_sheets(stream.getvalue(), max_rows=MOST)
    assert [row.hidden for row in rows] == [False, False, True, False]
