"""Reads a workbook in a subprocess with limited memory: `workbook_program INPUT OUTPUT ROWS MARKUP`.

The first two are file descriptors. The output is msgpack: an error code, or the rows of each visible sheet.
"""

import io
import os
import resource
import sys
from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime, time, timedelta
from itertools import islice
from typing import Any, Final
from zipfile import ZipFile

import msgspec
from python_calamine import CalamineWorkbook, CellError, PasswordError, SheetVisibleEnum

from chassis.tables import formatting
from chassis.tables.formatting import Formatting

MEMORY_BYTES, CPU_S = 1024 * 1024 * 1024, 60
# Workbooks are compressed, so the uncompressed size is limited as well.
MAX_UNPACKED_BYTES = 256 * 1024 * 1024
MAX_COLUMNS = 100
_DIGITS: Final = 15

Cells = list[tuple[str, bool]]
# The top row, the bottom row and the position of a merged cell.
Merged = tuple[int, int, int]
# The fields of `cells.Row`, of which the last ones may be left out.
Rows = list[tuple[Any, ...]]
Sheets = list[tuple[str, Rows]]


def main(input_fd: int, output_fd: int, max_rows: int, markup: str) -> None:
    """Read a workbook from one file descriptor and write its sheets to the other."""
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES, MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_S, CPU_S))
    with os.fdopen(input_fd, "rb") as stream:
        content = stream.read()
    try:
        found = _read_markup(content, max_rows, markup) if markup else _read_workbook(content, max_rows)
    except PasswordError:
        found = "protected"
    except MemoryError:
        found = "unpacks_too_large"
    except Exception as error:  # noqa: BLE001 - damaged files raise anything
        # calamine has no class of error for a sheet whose rectangle of cells is too large.
        found = "unpacks_too_large" if str(error).startswith("Cell limit") else "not_a_workbook"
    written = msgspec.msgpack.encode(found)
    with os.fdopen(output_fd, "wb") as stream:
        stream.write(written if len(written) <= MAX_UNPACKED_BYTES else msgspec.msgpack.encode("too_large"))


def _read_markup(content: bytes, max_rows: int, markup: str) -> str | Sheets:
    """Return the sheets of a table that was saved as HTML or XML, or an error code if it has none.

    `markup` is `html` or `xml`, and `content` is in UTF-8.
    """
    from chassis.tables.markup import parse_html_sheets, parse_xml_sheets  # noqa: PLC0415 - few files need it

    parse = parse_html_sheets if markup == "html" else parse_xml_sheets
    return [
        (sheet.name, _convert_rows(sheet.rows.items(), sheet.merged, Formatting(sheet.hidden), max_rows))
        for sheet in parse(content.decode())
    ] or "not_a_workbook"


def _read_workbook(content: bytes, max_rows: int) -> str | Sheets:
    """Return the rows of each visible sheet, or an error code."""
    packed = ZipFile(io.BytesIO(content)) if content.startswith(b"PK") else None
    if packed and sum(each.file_size for each in packed.infolist()) > MAX_UNPACKED_BYTES:
        return "too_large"
    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    is_ods = packed is not None and "content.xml" in packed.namelist()
    if packed is None:
        formats = formatting.read_xls(content)
    else:
        formats = formatting.read_ods(packed) if is_ods else formatting.read_xlsx(packed)
    sheets = []
    for name in (each.name for each in book.sheets_metadata if each.visible == SheetVisibleEnum.Visible):
        sheet = book.get_sheet_by_name(name, load_merged_cells=not is_ods)
        if sheet.start is None:
            continue  # The sheet is empty.
        ranges = () if is_ods else sheet.merged_cell_ranges
        merged = [(top + 1, bottom + 1, left) for (top, left), (bottom, _) in ranges]
        # calamine leaves out the empty columns on the left, though not the empty rows at the top.
        _, first_column = sheet.start
        margin = [""] * first_column
        rows = ([*margin, *row] for row in sheet.iter_rows(preserve_errors=True))
        sheets.append((name, _convert_rows(enumerate(rows, start=1), merged, formats[name], max_rows)))
    return sheets


def _convert_rows(
    rows: Iterable[tuple[int, Sequence[Any]]], merged: Sequence[Merged], marks: Formatting, max_rows: int
) -> Rows:
    """Convert numbered rows and drop empty ones."""
    converted = ((number, _convert_row(row)) for number, row in rows if row.count("") < len(row))
    filled = ((number, row) for number, row in converted if any(text for text, _ in row))
    kept = dict(islice(filled, max_rows))
    for number, digits in marks.digits.items():
        for position, (text, is_numeric) in enumerate(kept.get(number, ())):
            if position in digits and is_numeric and text.isdigit():
                kept[number][position] = text.zfill(digits[position]), True
    shared = _copy_merged_cells(kept, merged)
    return [
        (number, cells, number in marks.hidden, False, (marks.struck.get(number, ()), shared.get(number, ())))
        if number in marks.struck or number in shared
        else (number, cells, number in marks.hidden)
        for number, cells in kept.items()
    ]


def _copy_merged_cells(rows: dict[int, Cells], merged: Sequence[Merged]) -> dict[int, list[int]]:
    """Copy each vertically merged cell into all the rows that it spans, changing `rows` in place.

    Return the columns of those cells by row number.
    """
    shared = defaultdict[int, list[int]](list)
    last = max(rows, default=0)
    for top, bottom, column in merged:
        first = rows.get(top, [])
        if column >= len(first):
            continue
        for number in range(top + 1, min(bottom, last) + 1):
            if (row := rows.get(number)) is not None:
                row.extend([("", False)] * (column + 1 - len(row)))
                row[column] = first[column]
                shared[number].append(column)
                if column not in shared[top]:
                    shared[top].append(column)
    return shared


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
    if isinstance(value, str):
        return value.strip(), False
    if isinstance(value, CellError):
        return value.value, False
    if isinstance(value, datetime):
        # A spreadsheet stores a fraction of a day, so a full minute can come as 59.999 seconds.
        value = (value + timedelta(milliseconds=500)).replace(microsecond=0)
        value = value.date() if value.time() == time() else value
    if isinstance(value, bool) or not isinstance(value, int | float):
        return str(value), False
    if isinstance(value, int) or value.is_integer():
        return str(int(value)), True
    # As spreadsheets show it: 68.30000000000001 is 68.3.
    return f"{value:.{_DIGITS}g}", True


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), sys.argv[4])
