"""Reads workbooks: .xlsx, .xls, .et and .ods, and the web pages and XML files that are named .xls.

Parsing runs in a subprocess, because a small file in these formats can use unlimited memory and time.
"""

import re
from collections.abc import Callable

import msgspec

from chassis.tables.cells import Row, Worksheet
from chassis.tables.encoding import decode
from chassis.tables.errors import InvalidFile
from chassis.tables.isolation import run_isolated

_PROGRAM = ("-m", "chassis.tables.workbook_program")
_MARKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
_WITHIN_S = 60.0
_MARKUP = re.compile(
    rb"[\s\xef\xbb\xbf\xfe\xff]*(?:(?P<archive>MIME-Version:)|<[?!]|"
    rb"<(?:html|head|meta|title|link|style|script|body|form|div|center|p|h\d|table|(?:\w+:)?workbook)[\s>])",
    re.IGNORECASE,
)
_XML_WORKBOOK = re.compile(rb"<(\w+:)?Workbook[\s>]")
_FIRST_BYTES, _FIRST_ROWS = 4096, 40
_decoder = msgspec.msgpack.Decoder(str | list[Worksheet])


def is_workbook(content: bytes) -> bool:
    """Return whether a file is a workbook by its first bytes."""
    return content.startswith(_MARKS)


def is_markup(content: bytes) -> bool:
    """Return whether a file is HTML or XML by its first bytes, in any encoding."""
    return _MARKUP.match(content[:_FIRST_BYTES].replace(b"\0", b"")) is not None


def read_markup_sheets(content: bytes, knows: Callable[[str], bool], *, max_rows: int) -> list[Worksheet]:
    """Return the sheets of an HTML or XML file; `knows` tests a heading. Raises: InvalidFile."""
    content = decode(content).encode()
    if (start := _MARKUP.match(content)) and start["archive"]:
        raise InvalidFile("not_a_workbook")
    if _XML_WORKBOOK.search(content[:_FIRST_BYTES]):
        return read_sheets(content, max_rows=max_rows, markup="xml")
    sheets: list[Worksheet] = []
    for table in read_sheets(content, max_rows=max_rows, markup="html"):
        if table.rows and sheets and _is_continuation(table.rows, sheets[-1].rows, knows):
            sheets[-1].rows.extend(table.rows)
        elif table.rows:
            sheets.append(table)
    return sheets


def _is_continuation(rows: list[Row], before: list[Row], knows: Callable[[str], bool]) -> bool:
    """Return whether a table of a web page continues the table `before` it.

    It does if it stands below that table, has several columns, and has no heading of its own.
    """
    first = rows[:_FIRST_ROWS]
    return (
        rows[0].number > before[-1].number
        and any(len(row.cells) > 1 for row in first)
        and not any(sum(knows(cell.text) for cell in row.cells) > 1 for row in first)
    )


def read_sheets(content: bytes, *, max_rows: int, markup: str = "") -> list[Worksheet]:
    """Return up to `max_rows` non-empty rows from each visible sheet. Raises: InvalidFile."""
    written = run_isolated(_PROGRAM, content, str(max_rows), markup, within_s=_WITHIN_S)
    try:
        found: str | list[Worksheet] = _decoder.decode(written)
    except msgspec.DecodeError:
        # calamine allocates the whole rectangle around the cells, so one far-off cell can be enough.
        found = "unpacks_too_large"
    if isinstance(found, str):
        raise InvalidFile(found)
    return found
