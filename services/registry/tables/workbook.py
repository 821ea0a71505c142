"""Reads workbooks: .xlsx, .xls, .et and .ods.

Parsing runs in a subprocess, because a small file in these formats can use unlimited memory and time.
"""

import os
import subprocess
import sys
import time
from pathlib import Path

import msgspec

from services.registry.tables.cells import Row
from services.registry.tables.errors import UnfitFile

_PROGRAM = Path(__file__).with_name("workbook_program.py")
_MARKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
_WITHIN_S, _LOOK_S = 60.0, 0.01
_decoder = msgspec.msgpack.Decoder(str | list[list[Row]])


def is_workbook(content: bytes) -> bool:
    """Return whether a file is a workbook by its first bytes."""
    return content.startswith(_MARKS)


def sheets_of(content: bytes, *, most_rows: int) -> list[list[Row]]:
    """Return up to `most_rows` non-empty rows from each visible sheet. Raises: UnfitFile."""
    found = _parse_in_subprocess(content, most_rows)
    if isinstance(found, str):
        raise UnfitFile(found)
    return found


def _open_memory_file(name: str) -> int:
    """Open an anonymous in-memory file, so that personal data is never written to disk."""
    if hasattr(os, "memfd_create"):
        return os.memfd_create(name)
    # Builds for old systems, such as conda-forge's, lack it.
    return os.open("/dev/shm", os.O_TMPFILE | os.O_RDWR, 0o600)  # noqa: S108 - nobody can open it by a name


def _parse_in_subprocess(content: bytes, most_rows: int) -> str | list[list[Row]]:
    source, answer = _open_memory_file("workbook"), _open_memory_file("rows")
    try:
        with os.fdopen(os.dup(source), "wb") as stream:
            stream.write(content)
        os.lseek(source, 0, os.SEEK_SET)
        _run_parser(source, answer, most_rows)
        with os.fdopen(os.dup(answer), "rb") as stream:
            stream.seek(0)
            found: str | list[list[Row]] = _decoder.decode(stream.read())
            return found
    except (msgspec.DecodeError, subprocess.TimeoutExpired):
        # The process ran out of memory or time.
        return "too_large"
    finally:
        os.close(source)
        os.close(answer)


def _run_parser(source: int, answer: int, most_rows: int) -> None:
    process = subprocess.Popen(  # noqa: S603 - no argument comes from a client
        [sys.executable, "-I", str(_PROGRAM), str(source), str(answer), str(most_rows)],
        pass_fds=(source, answer),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        env={"LC_ALL": "C.UTF-8"},
    )
    try:
        until = time.monotonic() + _WITHIN_S
        while process.poll() is None:
            if time.monotonic() > until:
                raise subprocess.TimeoutExpired(process.args, _WITHIN_S)
            # Other requests of the service go on meanwhile.
            time.sleep(_LOOK_S)
    finally:
        process.kill()
        process.wait()
