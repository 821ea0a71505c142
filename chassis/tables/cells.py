"""Cells and rows of a table, and how their text is normalised. Pure."""

import re
from typing import NamedTuple
from unicodedata import normalize

import msgspec

# Full-width letters, digits and signs, which Chinese input methods write, and the blanks between them.
_HALF_WIDTH = {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F)} | dict.fromkeys(
    (0x3000, 0x00A0, 0x2002, 0x2003, 0x2007, 0x202F), " "
)
# Characters without width, which copies from web pages and chats bring along.
_INVISIBLE: dict[int, str | None] = dict.fromkeys(
    (*range(0x200B, 0x2010), *range(0x202A, 0x202F), 0x2060, *range(0x2066, 0x206A), 0xFEFF)
)
_DASHES = dict.fromkeys((0x2010, 0x2011, 0x2012, 0x2013, 0x2014, 0x2015, 0x2212), "-")
_PLAIN = _HALF_WIDTH | _INVISIBLE
_COMPACT = _PLAIN | _DASHES
# Few texts have any of these, and searching is much quicker than translating.
_UNUSUAL = re.compile(f"[{''.join(map(chr, _COMPACT))}]")


class Cell(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The content of a cell; `numeric` if the spreadsheet stores a number, which has at most 15 digits."""

    text: str
    numeric: bool = False


class Marks(NamedTuple):
    """The positions of a row's cells that are struck through, and of those merged with another row's."""

    struck: tuple[int, ...] = ()
    merged: tuple[int, ...] = ()


NO_MARKS = Marks()


class Row(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A row with its number in the spreadsheet.

    `hidden` is true if the spreadsheet hides the row or filters it out. A `delimited` row comes from a text
    file, where a stray delimiter shifts the cells after it.
    """

    number: int
    cells: list[Cell]
    hidden: bool = False
    delimited: bool = False
    marks: Marks = NO_MARKS


class Worksheet(NamedTuple):
    """The non-empty rows of a sheet. Text files and web pages give it no name."""

    name: str
    rows: list[Row]


def to_half_width(text: str) -> str:
    """Convert full-width letters, digits, signs and spaces to half width: `１２３ Ｘ` -> `123 X`.

    Combining accents, which macOS writes separately, are composed with their letters.
    """
    if text.isascii():
        return text
    return normalize("NFC", text.translate(_PLAIN) if _UNUSUAL.search(text) else text)


def compact(text: str) -> str:
    """Return a text in half width, without spaces and with plain hyphens, for numbers and codes."""
    is_plain = text.isascii() or not _UNUSUAL.search(text)
    return "".join((text if is_plain else text.translate(_COMPACT)).split())
