"""Reads workbooks: .xlsx, .xls, .et and .ods.

Parsing runs in a subprocess, because a small file in these formats can use unlimited memory and time.
"""

from pathlib import Path

import msgspec

from chassis.tables.cells import Row
from chassis.tables.errors import UnfitFile
from chassis.tables.isolation import run_isolated

_PROGRAM = Path(__file__).with_name("workbook_program.py")
_MARKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
_WITHIN_S = 60.0
_decoder = msgspec.msgpack.Decoder(str | list[list[Row]])


def is_workbook(content: bytes) -> bool:
    """Return whether a file is a workbook by its first bytes."""
    return content.startswith(_MARKS)


def sheets_of(content: bytes, *, most_rows: int) -> list[list[Row]]:
    """Return up to `most_rows` non-empty rows from each visible sheet. Raises: UnfitFile."""
    written = run_isolated(("-I", str(_PROGRAM)), content, str(most_rows), within_s=_WITHIN_S)
    try:
        found: str | list[list[Row]] = _decoder.decode(written)
    except msgspec.DecodeError as error:
        raise UnfitFile("too_large") from error
    if isinstance(found, str):
        raise UnfitFile(found)
    return found
