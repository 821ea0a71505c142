"""The bulletin's template: the built-in one, and those that the district has put in its place."""

from datetime import datetime
from pathlib import Path
from typing import Protocol

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database

BUILT_IN = Path(__file__).with_name("template.docx")

_IN_FORCE = sa.text(
    "SELECT chosen_at, content FROM bulletin_templates WHERE chosen_at <= coalesce(:at, chosen_at)"
    " ORDER BY template_id DESC LIMIT 1"
).bindparams(sa.bindparam("at", type_=sa.DateTime(timezone=True)))
_ADD = sa.text(
    "INSERT INTO bulletin_templates (chosen_at, account_id, content) VALUES (:at, :account_id, :content)"
)


class Template(msgspec.Struct, frozen=True, kw_only=True):
    """A template that an operator has chosen; without `content` it is the built-in one."""

    chosen_at: datetime | None = None
    content: bytes | None = None

    def read(self) -> bytes:
        """Return the Word file."""
        return self.content or BUILT_IN.read_bytes()


class Templates(Protocol):
    """The repository of templates. Earlier ones stay, for the months that were frozen under them."""

    def find(self, at: datetime | None = None) -> Template:
        """Return the template that was in force at a time, by default the current one."""

    def add(self, content: bytes | None, *, account_id: str, at: datetime) -> None:
        """Put a template in force; None is the built-in one."""


class SqlTemplates:
    """Templates in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def find(self, at: datetime | None = None) -> Template:
        """Return the template that was in force at a time, by default the current one."""
        with self._database.reading() as connection:
            row = connection.execute(_IN_FORCE, {"at": at}).mappings().one_or_none()
        return Template(**(row or {}))

    def add(self, content: bytes | None, *, account_id: str, at: datetime) -> None:
        """Put a template in force; None is the built-in one."""
        with self._database.autocommitting() as connection:
            connection.execute(_ADD, {"at": at, "account_id": account_id, "content": content})
