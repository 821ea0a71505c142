"""Finds the rows that a workbook hides or filters out, which its parser does not report.

It runs in the subprocess of `workbook_program.py`, so it imports nothing of ours. Sources: ECMA-376 (.xlsx),
OpenDocument 1.3 (.ods), MS-CFB and MS-XLS (.xls, .et).
"""

import io
import re
import struct
import zipfile
from collections.abc import Iterator, Sequence
from xml.parsers import expat

_BOOK, _LINKS, _CONTENT = "xl/workbook.xml", "xl/_rels/workbook.xml.rels", "content.xml"
_MAY_HIDE = re.compile(rb"""hidden=["'][1t]| ht=["']0["']""")
_LAST_ROW = 2**20
_SHEET, _ROW, _END, _NO_HEIGHT = 0x0085, 0x0208, 0x000A, 0x20
_ENTRY, _SMALL_SECTOR, _SMALL_STREAM = 128, 64, 4096


def find_hidden_rows(content: bytes) -> list[set[int]]:
    """Return the numbers of the hidden rows of each sheet, in the workbook's order of sheets."""
    if not content.startswith(b"PK"):
        return _find_in_xls(read_workbook_stream(content))
    with zipfile.ZipFile(io.BytesIO(content)) as packed:
        if _BOOK in packed.namelist():
            return [_find_in_xlsx_sheet(packed.read(name)) for name in list_xlsx_sheets(packed)]
        return _find_in_ods(packed.read(_CONTENT)) if _CONTENT in packed.namelist() else []


def _find_elements(xml: bytes, *names: str) -> list[tuple[str, dict[str, str]]]:
    """Return the elements with these names and their attributes, all without prefixes."""
    found = []

    def note(tag: str, attributes: dict[str, str]) -> None:
        if (name := tag.rpartition(":")[2]) in names:
            found.append((name, {key.rpartition(":")[2]: value for key, value in attributes.items()}))

    parser = expat.ParserCreate()
    parser.StartElementHandler = note
    parser.Parse(xml, True)  # noqa: FBT003 - it takes no keywords
    return found


def list_xlsx_sheets(packed: zipfile.ZipFile) -> list[str]:
    """Return the path of each sheet, in the workbook's order."""
    targets = {each["Id"]: each["Target"] for _, each in _find_elements(packed.read(_LINKS), "Relationship")}
    names = {name.lower(): name for name in packed.namelist()}
    paths = (
        targets[each["id"]].lstrip("/").lower() for _, each in _find_elements(packed.read(_BOOK), "sheet")
    )
    return [names.get(f"xl/{path}") or names[path] for path in paths]


def _find_in_xlsx_sheet(xml: bytes) -> set[int]:
    hidden, number = set[int](), 0
    for _, row in _find_elements(xml, "row") if _MAY_HIDE.search(xml) else ():
        number = int(row.get("r", number + 1))
        if row.get("hidden") in {"1", "true"} or row.get("ht") == "0":
            hidden.add(number)
    return hidden


def _find_in_ods(xml: bytes) -> list[set[int]]:
    sheets: list[set[int]] = []
    first = 1
    for name, each in _find_elements(xml, "table", "table-row") if b"visibility=" in xml else ():
        if name == "table":
            sheets.append(set())
            first = 1
            continue
        after = min(first + int(each.get("number-rows-repeated", 1)), _LAST_ROW + 1)
        if each.get("visibility") in {"collapse", "filter"}:
            sheets[-1].update(range(first, after))
        first = after
    return sheets


def _find_in_xls(stream: bytes) -> list[set[int]]:
    starts = [_unpack_numbers(data[:4])[0] for kind, data in iter_records(stream, 0) if kind == _SHEET]
    return [
        {
            int.from_bytes(data[:2], "little") + 1
            for kind, data in iter_records(stream, start)
            if kind == _ROW and data[12] & _NO_HEIGHT
        }
        for start in starts
    ]


def iter_records(stream: bytes, at: int) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the data of the records of one part of a workbook."""
    kind = 0
    while kind != _END and at + 4 <= len(stream):
        kind, size = struct.unpack_from("<HH", stream, at)
        yield kind, stream[at + 4 : at + 4 + size]
        at += 4 + size


def read_workbook_stream(content: bytes) -> bytes:
    """Return the workbook's records from their compound file."""
    size = 1 << content[30]
    sectors, header = _split(content[size:], size), _unpack_numbers(content[:512])
    listed, further = list(header[19:]), header[17]
    for _ in range(min(header[18], len(sectors))):
        *more, further = _unpack_numbers(sectors[further])
        listed += more
    table = _unpack_numbers(b"".join(sectors[each] for each in listed[: header[11]] if each < len(sectors)))
    entries = _split(_read_chain(sectors, table, header[12]), _ENTRY)
    for entry in entries:
        if entry[:64].decode("utf-16-le", "replace").partition("\0")[0].lower() in {"workbook", "book"}:
            start, length = _unpack_numbers(entry[116:124])
            if length >= _SMALL_STREAM:
                return _read_chain(sectors, table, start)
            small = _split(
                _read_chain(sectors, table, _unpack_numbers(entries[0][116:120])[0]), _SMALL_SECTOR
            )
            return _read_chain(small, _unpack_numbers(_read_chain(sectors, table, header[15])), start)
    return b""


def _read_chain(sectors: Sequence[bytes], table: Sequence[int], at: int) -> bytes:
    """Join the sectors of one stream, starting at `at` and following the allocation table."""
    parts: list[bytes] = []
    while at < len(sectors) and len(parts) < len(sectors):
        parts.append(sectors[at])
        at = table[at]
    return b"".join(parts)


def _split(data: bytes, size: int) -> list[bytes]:
    return [data[at : at + size] for at in range(0, len(data), size)]


def _unpack_numbers(data: bytes) -> tuple[int, ...]:
    return struct.unpack_from(f"<{len(data) // 4}I", data)
