"""Restores of the cell, which staff are told of so that they enter again what was lost."""

from datetime import datetime, timedelta
from typing import Protocol

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database

# Long enough for those who come back from the National Day or Spring Festival holidays.
ANNOUNCED_FOR = timedelta(days=14)

_RECENT = sa.text(
    "SELECT restored_at, known_until FROM restores WHERE restored_at > now() - :age ORDER BY restored_at DESC"
)


class RestoreView(msgspec.Struct, frozen=True, kw_only=True):
    """A restore from a backup. What was entered between `known_until` and `restored_at` may be lost.

    `known_until` is null if the database was restored with other tools.
    """

    restored_at: datetime
    known_until: datetime | None


class RecentRestores(msgspec.Struct, frozen=True, kw_only=True):
    """The restores of the last fourteen days, newest first."""

    items: tuple[RestoreView, ...]


class Restores(Protocol):
    """The repository of restores; `./qiaotou restore` writes to it."""

    def recent(self) -> RecentRestores:
        """Return the restores that are still announced."""


class SqlRestores:
    """Restores in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def recent(self) -> RecentRestores:
        """Return the restores that are still announced."""
        with self._database.reading() as connection:
            rows = connection.execute(_RECENT, {"age": ANNOUNCED_FOR}).all()
        return RecentRestores(items=msgspec.convert(rows, tuple[RestoreView, ...], from_attributes=True))
