"""Reads a workbook in a subprocess with limited memory: `workbook_program.py INPUT OUTPUT ROWS MARKUP`.

The first two are file descriptors. The output is msgpack: an error code, or the rows of each visible sheet.
This file is run by its path, so it imports nothing of ours.
"""

import io
import os
import re
import resource
import runpy
import sys
import warnings
import zipfile
from collections import defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from datetime import datetime, time, timedelta
from itertools import islice
from pathlib import Path
from typing import Any, Final, NamedTuple

import msgspec
from python_calamine import CalamineWorkbook, MergedCellsNotSupported, PasswordError, SheetVisibleEnum

MEMORY_BYTES, CPU_S = 1024 * 1024 * 1024, 60
# Workbooks are compressed, so the uncompressed size is limited as well.
MAX_UNPACKED_BYTES = 256 * 1024 * 1024
MAX_COLUMNS = 100
_HIDDEN_ROWS = Path(__file__).with_name("hidden_rows.py")
_STRUCK_CELLS = Path(__file__).with_name("struck_cells.py")
_MARKUP = Path(__file__).with_name("markup.py")
# The fast parser allocates the whole rectangle around a sheet's cells.
_MAX_EMPTY_CELLS = 3_000_000
_COLUMN = re.compile(rb' r="([A-Z]{1,3})\d')
_ROW = re.compile(rb' r="(\d{1,7})"')
_MERGED = re.compile(rb'mergeCell ref="([A-Z]{1,3})(\d+):[A-Z]+(\d+)"')
_ZIP = b"PK\x03\x04"
_STYLES = "xl/styles.xml"
_ZEROS_IN_STYLES = re.compile(rb'formatCode="0{2,}["; _]')
_SHEET = re.compile(r"xl/worksheets/[^/]+\.xml")
_FORMULA_FAILED = b't="e"'
_ZEROS = re.compile(r"0{2,20}")
_DIGITS: Final = 15

Cells = list[tuple[str, bool]]
Merged = tuple[int, int, int]
# The fields of `cells.Row`, of which the last ones may be left out.
Rows = list[tuple[Any, ...]]
Sheets = list[tuple[str, Rows]]


class Converted(NamedTuple):
    """The numbered rows of a sheet, and for each row the positions of its vertically merged cells."""

    rows: list[tuple[int, Cells]]
    merged: Mapping[int, list[int]]

    def mark(self, hidden: Container[int], struck: Mapping[int, list[int]]) -> Rows:
        """Return the rows, each with whether it is hidden and with its struck and merged cells."""
        return [
            (number, cells, number in hidden, False, (struck.get(number, ()), self.merged.get(number, ())))
            if number in struck or number in self.merged
            else (number, cells, number in hidden)
            for number, cells in self.rows
        ]


def main(input_fd: int, output_fd: int, max_rows: int, markup: str) -> None:
    """Read a workbook from one file descriptor and write its sheets to the other."""
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES, MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_S, CPU_S))
    with os.fdopen(input_fd, "rb") as stream:
        content = stream.read()
    # The libraries' warnings quote the content of cells, which must not be printed.
    warnings.simplefilter("ignore")
    found = _read_markup_sheets(content, max_rows, markup) if markup else read_sheets(content, max_rows)
    written = msgspec.msgpack.encode(found)
    with os.fdopen(output_fd, "wb") as stream:
        stream.write(written if len(written) <= MAX_UNPACKED_BYTES else msgspec.msgpack.encode("too_large"))


def _read_markup_sheets(content: bytes, max_rows: int, markup: str) -> str | Sheets:
    """Return the sheets of a file whose `markup` is `ods`, or `html` or `xml` in UTF-8, or an error code."""
    found: Sheets = []
    try:
        if markup == "ods":
            with zipfile.ZipFile(io.BytesIO(content)) as packed:
                if packed.getinfo("content.xml").file_size > MAX_UNPACKED_BYTES:
                    return "too_large"
                content = packed.read("content.xml")
        for sheet in runpy.run_path(str(_MARKUP))[f"parse_{markup}_sheets"](content.decode()):
            rows = _convert_rows(sheet.rows.items(), sheet.merged, max_rows)
            found.append((sheet.name, rows.mark(sheet.hidden, {})))
    except MemoryError:
        return "too_large"
    except Exception:  # noqa: BLE001 - damaged files raise anything
        return "not_a_workbook"
    return found or "not_a_workbook"


def read_sheets(content: bytes, max_rows: int) -> str | Sheets:
    """Return the rows of each visible sheet, each with whether it is hidden, or an error code."""
    try:
        if content.startswith(_ZIP):
            with zipfile.ZipFile(io.BytesIO(content)) as packed:
                if sum(each.file_size for each in packed.infolist()) > MAX_UNPACKED_BYTES:
                    return "too_large"
        with CalamineWorkbook.from_filelike(io.BytesIO(content)) as book:
            visible = [each.name for each in book.sheets_metadata if each.visible == SheetVisibleEnum.Visible]
            hidden = dict(zip(book.sheet_names, _find_hidden_rows(content), strict=False))
            struck = dict(zip(book.sheet_names, _find_struck_cells(content), strict=False))
            sparse = dict(zip(book.sheet_names, _find_sparse_sheets(content), strict=False))
            found = {
                name: _read_sparse_rows(content, name, xml, max_rows)
                if (xml := sparse.get(name))
                else _read_rows(book, name, max_rows)
                for name in visible
            }
        if content.startswith(_ZIP) and _needs_full_parse(content):
            _restore_formats(content, found)
    except PasswordError:
        return "protected"
    except Exception:  # noqa: BLE001 - damaged files raise anything
        return "not_a_workbook"
    return [(name, rows.mark(hidden.get(name, ()), struck.get(name, {}))) for name, rows in found.items()]


def _find_struck_cells(content: bytes) -> list[dict[int, list[int]]]:
    found: list[dict[int, list[int]]] = runpy.run_path(str(_STRUCK_CELLS))["find_struck_cells"](content)
    return found


def _find_hidden_rows(content: bytes) -> list[set[int]]:
    found: list[set[int]] = runpy.run_path(str(_HIDDEN_ROWS))["find_hidden_rows"](content)
    return found


def _read_rows(book: CalamineWorkbook, name: str, max_rows: int) -> Converted:
    try:
        sheet = book.get_sheet_by_name(name, load_merged_cells=True)
        ranges = sheet.merged_cell_ranges
    except MergedCellsNotSupported:  # in OpenDocument
        sheet, ranges = book.get_sheet_by_name(name, load_merged_cells=False), []
    above, before = sheet.start or (0, 0)
    rows = ([*[""] * before, *row] for row in sheet.to_python())
    merged = [(top + 1, bottom + 1, left) for (top, left), (bottom, _) in ranges]
    return _convert_rows(enumerate(rows, start=above + 1), merged, max_rows)


def _find_sparse_sheets(content: bytes) -> list[bytes | None]:
    """Return, for each sheet of an .xlsx file, its XML if it has a cell far from the others."""
    if not content.startswith(_ZIP):
        return []
    with zipfile.ZipFile(io.BytesIO(content)) as packed:
        if "xl/workbook.xml" not in packed.namelist():
            return []
        paths = runpy.run_path(str(_HIDDEN_ROWS))["list_xlsx_sheets"](packed)
        return [xml if _is_sparse(xml) else None for xml in map(packed.read, paths)]


def _is_sparse(xml: bytes) -> bool:
    """Return whether a sheet's used range has too many empty cells to be read as a grid."""
    columns = _COLUMN.findall(xml)
    width = max(map(_to_column_number, set(columns)), default=0)
    return width * max(map(int, _ROW.findall(xml)), default=0) - len(columns) > _MAX_EMPTY_CELLS


def _to_column_number(letters: bytes) -> int:
    number = 0
    for letter in letters:
        number = number * 26 + letter - ord("A") + 1
    return number


def _read_sparse_rows(content: bytes, name: str, xml: bytes, max_rows: int) -> Converted:
    from openpyxl import load_workbook  # noqa: PLC0415 - it is slow to start

    sheet = load_workbook(io.BytesIO(content), read_only=True, data_only=True)[name]
    sheet.reset_dimensions()
    rows = (
        (number, ["" if value is None else value for value in row])
        for number, row in enumerate(sheet.iter_rows(values_only=True), start=1)
        if row
    )
    merged = [
        (int(top), int(bottom), _to_column_number(left) - 1) for left, top, bottom in _MERGED.findall(xml)
    ]
    return _convert_rows(rows, merged, max_rows)


def _needs_full_parse(content: bytes) -> bool:
    """Return whether the workbook has what the fast parser misses: padded numbers or failed formulas."""
    with zipfile.ZipFile(io.BytesIO(content)) as packed:
        names = packed.namelist()
        return (_STYLES in names and _ZEROS_IN_STYLES.search(packed.read(_STYLES)) is not None) or any(
            _FORMULA_FAILED in packed.read(name) for name in names if _SHEET.fullmatch(name)
        )


def _restore_formats(content: bytes, found: dict[str, Converted]) -> None:
    """Restore the leading zeros of formatted numbers (000007) and the `#N/A` of failed formulas."""
    # It takes three times as long to start as everything else, and few files need it.
    from openpyxl import load_workbook  # noqa: PLC0415

    book = load_workbook(io.BytesIO(content), read_only=True, data_only=True)
    for name, (rows, _) in found.items():
        by_number = dict(rows)
        # Some programs write a wrong size of the sheet.
        book[name].reset_dimensions()
        for number, row in enumerate(book[name].iter_rows(), start=1):
            cells = by_number.get(number)
            if cells is None:
                continue
            cells.extend([("", False)] * (min(len(row), MAX_COLUMNS) - len(cells)))
            for position, cell in enumerate(row[:MAX_COLUMNS]):
                text, numeric = cells[position]
                if cell.data_type == "e":
                    cells[position] = str(cell.value), False
                elif numeric and text.isdigit() and _ZEROS.fullmatch(cell.number_format or ""):
                    cells[position] = text.zfill(cell.number_format.count("0")), True


def _convert_rows(
    rows: Iterable[tuple[int, Sequence[Any]]], merged: Sequence[Merged], max_rows: int
) -> Converted:
    """Convert numbered rows and drop empty ones; a vertically merged cell is copied to each of its rows."""
    converted = ((number, _convert_row(row)) for number, row in rows if row.count("") < len(row))
    filled = ((number, row) for number, row in converted if any(text for text, _ in row))
    kept = list(islice(filled, max_rows))
    by_number, shared = dict(kept), defaultdict[int, list[int]](list)
    for top, bottom, column in merged:
        first = by_number.get(top, [])
        if bottom > top and column < len(first):
            for number in range(top + 1, min(bottom, kept[-1][0]) + 1):
                row = by_number.get(number)
                if row is not None:
                    row.extend([("", False)] * (column + 1 - len(row)))
                    row[column] = first[column]
                    shared[number].append(column)
                    if column not in shared[top]:
                        shared[top].append(column)
    return Converted(kept, shared)


def _convert_row(row: Sequence[Any]) -> Cells:
    """Return the cells of a row. Those beyond `MAX_COLUMNS` are joined into one."""
    if len(row) > MAX_COLUMNS:
        rest = " ".join(_convert_cell(value)[0] for value in row[MAX_COLUMNS:] if value != "")
        row = [*row[:MAX_COLUMNS], rest]
    filled = len(row)
    while filled and row[filled - 1] == "":
        filled -= 1
    return [_convert_cell(value) for value in row[:filled]]


def _convert_cell(value: Any) -> tuple[str, bool]:
    """Return a cell's text, and whether the cell is numeric."""
    if isinstance(value, datetime):
        # A spreadsheet stores a fraction of a day, so a full minute can come as 59.999 seconds.
        value = (value + timedelta(milliseconds=500)).replace(microsecond=0)
        value = value.date() if value.time() == time() else value
    if isinstance(value, bool) or not isinstance(value, int | float):
        return str(value).strip(), False
    if isinstance(value, int) or value.is_integer():
        return str(int(value)), True
    # As spreadsheets show it: 68.30000000000001 is 68.3.
    return f"{value:.{_DIGITS}g}", True


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), sys.argv[4])
