"""Encrypts, opens and erases what the preview of an import quotes from its file."""

from collections.abc import Collection
from contextlib import suppress

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.crypto.transit import UnreadableFileError, seal_for
from chassis.tables.cells import compact
from services.registry.residents.imports.job import LARGEST_BYTES, Excerpts
from services.registry.residents.people.settings import person_settings

_ALL = sa.text(
    "SELECT import_id, excerpts FROM import_job WHERE excerpts IS NOT NULL ORDER BY import_id FOR UPDATE"
)
_SAVE = sa.text("UPDATE import_job SET excerpts = :excerpts WHERE import_id = :import_id")


def seal_excerpts(excerpts: Excerpts) -> bytes:
    """Encrypt excerpts."""
    return seal_for(person_settings().vault.recipient().public, msgspec.json.encode(excerpts))


def open_excerpts(sealed: bytes | None) -> Excerpts:
    """Decrypt excerpts; there are none if their key has been retired since."""
    if sealed is not None:
        with suppress(UnreadableFileError):
            opened = person_settings().vault.open_file(sealed, largest=LARGEST_BYTES)
            return msgspec.json.decode(opened, type=Excerpts)
    return Excerpts()


def erase_mentions(connection: Connection, texts: Collection[str]) -> None:
    """Remove the quoted rows that contain any of a person's names and numbers."""
    for import_id, sealed in connection.execute(_ALL).all():
        found = open_excerpts(bytes(sealed))
        kept = tuple(
            each
            for each in found.mentions
            if not any(compact(text) in compact(each.name + each.words) for text in texts)
        )
        if kept != found.mentions:
            excerpts = seal_excerpts(msgspec.structs.replace(found, mentions=kept))
            connection.execute(_SAVE, {"import_id": import_id, "excerpts": excerpts})
