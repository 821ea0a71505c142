"""Every file that the product takes, saved again in the ways in which people and spreadsheets save it."""

import csv
import io
import re
from collections.abc import Callable
from datetime import date
from typing import Any

import pytest
from openpyxl import Workbook

from chassis.tables.reader import read
from contracts.details import format_detail
from contracts.registry.views.people import ImportKind
from services.registry.places.calendar.notice import parse_notice
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.errors import InvalidReference
from services.registry.places.reference.sheets import read_sheet
from services.registry.places.reference.tables import parse_definitions
from services.registry.residents.imports import units
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.layouts import LAYOUTS
from services.registry.residents.imports.newcomer import parse_newcomer
from tests.unit.registry.neighbours import an_id_number

TODAY = date(2026, 6, 1)
Rows = list[list[str]]
HEAD, CHILD = an_id_number(date(1965, 3, 2)), an_id_number(date(1990, 12, 25))
HOME = "c02-g01-s01-d1-h101"
SAMPLES: dict[str, Rows] = {
    "persons": [
        ["户编码", "与户主关系", "姓名", "身份证号", "电话", "户籍地址", "入住日期"],
        [HOME, "户主", "王小花", HEAD, "12000009001", "幸福路3号，101", "2012-06-01"],
        [HOME, "子", "José 李", CHILD, "", "幸福路3号，101", "2013-12-25"],
    ],
    "units": [
        ["房屋编码", "用途", "建筑面积", "产权人", "产权人身份证号", "取得日期"],
        [HOME, "住宅", "68.25", "王小花", HEAD, "2012-06-01"],
        [HOME, "住宅", "68.25", "李明", CHILD, "2012-06-01"],
    ],
    "calendar": [
        ["date", "works", "note"],
        ["2027-01-01", "no", "元旦"],
        ["2027-02-20", "yes", "调休"],
    ],
    "places": [
        ["code", "tier", "parent", "zh", "en", "valid_from", "longitude_deg", "latitude_deg"],
        ["c01-g09", "grid", "c01", "第九网格", "Grid 9", "2027-01-01", "113.58125", "37.86012"],
        ["c01-g09-s01", "building", "c01-g09", "1号楼", "Building 1", "2027-01-02", "", ""],
    ],
    "categories": [
        ["code", "parent", "zh", "en", "kind", "dept", "urgency", "limit", "small"],
        ["01", "", "市容环境", "City environment", "", "", "", "", ""],
        ["0101", "01", "垃圾清运", "Waste", "E", "CGJ", "N", "2h", "yes"],
    ],
    "departments": [["code", "zh", "en"], ["CGJ", "城市管理局", "Urban Management"]],
}


def imported(kind: str, content: bytes) -> Any:
    """Return what a file means, without the numbers of its rows."""
    if kind == "calendar":
        return parse_notice(content)
    if kind not in list(ImportKind):
        return list(parse_definitions(read_sheet(content).table, on=TODAY, known=lambda *_: None).values())
    faults, table = Faults(), read(content, LAYOUTS[ImportKind(kind)], max_rows=10, max_bytes=100_000)
    if kind == "units":
        found = [
            each._replace(rows=()) for each in units.parse_deeds(table.lines, faults, demo=True, today=TODAY)
        ]
        return found, faults.found
    return [parse_newcomer(line, faults, demo=True, today=TODAY)._replace(row=0) for line in table.lines], (
        faults.found
    )


def text(rows: Rows, delimiter: str = ",", end: str = "\r\n", **options: Any) -> str:
    stream = io.StringIO()
    csv.writer(stream, delimiter=delimiter, lineterminator=end, **options).writerows(rows)
    return stream.getvalue()


def a_workbook(rows: Rows) -> bytes:
    book, stream = Workbook(), io.BytesIO()
    for row in rows:
        book.active.append([each or None for each in row])
    book.save(stream)
    return stream.getvalue()


def rewritten(pattern: str, by: str | Callable[[re.Match[str]], str]) -> Callable[[Rows], bytes]:
    return lambda rows: text([[re.sub(pattern, by, each) for each in row] for row in rows]).encode()


DAY = r"^(\d{4})-0?(\d+)-0?(\d+)$"
FORMS: dict[str, Callable[[Rows], bytes]] = {
    "csv_of_excel": lambda rows: text(rows).encode("utf-8-sig"),
    "csv_of_chinese_windows": lambda rows: text(rows).encode("gb18030"),
    "unicode_text": lambda rows: text(rows, "\t").encode("utf-16"),
    "semicolons": lambda rows: text(rows, ";").encode(),
    "all_quoted": lambda rows: text(rows, quoting=csv.QUOTE_ALL).encode(),
    "old_mac": lambda rows: text(rows, end="\r").encode(),
    "no_last_line_end": lambda rows: text(rows).rstrip("\r\n").encode(),
    "workbook": a_workbook,
    "title_and_note": lambda rows: text([["2026年登记表"], [], ["单位：段南沟社区"], *rows]).encode(),
    "total": lambda rows: text([*rows, ["合计", "2"]]).encode(),
    "empty_rows": lambda rows: text([rows[0], [], [" "], *rows[1:], [""] * 9, []]).encode(),
    "columns_reversed": lambda rows: text([row[::-1] for row in rows]).encode(),
    "further_column": lambda rows: text([["序号", *rows[0]], *(["1", *row] for row in rows[1:])]).encode(),
    "blanks_around": rewritten(r"^(.+)$", r" \1 "),
    "accents_of_macos": rewritten("é", "e\u0301"),
    "days_with_slashes": rewritten(DAY, r"\1/\2/\3"),
    "days_with_dots": rewritten(DAY, r"\1.\2.\3"),
    "days_in_chinese": rewritten(DAY, r"\1年\2月\3日"),
    "days_as_numbers": rewritten(
        DAY, lambda day: str((date(*map(int, day.groups())) - date(1899, 12, 30)).days)
    ),
    "fractions_of_programs": rewritten(r"^(12000009001)$", r"\1.0"),
    "nothing_in_words": rewritten("^$", "NULL"),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("kind", SAMPLES)
def test_a_file_means_the_same_however_it_was_saved(kind: str, form: str) -> None:
    clean = imported(kind, text(SAMPLES[kind]).encode())
    if kind in list(ImportKind):
        assert clean[1] == []
    assert imported(kind, FORMS[form](SAMPLES[kind])) == clean


@pytest.mark.parametrize(
    ("column", "cell", "english", "chinese"),
    [
        ("valid_from", "01/02/2027", "first day: could mean two days", "第2行开始日期：分不清哪个是月"),
        ("longitude_deg", "nan", "longitude: is not a number of degrees", "第2行经度：不是度数"),
        ("latitude_deg", "北纬37度", "latitude: is not a number of degrees", "第2行纬度：不是度数"),
        ("tier", "lane", "tier: is not a word that is known here", "第2行层级：不认识这个写法"),
        ("fictional", "perhaps", "fictional: is neither yes nor no", "第2行虚构：请填“是”或“否”"),
    ],
)
def test_a_cell_of_reference_data_that_cannot_be_read_is_named_in_words(
    column: str, cell: str, english: str, chinese: str
) -> None:
    with pytest.raises(ReferenceDataError) as refusal:
        parse_definitions(
            read_sheet(f"code,{column}\nc01-g09,{cell}\n".encode()).table, on=TODAY, known=lambda *_: None
        )
    told = InvalidReference.from_error(refusal.value)
    assert f"row 2, {english}" in format_detail(told.code, str(told), told.fields, chinese=False)
    assert chinese in format_detail(told.code, str(told), told.fields, chinese=True)


def test_a_row_of_reference_data_is_named_in_both_languages() -> None:
    with pytest.raises(ReferenceDataError) as refusal:
        parse_definitions(read_sheet("code,zh\nc01-g09,九\n".encode()).table, on=TODAY, known=lambda *_: None)
    told = InvalidReference.from_error(refusal.value)
    assert format_detail(told.code, str(told), told.fields, chinese=True).startswith(
        "第2行：还没有编码为 c01-g09 的地点"
    )
