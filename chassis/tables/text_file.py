"""Reads tables from text: CSV and the "Unicode text" of spreadsheets. Pure."""

import csv
import io
import re
from collections.abc import Callable, Iterable, Iterator
from itertools import islice

from chassis.tables.cells import Cell, Row
from chassis.tables.errors import InvalidFile

_MARKS = ((b"\xef\xbb\xbf", "utf-8-sig"), (b"\xff\xfe", "utf-16"), (b"\xfe\xff", "utf-16"))
_DELIMITERS = ",\t;|，"
_TABLE = re.compile(rf"[{_DELIMITERS}][^\r\n]*[\r\n]")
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
            if any(each and not each.isspace() for each in cells):
                yield Row(number, [Cell(each.strip()) for each in cells], delimited=True)
    except csv.Error as error:
        if '"' in text:
            raise InvalidFile("not_a_table", quote_in_row=number + 1) from error
        raise InvalidFile("not_a_table") from error


def decode(content: bytes) -> str:
    """Decode a file by its byte order mark, else as UTF-8 or GB 18030. Raises: InvalidFile."""
    for mark, encoding in _MARKS:
        if content.startswith(mark):
            return _decode_with_first_match(content, (encoding,))
    if b"\0" in content and len(content) % 2 == 0:
        # UTF-16 without its mark: one of two bytes is null in digits, commas and the ends of lines.
        little = content[1::2].count(0) >= content[::2].count(0)
        text = content.decode("utf-16-le" if little else "utf-16-be", errors="replace")
        if _TABLE.search(text) and "\ufffd" not in text:
            return text
    return _decode_with_first_match(content, ("utf-8", "gb18030"))


def _decode_with_first_match(content: bytes, encodings: Iterable[str]) -> str:
    """Decode with the first of these encodings that fits. Raises: InvalidFile."""
    for encoding in encodings:
        try:
            return content.decode(encoding)
        except UnicodeDecodeError:
            continue
    raise InvalidFile("encoding")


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
