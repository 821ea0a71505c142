"""Parses the web pages and XML 2003 workbooks that are named .xls. It fetches nothing."""

import io
import re
from collections import defaultdict
from contextlib import suppress
from datetime import datetime
from xml.etree.ElementTree import Element

from selectolax.lexbor import LexborHTMLParser

from chassis.tables.xml_elements import iter_elements

_LAST_ROW, _LAST_COLUMN = 2**20, 2**14
_NOT_SHOWN = re.compile(r"display\s*:\s*none", re.IGNORECASE)
_BLANKS = re.compile(r"[ \t\r\n]+")
# Marks where a browser would begin a new line; the line ends of the source are only blanks.
_LINE_END = "\u2028"
# Exports that fill in a template leave control characters in their XML, also as references.
_FORBIDDEN = re.compile(
    r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]|&#0*([0-8]|1[124-9]|2\d|3[01]);|&#x0*([0-8bcef]|1[\da-f]);",
    re.IGNORECASE,
)


class Sheet:
    """Values by row number, the `hidden` rows, and the top, bottom and column of each `merged` cell."""

    def __init__(self) -> None:
        self.name = ""
        self.rows: dict[int, list[object]] = {}
        self.hidden: set[int] = set()
        self.merged: list[tuple[int, int, int]] = []
        self.number = self.column = 0
        self._covered_until: dict[int, int] = {}

    def start_row(self, number: int, *, hidden: bool) -> None:
        """Begin the row to which cells are added."""
        self.number, self.column = number, 0
        if hidden:
            self.hidden.add(number)

    def add(self, value: object, *, width: int, height: int) -> None:
        """Put a value into the next column that no merged cell covers."""
        while self._covered_until.get(self.column, 0) >= self.number:
            self.column += 1
        row = self.rows.setdefault(self.number, [])
        row += [""] * (min(self.column, _LAST_COLUMN) - len(row)) + [value]
        after = min(self.column + width, _LAST_COLUMN)
        if height > 1:
            bottom = self.number + height - 1
            self.merged.append((self.number, bottom, self.column))
            self._covered_until |= dict.fromkeys(range(self.column, after), bottom)
        self.column = after


def parse_xml_sheets(text: str) -> list[Sheet]:
    """Return the visible sheets of an XML 2003 workbook."""
    sheets = []
    sheet = Sheet()
    is_visible = True
    xml = io.StringIO(_FORBIDDEN.sub("", text).lstrip())
    for element in iter_elements(xml, "Row", "Visible", "Worksheet"):
        if element.tag == "Row":
            _add_xml_row(sheet, element)
        elif element.tag == "Visible":
            is_visible = "Hidden" not in (element.text or "")
        elif element.tag == "Worksheet":
            sheet.name = element.get("Name", "")
            if is_visible:
                sheets.append(sheet)
            sheet = Sheet()
            is_visible = True
    return sheets


def _add_xml_row(sheet: Sheet, row: Element) -> None:
    """Add a row of an XML 2003 workbook to a sheet; `Index` attributes skip empty rows and cells."""
    sheet.start_row(max(_parse_count(row.get("Index")), sheet.number + 1), hidden=row.get("Hidden") == "1")
    for cell in row.findall("Cell"):
        sheet.column = max(_parse_count(cell.get("Index")) - 1, sheet.column)
        width, height = (_parse_count(cell.get(name)) + 1 for name in ("MergeAcross", "MergeDown"))
        sheet.add(_read_xml_value(cell.find("Data")), width=width, height=height)
    sheet.number += _parse_count(row.get("Span"))


def _read_xml_value(data: Element | None) -> object:
    if data is None:
        return ""
    text = "".join(data.itertext())
    with suppress(ValueError):
        if data.get("Type") == "DateTime":
            return datetime.fromisoformat(text)
        if data.get("Type") == "Number":
            return int(text) if text.isdecimal() else float(text)
    return text


def _parse_count(text: str | None) -> int:
    """Parse a numeric attribute, capped at the last row number; 0 if it is missing or invalid."""
    return min(int(text), _LAST_ROW) if text and text.strip().isdecimal() else 0


def parse_html_sheets(text: str) -> list[Sheet]:
    """Return each table of a web page as a sheet. Rows are numbered through the whole page."""
    page = LexborHTMLParser(text)
    page.strip_tags(["script", "style"])
    for each in page.css("table :is(br, p, div, li, td td, td th)"):
        each.insert_before(_LINE_END)
    sheets = defaultdict[int, Sheet](Sheet)
    number = 0
    for row in page.css("tr"):
        # The parser puts every row into a group of rows, and that into a table.
        sheet = sheets[row.parent.parent.mem_id]  # type: ignore[union-attr]
        number = (sheet.number or number) + 1
        is_hidden = "hidden" in row.attributes or _NOT_SHOWN.search(row.attributes.get("style") or "")
        sheet.start_row(number, hidden=bool(is_hidden))
        for cell in (each for each in row.iter() if each.tag in {"td", "th"}):
            lines = filter(None, map(str.strip, _BLANKS.sub(" ", cell.text()).split(_LINE_END)))
            width, height = (_parse_count(cell.attributes.get(name)) for name in ("colspan", "rowspan"))
            sheet.add("\n".join(lines), width=width or 1, height=height)
    return list(sheets.values())
