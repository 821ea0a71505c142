"""A store for definitions (places, accounts, …) that publishes an event whenever one changes."""

from collections.abc import Mapping
from typing import Any, NamedTuple

import msgspec

from chassis.data.outbox import Outbox
from chassis.data.table_store import TableStore
from contracts.envelope import Payload


class StoredDefinition[V](NamedTuple):
    """A definition and the number of events published about it."""

    value: V
    emitted: int


class DefinitionStore[K, V](TableStore[K, StoredDefinition[V]]):
    """A table with a column for each field of the definition, and the column `emitted`."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> StoredDefinition[V]:
        """Convert a row to the definition and the number of its events."""
        return StoredDefinition(msgspec.convert(row, cls.value), row["emitted"])

    @classmethod
    def to_row(cls, value: StoredDefinition[V]) -> dict[str, Any]:
        """Convert the definition and the number of its events to columns."""
        return {**super().to_row(value.value), "emitted": value.emitted}

    def load_all(self) -> dict[K, V]:
        """Return every definition by key, including unflushed changes in this transaction."""
        read = self.read(self.connection, "", {})
        pending = {key: stored.value for key, stored in (self._kept | self._staged).items()}
        return {each.value.code: each.value for each in read} | pending  # type: ignore[attr-defined]

    def count_earlier_events(self, key: K) -> int:  # noqa: ARG002 - for stores that remove definitions
        """Return how many events were published about a removed definition with this key.

        A new definition with the same key continues numbering its events from there.
        """
        return 0

    def define(self, key: K, value: V, event: Payload | None, *, subject: str) -> bool:
        """Store `value` and publish `event`, if any, unless nothing changed; return whether it changed."""
        stored = self.get(key)
        if stored is not None and stored.value == value:
            return False
        self.announce(key, value, event, subject=subject)
        return True

    def announce(self, key: K, value: V, event: Payload | None, *, subject: str) -> None:
        """Store `value` and publish `event`, if any, even if the value is unchanged."""
        stored = self.get(key)
        emitted = 0 if stored is None else stored.emitted
        if event is not None:
            emitted = (emitted or self.count_earlier_events(key)) + 1
            self._uow.store(Outbox).event(event, subject=subject, sequence=emitted, ordering_key=subject)
        self.put(key, StoredDefinition(value, emitted))
