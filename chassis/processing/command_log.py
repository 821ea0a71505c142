"""The command log, for idempotency: a repeated command gets its first reply and is not executed again."""

from collections.abc import Iterable
from typing import Any, ClassVar, NamedTuple
from uuid import UUID

from chassis.data import bulk, direct
from chassis.data.store import Change, Store
from chassis.data.tables import command_log


class LoggedCommand(NamedTuple):
    """An executed command and its reply. `fingerprint` detects a different command with the same id."""

    method: str
    fingerprint: bytes
    reply: bytes


_LOAD = "SELECT command_id, method, fingerprint, reply FROM command_log WHERE command_id = ANY(%(ids)s)"


class CommandLog(Store[UUID, LoggedCommand]):
    """The store of executed commands, by command id."""

    flush_order: ClassVar[int] = 60

    @staticmethod
    def build_preload_query(ids: Iterable[UUID]) -> direct.Query:
        """Return the query that preloads these ids; it is sent with the start of the transaction."""
        return (_LOAD, {"ids": list(ids)})

    def cache_rows(self, ids: Iterable[UUID], rows: list[tuple[Any, ...]]) -> None:
        """Cache the rows that the preload query returned, so that these ids are not read again."""
        found = _index_entries(rows)
        self._loaded.update({each: found.get(each) for each in ids})

    def load_many(self, keys: list[UUID]) -> dict[UUID, LoggedCommand]:
        """Load the log entries of these command ids."""
        rows = direct.rows(self.connection, _LOAD, {"ids": keys})
        return _index_entries(rows)

    def save_many(self, changes: list[Change[UUID, LoggedCommand]]) -> None:
        """Insert the new log entries. If two processes insert the same one, the second batch is retried."""
        bulk.insert(
            self.connection,
            command_log,
            [{"command_id": change.key, **change.new._asdict()} for change in changes],
        )


def _index_entries(rows: list[tuple[Any, ...]]) -> dict[UUID, LoggedCommand]:
    return {row[0]: LoggedCommand(row[1], bytes(row[2]), bytes(row[3])) for row in rows}
