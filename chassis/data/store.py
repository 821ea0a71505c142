"""Stores and journals: track the changes of a unit of work and write them in bulk at its end.

A batch of messages shares one transaction. The changes of each message are staged separately: they are
dropped if the message is refused, and otherwise written at the end.
"""

from abc import abstractmethod
from collections.abc import Callable, Iterable
from datetime import datetime
from typing import ClassVar, NamedTuple, Protocol
from uuid import UUID

from sqlalchemy import Connection

from chassis.context import Context


class Unit(Protocol):
    """The part of `UnitOfWork` that stores depend on."""

    connection: Connection
    source: str
    epoch: int
    now: datetime
    context: Context
    cause: UUID | None

    def store[S: Staged](self, cls: type[S]) -> S:
        """Return this unit's instance of another store."""


class Change[K, A](NamedTuple):
    """A value to write; `old` is None if it is new."""

    key: K
    old: A | None
    new: A


class Staged:
    """The base of stores and journals, whose changes are staged per message and written per batch."""

    flush_order: ClassVar[int] = 0

    def __init__(self, uow: Unit) -> None:
        self._uow = uow

    @property
    def connection(self) -> Connection:
        """The connection of the unit of work."""
        return self._uow.connection

    def keep(self) -> None:
        """Accept the changes of the current message."""
        raise AssertionError

    def discard(self) -> None:
        """Drop the changes of the current message."""
        raise AssertionError

    def flush(self) -> None:
        """Write all accepted changes."""
        raise AssertionError


class Store[K, A](Staged):
    """An identity map of frozen values by key."""

    def __init__(self, uow: Unit) -> None:
        super().__init__(uow)
        self._loaded: dict[K, A | None] = {}
        self._kept: dict[K, A] = {}
        self._staged: dict[K, A] = {}

    @abstractmethod
    def load_many(self, keys: list[K]) -> dict[K, A]:
        """Load the values that exist for `keys`. Aggregates are locked, in the order of their keys."""

    def save_many(self, changes: list[Change[K, A]]) -> None:
        """Write new and changed values in bulk. Read-only stores do not implement it."""
        raise AssertionError(changes)

    def prefetch(self, keys: Iterable[K]) -> None:
        """Load those of `keys` that have not been loaded, with one query."""
        missing = sorted({key for key in keys if key not in self._loaded}, key=str)
        if missing:
            found = self.load_many(missing)
            self._loaded.update({key: found.get(key) for key in missing})

    def get(self, key: K) -> A | None:
        """Return the value for `key`, including changes by the current message; None if there is none."""
        if key in self._staged:
            return self._staged[key]
        if key in self._kept:
            return self._kept[key]
        if key not in self._loaded:
            self.prefetch([key])
        return self._loaded[key]

    def put(self, key: K, value: A) -> None:
        """Store `value` under `key`."""
        self._staged[key] = value

    def keep(self) -> None:
        """Accept the changes of the current message."""
        self._kept.update(self._staged)
        self._staged.clear()

    def discard(self) -> None:
        """Drop the changes of the current message."""
        self._staged.clear()

    def flush(self) -> None:
        """Write all accepted changes."""
        changes = [Change(key, self._loaded.get(key), new) for key, new in self._kept.items()]
        if changes:
            self.save_many(changes)
            self._loaded.update(self._kept)
            self._kept.clear()


class Journal[R](Staged):
    """An append-only collection of rows, inserted when the unit of work is flushed."""

    flush_order: ClassVar[int] = 10

    def __init__(self, uow: Unit) -> None:
        super().__init__(uow)
        self._kept: list[R] = []
        self._staged: list[R] = []

    @abstractmethod
    def write_many(self, rows: list[R]) -> None:
        """Insert the rows in bulk, in order."""

    def append(self, row: R) -> None:
        """Add one row."""
        self._staged.append(row)

    def keep(self) -> None:
        """Accept the changes of the current message."""
        self._kept.extend(self._staged)
        self._staged.clear()

    def discard(self) -> None:
        """Drop the changes of the current message."""
        self._staged.clear()

    def flush(self) -> None:
        """Write all accepted changes."""
        if self._kept:
            rows, self._kept = self._kept, []
            self.write_many(rows)


class AfterCommit(Journal[Callable[[], None]]):
    """Actions to run after the commit, such as updating metrics."""

    flush_order: ClassVar[int] = 100

    def __init__(self, uow: Unit) -> None:
        super().__init__(uow)
        self.ready: list[Callable[[], None]] = []

    def write_many(self, rows: list[Callable[[], None]]) -> None:
        """Keep the actions until the transaction is committed."""
        self.ready.extend(rows)
