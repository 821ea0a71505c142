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
    struck_fonts = {at for at, font in enumerate(book.font_list) if font.struck_out}
    struck_styles = {at for at, style in enumerate(book.xf_list) if style.font_index in struck_fonts}
    sheets = {}
    for sheet in book.sheets():
        found = sheets[sheet.name] = Formatting()
        found.hidden.update(row + 1 for row, info in sheet.rowinfo_map.items() if info.hidden)
        if not struck_styles:
            continue
        for row in range(sheet.nrows):
            for position, cell in enumerate(sheet.row(row)):
                if cell.xf_index in struck_styles and cell.value != "":
                    found.struck[row + 1].append(position)
    return sheets


def read_xlsx(packed: ZipFile) -> dict[str, Formatting]:
    """Return the formatting of an .xlsx file by the names of its sheets."""
    parts = {name.lower().removeprefix("xl/"): name for name in packed.namelist()}

    def read(path: str) -> bytes:
        """Return a file of the archive, however its path is spelt; an empty element if there is none."""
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
    """The styles of an .xlsx file that matter to an import, by the indexes with which cells refer to them.

    `struck` has the struck-through styles, and `struck_texts` the shared strings with a struck-through part.
    `digits` has the width to which a style pads a number with zeros: 4 for the format `0000`.
    """

    def __init__(self, styles: bytes, texts: bytes) -> None:
        groups = {each.tag: list(each) for each in _parse(styles, "numFmts", "fonts", "cellXfs")}
        struck_fonts = {str(at) for at, font in enumerate(groups.get("fonts", ())) if _has_strike(font)}
        codes = {each.get("numFmtId"): each.get("formatCode", "") for each in groups.get("numFmts", ())}
        widths = {format_id: len(code) for format_id, code in codes.items() if _ZEROS.fullmatch(code)}
        cell_styles = {str(at): style for at, style in enumerate(groups.get("cellXfs", ()))}
        self.struck = {at for at, style in cell_styles.items() if style.get("fontId") in struck_fonts}
        format_ids = {at: style.get("numFmtId") for at, style in cell_styles.items()}
        self.digits = {at: widths[format_id] for at, format_id in format_ids.items() if format_id in widths}
        shared = _parse(texts, "si") if _MAY_STRIKE.search(texts) else ()
        self.struck_texts = {str(at) for at, text in enumerate(shared) if _has_strike(text)}


def _has_strike(element: Element) -> bool:
    return any(each.get("val") not in {"0", "false"} for each in element.iter("strike"))


def _read_xlsx_sheet(xml: bytes, styles: _Styles) -> Formatting:
    """Return the hidden rows, struck-through cells and zero-padded cells of one sheet.

    In its XML, `r` is the reference of a row or cell, `ht` a height and `s` a style. A cell with `t="s"`
    holds the index of a shared string in `v`.
    """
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
            text_id = cell.findtext("v") if cell.get("t") == "s" else None
            is_filled = len(cell) > 0
            if is_filled and (style in styles.struck or text_id in styles.struck_texts or _has_strike(cell)):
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
    struck_styles = set[str]()
    column_styles = list[str]()
    next_row = 1
    for element in _parse(packed.read("content.xml"), "style", "table-column", "table-row", "table"):
        if element.tag == "style":
            if any(each.get("text-line-through-style", "none") != "none" for each in element):
                struck_styles.add(element.attrib["name"])
        elif element.tag == "table-column":
            column_styles += [element.get("default-cell-style-name", "")] * _count_columns(element)
        elif element.tag == "table-row":
            repeats = int(element.get("number-rows-repeated", 1))
            numbers = range(next_row, min(next_row + repeats, _LAST_ROW + 1))
            if element.get("visibility") in {"collapse", "filter"}:
                found.hidden.update(numbers)
            struck = _find_struck_in_ods_row(element, struck_styles, column_styles) if struck_styles else []
            if struck:
                found.struck |= dict.fromkeys(numbers, struck)
            next_row = numbers.stop
        else:
            # A table is yielded at its end, after its columns and rows.
            sheets[element.get("name", "")] = found
            found = Formatting()
            column_styles = []
            next_row = 1
    return sheets


def _count_columns(element: Element) -> int:
    return min(int(element.get("number-columns-repeated", 1)), _MAX_COLUMNS)


def _find_struck_in_ods_row(row: Element, struck_styles: set[str], column_styles: list[str]) -> list[int]:
    """Return the columns of a row whose cells are filled, and struck through wholly or in part.

    A cell without a style of its own has that of its row, or else that of its column.
    """
    positions = list[int]()
    at = 0
    for cell in row:
        # The slice is empty beyond the last declared column.
        inherited = row.get("default-cell-style-name") or "".join(column_styles[at : at + 1])
        used = {cell.get("style-name", inherited), *(each.get("style-name") for each in cell.iter("span"))}
        after = at + _count_columns(cell)
        if len(cell) and not struck_styles.isdisjoint(used):
            positions += range(at, after)
        at = after
    return positions
