"""Searches tables, files and messages for the ballots of a secret vote."""

import struct
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

import psycopg
from psycopg import sql
from qiaotou_verifier.bundle import hashes_of

from contracts.governance.commands.votes import CastBallot

_FILES = """
SELECT pg_relation_filepath(part) FROM unnest(%s::text[]) AS asked(name), LATERAL (
    SELECT asked.name::regclass AS part
    UNION SELECT reltoastrelid FROM pg_class WHERE oid = asked.name::regclass AND reltoastrelid <> 0
    UNION SELECT indexrelid FROM pg_index WHERE indrelid = asked.name::regclass) AS parts
"""


class Trace(NamedTuple):
    """A ballot as its voter knows it."""

    leaf: dict[str, Any]

    @classmethod
    def of(cls, cast: CastBallot) -> Trace:
        return cls({"ballot_id": str(cast.ballot_id), "choice": list(cast.choice), "nonce": cast.nonce})

    @property
    def receipt(self) -> str:
        return hashes_of([self.leaf])[0].hex()

    def stands_in(self, said: bytes) -> bool:
        """Return whether its id, nonce or receipt is there: as text, in hex, or as PostgreSQL stores it."""
        texts = [str(self.leaf["ballot_id"]), str(self.leaf["nonce"]), self.receipt]
        forms = [text.encode() for text in texts]
        raw = bytes.fromhex(texts[0].replace("-", ""))
        return any(form in said for form in (*forms, *(each.hex().encode() for each in forms), raw))

    def has_choice_in(self, said: bytes) -> bool:
        """Return whether its one option stands alone in a list: in JSON, in a dump, or in a stored array."""
        (option,) = (each.encode() for each in self.leaf["choice"])
        # The type `text`, one element, the first index, and the element's length.
        stored = struct.pack("=4i", 25, 1, 1, (4 + len(option)) * 4) + option
        return any(form in said for form in (b'["%s"]' % option, b"{%s}" % option, stored))


def read_files(*folders: Path) -> bytes:
    """Return all files below some folders, without their long runs of zeros."""
    files = (file for folder in folders for file in folder.rglob("*"))
    return b"".join(_content(file).replace(bytes(256), b"") for file in files)


def any_in(said: bytes, ballots: Iterable[Trace]) -> bool:
    return any(each.stands_in(said) for each in ballots)


def tables_with(url: str, ballots: list[Trace]) -> set[str]:
    """Return the tables of a database that contain one of the ballots."""
    with psycopg.connect(url) as connection:
        tables = connection.execute("SELECT tablename FROM pg_tables WHERE schemaname = 'public'").fetchall()
        return {table for (table,) in tables if any_in(_dumped(connection, table), ballots)}


def files_with(folder: Path, ballots: list[Trace], *, but: Iterable[str] = ()) -> list[Path]:
    """Return the files in a folder that contain one of the ballots, except `but` and the write-ahead log."""
    found = [
        file for file in folder.rglob("*") if "pg_wal" not in file.parts and any_in(_content(file), ballots)
    ]
    return [file for file in found if not any(str(file).endswith(each) for each in but)]


def files_of(url: str, *tables: str) -> set[str]:
    """Return the files of tables with their indexes and TOAST tables."""
    with psycopg.connect(url) as connection:
        return {str(row[0]) for row in connection.execute(_FILES, (list(tables),))}


def _content(file: Path) -> bytes:
    """Return the content of a file that the server may delete at any time."""
    try:
        return file.read_bytes() if file.is_file() else b""
    except FileNotFoundError:
        return b""


def _dumped(connection: psycopg.Connection[Any], table: str) -> bytes:
    with connection.cursor().copy(sql.SQL("COPY {} TO STDOUT").format(sql.Identifier(table))) as copy:
        return b"".join(map(bytes, copy))
