"""Encrypts, opens and erases what the preview of an import quotes from its file."""

import re
from collections.abc import Collection, Iterable
from contextlib import suppress

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.crypto.transit import UnreadableFileError, seal_for
from chassis.tables.cells import compact
from chassis.tables.reader import Line, Table
from contracts.registry.views.imports import RowMention, RowQuote
from contracts.registry.views.people import ImportReport
from services.registry.residents.imports.job import MAX_BYTES, Excerpts
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.people.settings import get_person_settings

_ALL = sa.text(
    "SELECT import_id, excerpts FROM import_job WHERE excerpts IS NOT NULL ORDER BY import_id FOR UPDATE"
)
_SAVE = sa.text("UPDATE import_job SET excerpts = :excerpts WHERE import_id = :import_id")
_MAX_QUOTE_LENGTH = 64
_LONG_NUMBER = re.compile(r"(\d{3})\d{4,}(\d{4})")


def collect_quotes(table: Table, lines: Iterable[Line], report: ImportReport) -> tuple[RowQuote, ...]:
    """Return the name and the cell for each fault and warning. Long numbers are masked."""
    by_row = {line.number: line for line in lines}

    def quote(line: Line, column: str) -> RowQuote:
        positions = (each.position for each in table.columns if get_column_role(each) == column)
        words = line.text(column) or " ".join(line.row[at].text for at in positions if at < len(line.row))
        return RowQuote(
            row=line.number,
            column=column,
            name=(line.text("name") or line.text("owner_name") or "")[:_MAX_QUOTE_LENGTH],
            words=_LONG_NUMBER.sub(r"\1****\2", words.strip())[:_MAX_QUOTE_LENGTH],
        )

    return tuple(quote(by_row[each.row], each.column) for each in (*report.faults, *report.warnings))


def seal_excerpts(excerpts: Excerpts) -> bytes:
    """Encrypt excerpts."""
    return seal_for(get_person_settings().vault.recipient().public, msgspec.json.encode(excerpts))


def open_excerpts(sealed: bytes | None) -> Excerpts:
    """Decrypt excerpts. The result is empty if their encryption key has been retired."""
    if sealed is not None:
        with suppress(UnreadableFileError):
            opened = get_person_settings().vault.open_file(sealed, max_bytes=MAX_BYTES)
            return msgspec.json.decode(opened, type=Excerpts)
    return Excerpts()


def erase_mentions(connection: Connection, texts: Collection[str]) -> None:
    """Remove the quoted rows that contain any of a person's names and numbers."""

    def stays(each: RowMention) -> bool:
        return not any(compact(text) in compact(each.name + each.words) for text in texts)

    for import_id, sealed in connection.execute(_ALL).all():
        found = open_excerpts(bytes(sealed))
        kept = msgspec.structs.replace(
            found, mentions=tuple(filter(stays, found.mentions)), quotes=tuple(filter(stays, found.quotes))
        )
        if kept != found:
            connection.execute(_SAVE, {"import_id": import_id, "excerpts": seal_excerpts(kept)})
