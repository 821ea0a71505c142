import io
from datetime import UTC, datetime

import pytest
from openpyxl import load_workbook

from chassis.spreadsheet import Percent, Worksheet, format_cell, write_workbook


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        (None, ""),
        (True, "yes"),
        (3, "3"),
        ("0", "0"),
        ("10.5", "10.5"),
        (datetime(2026, 12, 18, 23, 30, tzinfo=UTC), "2026-12-19 07:30:00"),
        ("=1+1", "'=1+1"),
        ("-5", "'-5"),
        ("0202", "0202\t"),
        ("990303196503029019", "990303196503029019\t"),
    ],
)
def test_a_spreadsheet_shows_what_is_meant(value: object, shown: str) -> None:
    assert format_cell(value) == shown


def test_a_workbook_keeps_text_as_text_and_numbers_as_numbers():
    texts = ["=1+1", "{=A1}", "0202", "https://example.org", "<r><t>甲</t></r>"]
    sheets = [
        Worksheet("甲", [["标题"], texts, texts], heading=1),
        Worksheet("乙", [["率"], [Percent(0.5), 0]]),
    ]
    first, second = load_workbook(io.BytesIO(write_workbook(sheets))).worksheets
    assert [(each.value, each.data_type, each.hyperlink) for each in first[3]] == [
        (t, "s", None) for t in texts
    ]
    assert [(each.value, each.number_format) for each in second[2]] == [(0.5, "0.0%"), (0, "0")]
    assert (first.freeze_panes, second.title) == ("A3", "乙")
