"""Parses the web pages and XML 2003 workbooks that are named .xls, and sparse .ods files.

It runs in the subprocess of `workbook_program.py`, so it imports nothing of ours. It fetches nothing.
"""

import io
import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from html.parser import HTMLParser
from xml.etree.ElementTree import Element

from defusedxml.ElementTree import iterparse

_LAST_ROW, _LAST_COLUMN = 2**20, 2**14
_NOT_SHOWN = re.compile(r"display\s*:\s*none", re.IGNORECASE)
_BLANKS = re.compile(r"[ \t\r\n]+")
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
    """Return the visible sheets of an XML 2003 workbook. One that declares a document type is refused."""
    sheets, sheet, is_visible = [], Sheet(), True
    for element in _iter_elements(text):
        if element.tag == "Row":
            _add_xml_row(sheet, element)
            element.clear()
        elif element.tag == "Visible":
            is_visible = "Hidden" not in (element.text or "")
        elif element.tag == "Worksheet":
            sheet.name = element.get("Name", "")
            if is_visible:
                sheets.append(sheet)
            sheet, is_visible = Sheet(), True
    return sheets


def _iter_elements(text: str) -> Iterator[Element]:
    """Yield each element at its end, without namespaces."""
    for _, element in iterparse(io.StringIO(_FORBIDDEN.sub("", text).lstrip()), forbid_dtd=True):
        element.tag = element.tag.rpartition("}")[2]
        element.attrib = {name.rpartition("}")[2]: value for name, value in element.items()}
        yield element


def parse_ods_sheets(text: str) -> list[Sheet]:
    """Return the visible sheets in the `content.xml` of an OpenDocument workbook."""
    sheets, sheet, hidden_styles = [], Sheet(), set[str | None]()
    for element in _iter_elements(text):
        if element.tag == "style" and element.find("table-properties[@display='false']") is not None:
            hidden_styles.add(element.get("name"))
        elif element.tag == "table-row":
            _add_ods_row(sheet, element)
            element.clear()
        elif element.tag == "table":
            sheet.name = element.get("name", "")
            if element.get("style-name") not in hidden_styles:
                sheets.append(sheet)
            sheet = Sheet()
    return sheets


def _add_ods_row(sheet: Sheet, row: Element) -> None:
    """Add an OpenDocument row to a sheet, expanding its repeated cells and rows."""
    values: list[object] = []
    column = 0
    for cell in row:
        width = min(_parse_count(cell.get("number-columns-repeated")) or 1, _LAST_COLUMN - column)
        if (value := _read_ods_value(cell)) != "":
            values.extend([""] * (column - len(values)))
            values.extend([value] * width)
        column += width
    last = sheet.number + (_parse_count(row.get("number-rows-repeated")) or 1)
    while values and sheet.number < last:
        sheet.start_row(sheet.number + 1, hidden=row.get("visibility") in {"collapse", "filter"})
        sheet.rows[sheet.number] = values
    sheet.number = last


def _read_ods_value(cell: Element) -> object:
    if day := cell.get("date-value"):
        return datetime.fromisoformat(day)
    if number := cell.get("value"):
        return float(number)
    return "\n".join("".join(each.itertext()) for each in cell.findall("p"))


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
    parser = _PageParser()
    parser.feed(text.replace("\0", ""))
    parser.close()
    while parser.open_tables:
        parser.handle_endtag("table")
    return parser.sheets


class _Table(Sheet):
    """A table that is being parsed, with the attributes and the text of its open cell."""

    def __init__(self) -> None:
        super().__init__()
        self.cell: dict[str, str | None] | None = None
        self.pieces: list[str] = []
        self.is_in_row = False

    def end_cell(self) -> None:
        """Add the open cell's text to the table, without blank lines."""
        if self.cell is not None:
            lines = filter(None, map(str.strip, "".join(self.pieces).split("\n")))
            width, height = _parse_count(self.cell.get("colspan")), _parse_count(self.cell.get("rowspan"))
            self.add("\n".join(lines), width=width or 1, height=height)
        self.cell, self.pieces = None, []


class _PageParser(HTMLParser):
    """Collects tables, whose end tags may be left out."""

    def __init__(self) -> None:
        super().__init__()
        self.sheets: list[Sheet] = []
        self.open_tables: list[_Table] = []
        self._last_row, self._is_in_code = 0, False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Open a table, row or cell, and close the cell before it."""
        self._is_in_code = tag in {"script", "style"}
        if tag in {"br", "p", "div", "li", "td", "th"}:
            self._write("\n")
        if tag == "table":
            self.open_tables.append(_Table())
            self.sheets.append(self.open_tables[-1])
        elif tag in {"tr", "td", "th"} and self.open_tables:
            table, attributes = self.open_tables[-1], dict(attrs)
            table.end_cell()
            if tag == "tr" or not table.is_in_row:
                self._last_row = (table.number or self._last_row) + 1
                hidden = "hidden" in attributes or _NOT_SHOWN.search(attributes.get("style") or "")
                table.start_row(self._last_row, hidden=bool(hidden))
            table.cell, table.is_in_row = None if tag == "tr" else attributes, True

    def handle_endtag(self, tag: str) -> None:
        """Close the open cell, and its row or table if the tag ends that too."""
        self._is_in_code = False
        if tag in {"table", "tr", "td", "th"} and self.open_tables:
            table = self.open_tables.pop() if tag == "table" else self.open_tables[-1]
            table.end_cell()
            table.is_in_row = tag != "tr"

    def handle_data(self, data: str) -> None:
        if not self._is_in_code:
            self._write(_BLANKS.sub(" ", data))

    def _write(self, text: str) -> None:
        # A table within a cell is also that cell's text.
        for table in self.open_tables[-2:]:
            table.pieces.append(text)
