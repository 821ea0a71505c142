"""Reads the formatting that calamine ignores: hidden rows, struck-through cells and zero-padded numbers.

openpyxl would report the same for .xlsx, but takes five times as long for a roster. Sources: ECMA-376 (.xlsx)
and OpenDocument 1.3 (.ods).
"""

import io
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element
from zipfile import ZipFile

import xlrd

from chassis.tables.xml_elements import iter_elements

_MAY_HIDE = re.compile(rb"""hidden=["'][1t]| ht=["']0["']""")
_MAY_STRIKE = re.compile(rb"""strike(?! val=["'](0|false))[ />]""")
_ZEROS = re.compile(r"0{2,20}")
_MAX_COLUMNS, _LAST_ROW = 100, 2**20


@dataclass
class Formatting:
    """The formatting of a sheet that affects what its cells mean. Rows count from 1, and columns from 0.

    `hidden` has the hidden rows. For each row, `struck` has the columns that are struck through, and `digits`
    maps a column to the width to which its number is padded with zeros.
    """

    hidden: set[int] = field(default_factory=set)
    struck: dict[int, list[int]] = field(default_factory=lambda: defaultdict(list))
    digits: dict[int, dict[int, int]] = field(default_factory=lambda: defaultdict(dict))


def read_xls(content: bytes) -> dict[str, Formatting]:
    """Return the formatting of an .xls or .et file by the names of its sheets."""
    book = xlrd.open_workbook(
        file_contents=content, formatting_info=True, ragged_rows=True, ignore_workbook_corruption=True
    )
    fonts = {at for at, font in enumerate(book.font_list) if font.struck_out}
    styles = {at for at, style in enumerate(book.xf_list) if style.font_index in fonts}
    sheets = {}
    for sheet in book.sheets():
        found = sheets[sheet.name] = Formatting()
        found.hidden.update(row + 1 for row, info in sheet.rowinfo_map.items() if info.hidden)
        for row in range(sheet.nrows) if styles else ():
            for position, cell in enumerate(sheet.row(row)):
                if cell.xf_index in styles and cell.value != "":
                    found.struck[row + 1].append(position)
    return sheets


def read_xlsx(packed: ZipFile) -> dict[str, Formatting]:
    """Return the formatting of an .xlsx file by the names of its sheets."""
    parts = {name.lower().removeprefix("xl/"): name for name in packed.namelist()}

    def read(path: str) -> bytes:
        name = parts.get(path.lower().lstrip("/").removeprefix("xl/"))
        return packed.read(name) if name else b"<missing/>"

    styles = _Styles(read("styles.xml"), read("sharedStrings.xml"))
    links = _parse(read("_rels/workbook.xml.rels"), "Relationship")
    paths = {each.attrib["Id"]: each.attrib["Target"] for each in links}
    return {
        sheet.attrib["name"]: _read_xlsx_sheet(read(paths[sheet.attrib["id"]]), styles)
        for sheet in _parse(read("workbook.xml"), "sheet")
    }


def _parse(xml: bytes, *names: str) -> Iterator[Element]:
    return iter_elements(io.BytesIO(xml), *names)


class _Styles:
    """The indexes of struck-through styles and shared texts, and the width of each zero-padding style."""

    def __init__(self, styles: bytes, texts: bytes) -> None:
        groups = {each.tag: list(each) for each in _parse(styles, "numFmts", "fonts", "cellXfs")}
        fonts = {str(at) for at, font in enumerate(groups.get("fonts", ())) if _has_strike(font)}
        codes = {each.get("numFmtId"): each.get("formatCode", "") for each in groups.get("numFmts", ())}
        digits = {key: len(code) for key, code in codes.items() if _ZEROS.fullmatch(code)}
        used = {str(at): style for at, style in enumerate(groups.get("cellXfs", ()))}
        self.struck = {at for at, style in used.items() if style.get("fontId") in fonts}
        self.digits = {
            at: width for at, style in used.items() if (width := digits.get(style.get("numFmtId")))
        }
        shared = _parse(texts, "si") if _MAY_STRIKE.search(texts) else ()
        self.struck_texts = {str(at) for at, text in enumerate(shared) if _has_strike(text)}


def _has_strike(element: Element) -> bool:
    return any(each.get("val") not in {"0", "false"} for each in element.iter("strike"))


def _read_xlsx_sheet(xml: bytes, styles: _Styles) -> Formatting:
    found = Formatting()
    has_marked_cells = styles.struck or styles.struck_texts or styles.digits or _MAY_STRIKE.search(xml)
    # Most sheets have none of these, and parsing one takes longer than reading its values.
    if not has_marked_cells and not _MAY_HIDE.search(xml):
        return found
    number = 0
    for row in _parse(xml, "row"):
        number = int(row.get("r", number + 1))
        if row.get("hidden") in {"1", "true"} or row.get("ht") == "0":
            found.hidden.add(number)
        if not has_marked_cells:
            continue
        position = -1
        for cell in row:
            position = _to_position(cell.get("r", ""), otherwise=position + 1)
            style = cell.get("s", "0")
            text = cell.findtext("v") if cell.get("t") == "s" else None
            if len(cell) and (style in styles.struck or text in styles.struck_texts or _has_strike(cell)):
                found.struck[number].append(position)
            if style in styles.digits:
                found.digits[number][position] = styles.digits[style]
    return found


def _to_position(reference: str, *, otherwise: int) -> int:
    """Return the column of a reference such as `C7`, counted from 0; `otherwise` if it has no letters."""
    number = 0
    for letter in reference.rstrip("0123456789"):
        number = number * 26 + ord(letter) - ord("A") + 1
    return number - 1 if number else otherwise


def read_ods(packed: ZipFile) -> dict[str, Formatting]:
    """Return the formatting of an .ods file by the names of its sheets."""
    sheets = {}
    found = Formatting()
    styles = set[str]()
    column_styles = list[str]()
    first = 1
    for element in _parse(packed.read("content.xml"), "style", "table-column", "table-row", "table"):
        if element.tag == "style":
            if any(each.get("text-line-through-style", "none") != "none" for each in element):
                styles.add(element.attrib["name"])
        elif element.tag == "table-column":
            column_styles += [element.get("default-cell-style-name", "")] * _count_columns(element)
        elif element.tag == "table-row":
            numbers = range(first, min(first + int(element.get("number-rows-repeated", 1)), _LAST_ROW + 1))
            if element.get("visibility") in {"collapse", "filter"}:
                found.hidden.update(numbers)
            if styles and (positions := _find_struck_in_ods_row(element, styles, column_styles)):
                found.struck |= dict.fromkeys(numbers, positions)
            first = numbers.stop
        else:
            # A table is yielded at its end, after its columns and rows.
            sheets[element.get("name", "")] = found
            found = Formatting()
            column_styles = []
            first = 1
    return sheets


def _count_columns(element: Element) -> int:
    return min(int(element.get("number-columns-repeated", 1)), _MAX_COLUMNS)


def _find_struck_in_ods_row(row: Element, styles: set[str], column_styles: list[str]) -> list[int]:
    positions = list[int]()
    at = 0
    for cell in row:
        # The slice is empty beyond the last declared column.
        inherited = row.get("default-cell-style-name") or "".join(column_styles[at : at + 1])
        used = {cell.get("style-name", inherited), *(each.get("style-name") for each in cell.iter("span"))}
        after = at + _count_columns(cell)
        if len(cell) and not styles.isdisjoint(used):
            positions += range(at, after)
        at = after
    return positions
