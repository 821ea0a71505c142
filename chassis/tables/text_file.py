"""Reads tables from text: CSV and the "Unicode text" of spreadsheets. Pure."""

import csv
import io
from collections.abc import Callable, Iterator
from itertools import islice

from chassis.tables.cells import Cell, Row
from chassis.tables.encoding import decode
from chassis.tables.errors import InvalidFile

_DELIMITERS = ",\t;|，"
# The heading is among the first rows; below a title and notes.
_FIRST_ROWS = 40


def iter_rows(content: bytes, knows: Callable[[str], bool]) -> Iterator[Row]:
    """Yield the non-empty rows; `knows` tests whether a text is a heading. Raises: InvalidFile."""
    text = decode(content)
    if "\0" in text:
        raise InvalidFile("not_a_table")
    number = 0
    try:
        for number, cells in enumerate(_open_csv(text, _detect_delimiter(text, knows)), start=1):
            if "".join(cells).strip():
                yield Row(number, [Cell(each.strip()) for each in cells], delimited=True)
    except csv.Error as error:
        if '"' in text:
            raise InvalidFile("not_a_table", quote_in_row=number + 1) from error
        raise InvalidFile("not_a_table") from error


def _detect_delimiter(text: str, knows: Callable[[str], bool]) -> str:
    """Return the delimiter that yields the most known headings."""
    return max(_DELIMITERS, key=lambda sign: _count_headings(text, sign, knows))


def _count_headings(text: str, delimiter: str, knows: Callable[[str], bool]) -> int:
    most = 0
    try:
        for cells in islice(_open_csv(text, delimiter), _FIRST_ROWS):
            most = max(most, sum(map(knows, cells)))
    except csv.Error:
        return most
    return most


def _open_csv(text: str, delimiter: str) -> Iterator[list[str]]:
    return csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, strict=True)
