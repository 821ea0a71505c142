"""The spreadsheets that we write: workbooks, and the cells of CSV files. Pure."""

import io
import re
from collections.abc import Iterable, Sequence
from datetime import datetime
from itertools import zip_longest
from typing import NamedTuple

from chassis.local_time import SHANGHAI

# A cell that begins with one of these is a formula to a spreadsheet.
_FORMULA = ("=", "+", "-", "@", "\t", "\r")
# Such codes lose their zeros, or their last digits, where they are taken for numbers.
_CODE = re.compile(r"0\d+|\d{12,}", re.ASCII)
_NOT_IN_XML = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_MAX_WIDTH = 50


class Percent(float):
    """A share from 0 to 1, which a workbook shows as a percentage."""


class Worksheet(NamedTuple):
    """A sheet of a workbook. `heading` is the index of the row with the headings; a title may stand above."""

    name: str
    rows: Sequence[Sequence[str | float | None]]
    heading: int = 0
    min_width: int = 8


def write_workbook(sheets: Iterable[Worksheet]) -> bytes:
    """Return an .xlsx file. A string stays text: it never becomes a formula, a number or a link."""
    from xlsxwriter import Workbook  # noqa: PLC0415 - few processes ever write a workbook

    file = io.BytesIO()
    with Workbook(file, {"in_memory": True}) as book:
        wrapped = {"text_wrap": True, "valign": "top"}
        # Excel's number format for each type of value; "@" means text.
        codes = {str: "@", int: "0", float: "0.00", Percent: "0.0%"}
        formats = {kind: book.add_format(wrapped | {"num_format": code}) for kind, code in codes.items()}
        heading = book.add_format({"num_format": "@", "bold": True})
        for sheet in sheets:
            page = book.add_worksheet(sheet.name)
            page.freeze_panes(sheet.heading + 1, 0)
            # Empty cells are text too, so that an identity number typed there keeps its last digits.
            columns = zip_longest(*sheet.rows[sheet.heading :])
            for at, column in enumerate(columns):
                width = max(sheet.min_width, *map(_measure_width, column))
                page.set_column(at, at, width, formats[str])
            for number, row in enumerate(sheet.rows):
                style = formats[str] if number > sheet.heading else heading
                for at, value in enumerate(row):
                    if isinstance(value, int | float):
                        page.write_number(number, at, value, formats[type(value)])
                    elif value:
                        page.write_string(number, at, clean_xml_text(value), style)
    return file.getvalue()


def _measure_width(value: str | float | None) -> int:
    """Return the width that a cell needs, in Latin letters. A Chinese character takes two."""
    text = value if isinstance(value, str) else f"{value or 0:.2f}"
    return min(len(text.encode("gb18030", "ignore")) + 2, _MAX_WIDTH)


def clean_xml_text(text: str) -> str:
    """Return a text without the characters that XML 1.0 cannot contain, not even as references."""
    return _NOT_IN_XML.sub("", text)


def format_cell(value: object, *, plain_codes: bool = False) -> str:
    """Return a value as a spreadsheet shows it: local time, codes as text, and never a formula.

    A tab is appended to a code, so that the spreadsheet does not turn the code into a number. `plain_codes`
    leaves the tab out, for files that programs read.
    """
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, datetime):
        return f"{value.astimezone(SHANGHAI):%Y-%m-%d %H:%M:%S}"
    text = str(value)
    if not plain_codes and _CODE.fullmatch(text):
        return f"{text}\t"
    return f"'{text}" if text.startswith(_FORMULA) else text
