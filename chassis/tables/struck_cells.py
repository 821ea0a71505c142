"""Finds the cells of a workbook that are struck through, which its parser does not report.

It runs in the subprocess of `workbook_program.py`, so it imports nothing of ours. Sources: ECMA-376 (.xlsx),
OpenDocument 1.3 (.ods) and MS-XLS (.xls, .et).
"""

import io
import re
import runpy
import struct
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, iterparse

# The positions of a sheet's struck cells, by the number of their row.
Struck = dict[int, list[int]]

_PARTS = runpy.run_path(str(Path(__file__).with_name("hidden_rows.py")))
_BOOK, _STYLES, _STRINGS, _CONTENT = "xl/workbook.xml", "xl/styles.xml", "xl/sharedStrings.xml", "content.xml"
_STRIKE = re.compile(rb"""strike(?! val=["'](0|false))[ />]""")
_LINE_THROUGH = re.compile(rb"""text-line-through-style=["'](?!none)""")
_MAX_COLUMNS, _MAX_REPEATED_ROWS = 100, 1000
_SHEET, _FONT, _FORMAT, _NUMBERS, _IS_STRUCK = 0x0085, 0x0031, 0x00E0, 0x00BD, 0x08
_CELLS = frozenset({0x0006, 0x00D6, 0x00FD, 0x0203, 0x0204, 0x027E})
_MISSING_FONT = 4


def find_struck_cells(content: bytes) -> list[Struck]:
    """Return the struck cells of each sheet, in the workbook's order of sheets."""
    if not content.startswith(b"PK"):
        return _find_in_xls(_PARTS["read_workbook_stream"](content))
    with zipfile.ZipFile(io.BytesIO(content)) as packed:
        parts = {
            name: packed.read(name) for name in (_STYLES, _STRINGS, _CONTENT) if name in packed.namelist()
        }
        if _BOOK not in packed.namelist():
            return _find_in_ods(parts.get(_CONTENT, b""))
        styles = _list_struck_styles(parts.get(_STYLES, b""))
        strings = _list_struck_strings(parts.get(_STRINGS, b""))
        return [
            _find_in_xlsx_sheet(packed.read(name), styles, strings)
            for name in _PARTS["list_xlsx_sheets"](packed)
        ]


def _iter_elements(xml: bytes, *names: str) -> Iterator[tuple[str, Element]]:
    """Yield each complete element with one of these names, and free it afterwards."""
    for _, element in iterparse(io.BytesIO(xml)):  # noqa: S314 - the subprocess limits memory and time
        if (name := element.tag.rpartition("}")[2]) in names:
            yield name, element
            element.clear()


def _has_strike(element: Element) -> bool:
    return any(each.get("val") not in {"0", "false"} for each in element.iterfind(".//{*}strike"))


def _list_struck_styles(xml: bytes) -> set[str]:
    fonts, styles = set[str](), set[str]()
    for name, group in _iter_elements(xml, "fonts", "cellXfs") if _STRIKE.search(xml) else ():
        if name == "fonts":
            fonts = {str(at) for at, font in enumerate(group) if _has_strike(font)}
        else:
            styles = {str(at) for at, style in enumerate(group) if style.get("fontId") in fonts}
    return styles


def _list_struck_strings(xml: bytes) -> set[str]:
    """Return the indexes of the shared texts of which a part is struck through."""
    texts = _iter_elements(xml, "si") if _STRIKE.search(xml) else ()
    return {str(at) for at, (_, text) in enumerate(texts) if _has_strike(text)}


def _find_in_xlsx_sheet(xml: bytes, styles: set[str], strings: set[str]) -> Struck:
    found: Struck = defaultdict(list)
    has_runs, number = _STRIKE.search(xml) is not None, 0
    for _, row in _iter_elements(xml, "row") if styles or strings or has_runs else ():
        number, position = int(row.get("r", number + 1)), -1
        for cell in row:
            position = _to_position(cell.get("r", ""), otherwise=position + 1)
            if len(cell) and (
                cell.get("s", "0") in styles
                or (strings and cell.get("t") == "s" and cell.findtext("{*}v") in strings)
                or (has_runs and _has_strike(cell))
            ):
                found[number].append(position)
    return found


def _to_position(reference: str, *, otherwise: int) -> int:
    number = 0
    for letter in reference.rstrip("0123456789"):
        number = number * 26 + ord(letter) - ord("A") + 1
    return number - 1 if number else otherwise


def _get_attribute(element: Element, name: str, default: Any = "") -> Any:
    return next((value for key, value in element.items() if key.endswith("}" + name)), default)


def _find_in_ods(xml: bytes) -> list[Struck]:
    sheets: list[Struck] = [defaultdict(list)]
    styles, of_columns, number = set[str](), list[str](), 1
    names = ("style", "table-column", "table-row", "table")
    for name, element in _iter_elements(xml, *names) if _LINE_THROUGH.search(xml) else ():
        if name == "style":
            if any(_get_attribute(each, "text-line-through-style", "none") != "none" for each in element):
                styles.add(_get_attribute(element, "name"))
        elif name == "table-column":
            of_columns += [_get_attribute(element, "default-cell-style-name")] * _count_columns(element)
        elif name == "table-row":
            repeated = int(_get_attribute(element, "number-rows-repeated", 1))
            if positions := _find_in_ods_row(element, styles, of_columns):
                sheets[-1] |= dict.fromkeys(
                    range(number, number + min(repeated, _MAX_REPEATED_ROWS)), positions
                )
            number += repeated
        else:
            sheets.append(defaultdict(list))
            of_columns, number = [], 1
    return sheets


def _count_columns(element: Element) -> int:
    return min(int(_get_attribute(element, "number-columns-repeated", 1)), _MAX_COLUMNS)


def _find_in_ods_row(row: Element, styles: set[str], of_columns: list[str]) -> list[int]:
    positions, at = list[int](), 0
    for cell in row:
        inherited = _get_attribute(row, "default-cell-style-name") or "".join(of_columns[at : at + 1])
        used = {_get_attribute(each, "style-name") for each in cell.iterfind(".//{*}span")}
        after = at + _count_columns(cell)
        if len(cell) and not styles.isdisjoint({_get_attribute(cell, "style-name", inherited), *used}):
            positions += range(at, after)
        at = after
    return positions


def _find_in_xls(stream: bytes) -> list[Struck]:
    records = list(_PARTS["iter_records"](stream, 0))
    fonts = [bool(data[2] & _IS_STRUCK) for kind, data in records if kind == _FONT]
    # The format skips this index.
    fonts.insert(_MISSING_FONT, False)
    struck = {at for at, is_struck in enumerate(fonts) if is_struck}
    used = (int.from_bytes(data[:2], "little") for kind, data in records if kind == _FORMAT)
    formats = {at for at, font in enumerate(used) if font in struck}
    starts = [int.from_bytes(data[:4], "little") for kind, data in records if kind == _SHEET]
    return [_find_in_xls_sheet(stream, start, formats) for start in starts if formats]


def _find_in_xls_sheet(stream: bytes, start: int, formats: set[int]) -> Struck:
    found: Struck = defaultdict(list)
    for kind, data in _PARTS["iter_records"](stream, start):
        if kind in _CELLS or kind == _NUMBERS:
            row, first = struct.unpack_from("<HH", data)
            offsets = range(4, len(data) - 2, 6) if kind == _NUMBERS else (4,)
            for position, offset in enumerate(offsets, start=first):
                if int.from_bytes(data[offset : offset + 2], "little") in formats:
                    found[row + 1].append(position)
    return found
