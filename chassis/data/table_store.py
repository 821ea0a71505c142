"""Stores and journals for a single table, whose columns have the same names as the values' fields."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import compress
from operator import attrgetter, is_not, itemgetter
from typing import Any, ClassVar, Literal, NamedTuple, get_args

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import bulk, direct
from chassis.data.store import Change, Journal, Store

Lock = Literal["UPDATE", "SHARE"]


def list_columns(table: sa.Table, alias: str = "") -> str:
    """Return the names of a table's columns, for a SELECT.

    Do not use `*`: the prepared statement would fail after a migration has added a column.
    """
    return ", ".join(f'{alias or table.name}."{column.name}"' for column in table.c)


class _TableMapping[V]:
    """Maps the rows of a table to values of one class."""

    table: ClassVar[sa.Table]
    value: ClassVar[Any]
    # The columns whose attribute has another name or lies in a nested value, e.g. "danger.status".
    paths: ClassVar[Mapping[str, str]] = {}
    _columns: ClassVar[tuple[str, ...]]
    # The columns with a field or property of the same name.
    _mapped_columns: ClassVar[tuple[str, ...]]
    _get: ClassVar[attrgetter[tuple[Any, ...]]]
    _select: ClassVar[str]

    def __init_subclass__(cls, *, table: sa.Table | None = None, **kwargs: Any) -> None:
        super().__init_subclass__(**kwargs)
        if table is None:
            return
        # The last argument of the generic base class: `Topic` in `TableStore[UUID, Topic]` or `[UUID, Topic |
        # None]`.
        last = get_args(cls.__orig_bases__[0])[-1]  # type: ignore[attr-defined]
        cls.table, cls.value = table, (*get_args(last), last)[0]
        cls._columns = _list_column_names(table.c)
        cls._mapped_columns = tuple(
            name for name in cls._columns if name in cls.paths or _has_attribute(cls.value, name)
        )
        # One more attribute, because `attrgetter` returns a tuple only for several.
        cls._get = attrgetter(*(cls.paths.get(name, name) for name in cls._mapped_columns), "__class__")
        cls._select = f"SELECT {list_columns(table)} FROM {table.name}"  # noqa: S608 - all names are the model's

    @classmethod
    def read(cls, connection: Connection, clause: str, parameters: Mapping[str, object]) -> list[V]:
        """Return the values of the rows selected by a fixed `clause`, e.g. `WHERE …` or `JOIN …`."""
        rows = direct.rows(connection, f"{cls._select} {clause}", parameters)
        return [cls.from_row(row) for row in cls._name_columns(rows)]

    @classmethod
    def select(cls) -> sa.Select[*tuple[Any, ...]]:
        """Start a query for this table's values. Add conditions to it, and run it with `fetch`."""
        return sa.select(cls.table)

    @classmethod
    def fetch(
        cls,
        connection: Connection,
        query: sa.Select[*tuple[Any, ...]],
        params: Mapping[str, object] | None = None,
    ) -> list[V]:
        """Run a query that was started with `select`, and return its values."""
        return [cls.from_row(row) for row in cls._name_columns(connection.execute(query, params))]

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> V:
        """Convert a row to its value. Override if a column needs a conversion."""
        value: V = msgspec.convert(row, cls.value)
        return value

    @classmethod
    def to_row(cls, value: Any) -> dict[str, Any]:
        """Convert a value to its columns.

        Override if a column needs a conversion. A store that overrides this must set `upsert`, because plain
        updates read the value's fields directly and would skip the conversion.
        """
        return dict(zip(cls._mapped_columns, cls._get(value), strict=False))

    @classmethod
    def _name_columns(cls, rows: Iterable[Sequence[Any]]) -> Iterator[dict[str, Any]]:
        return (dict(zip(cls._columns, row, strict=True)) for row in rows)


class TableStore[K, V](_TableMapping[V], Store[K, V]):
    """A store of frozen structs, keyed by the primary key of their table.

    `class Topics(TableStore[UUID, Topic], table=topic, lock="UPDATE")` is a complete repository. With `lock`,
    rows are locked when they are read, in the order of their keys. With `upsert`, a value replaces any
    existing row, so it need not be loaded first.
    """

    _sql: ClassVar[_SqlFragments]

    def __init_subclass__(
        cls, *, table: sa.Table | None = None, lock: Lock | None = None, upsert: bool = False, **kwargs: Any
    ) -> None:
        super().__init_subclass__(table=table, **kwargs)
        if table is not None:
            cls._sql = _build_sql_fragments(table, lock=lock, upsert=upsert)

    @classmethod
    def find(cls, connection: Connection, keys: Iterable[K], *, lock: str = "") -> dict[K, V]:
        """Load the values that exist for `keys`, without a unit of work."""
        return cls._load_by_key(connection, f"{cls._sql.by_key} {lock}", cls._bind_keys(keys))

    @classmethod
    def find_with[W](
        cls, connection: Connection, other: type[TableStore[K, W]], keys: Collection[K]
    ) -> tuple[dict[K, V], dict[K, W]]:
        """Load the values for `keys` from this store and from `other`, in one round trip."""
        own, others = direct.fetch_each(
            connection, [cls.build_find_query(keys), other.build_find_query(keys)]
        )
        return cls.index_by_key(own), other.index_by_key(others)

    @classmethod
    def build_find_query(cls, keys: Iterable[K]) -> tuple[str, dict[str, object]]:
        """Return the statement that selects the rows with these keys, and its parameters."""
        return f"{cls._select} {cls._sql.by_key}", cls._bind_keys(keys)

    def lock_where(self, clause: str, parameters: Mapping[str, object]) -> list[V]:
        """Load values by a clause that locks their rows."""
        found = self._load_by_key(self.connection, clause, parameters)
        self._loaded.update(found)
        return list(found.values())

    def lock_selected(self, query: sa.Select[*tuple[Any, ...]]) -> list[V]:
        """Load values by a query that was started with `select` and locks its rows."""
        found = self.index_by_key(self.connection.execute(query))
        self._loaded.update(found)
        return list(found.values())

    def load_many(self, keys: list[K]) -> dict[K, V]:
        """Load the values that exist for `keys`."""
        return self.find(self.connection, keys, lock=self._sql.lock)

    def save_many(self, changes: list[Change[K, V]]) -> None:
        """Insert new values and update changed ones.

        A step changes only a few columns, and each column costs about as much as a row. So columns are left
        out if they are empty in all new rows, or unchanged in all existing rows.
        """
        on_conflict = self._sql.on_conflict
        new = [each for each in changes if each.old is None or on_conflict]
        rows = [self._key_to_columns(each.key) | self.to_row(each.new) for each in new]
        filled = [name for name in next(iter(rows), ()) if any(row[name] is not None for row in rows)]
        rows = [{name: row[name] for name in filled} for row in rows]
        bulk.insert(self.connection, self.table, rows, on_conflict=on_conflict)
        if len(new) < len(changes):
            self._update([each for each in changes if each.old is not None])

    def _update(self, changes: list[Change[K, V]]) -> None:
        """Update existing rows, writing only the columns that changed in at least one row."""
        changed = set[int]()
        columns = self._mapped_columns
        new_values = [self._get(each.new) for each in changes]
        for old, new in zip((self._get(each.old) for each in changes), new_values, strict=True):
            # Identity first: `msgspec.structs.replace` keeps the objects that it does not replace.
            other = compress(range(len(columns)), map(is_not, old, new, strict=True))
            changed.update(index for index in other if old[index] != new[index])
        # In a fixed order, so that equal changes make equal statements.
        indexes = [index for index in sorted(changed) if columns[index] not in self._sql.key]
        rows = [
            self._key_to_columns(each.key) | {columns[index]: new[index] for index in indexes}
            for each, new in zip(changes, new_values, strict=True)
        ]
        if indexes:
            bulk.update(self.connection, self.table, rows, key=self._sql.key)

    @classmethod
    def _load_by_key(
        cls, connection: Connection, clause: str, parameters: Mapping[str, object]
    ) -> dict[K, V]:
        return cls.index_by_key(direct.rows(connection, f"{cls._select} {clause}", parameters))

    @classmethod
    def _bind_keys(cls, keys: Iterable[K]) -> dict[str, object]:
        """Return the parameters of the SQL clause `by_key`: for each key column, the list of its values."""
        # Keys may come from a caller, and PostgreSQL rejects null characters even in comparisons.
        valid_keys: list[Any] = [key for key in keys if not isinstance(key, str) or "\0" not in key]
        if len(cls._sql.key) == 1:
            return {cls._sql.key[0]: valid_keys}
        return {column: [key[index] for key in valid_keys] for index, column in enumerate(cls._sql.key)}

    @classmethod
    def index_by_key(cls, rows: Iterable[Sequence[Any]]) -> dict[K, V]:
        """Convert this table's rows to values, by key."""
        found: dict[Any, V] = {}
        get_key = itemgetter(*cls._sql.key)
        for row in cls._name_columns(rows):
            found[get_key(row)] = cls.from_row(row)
        return found

    def _key_to_columns(self, key: Any) -> dict[str, Any]:
        names = self._sql.key
        return dict(zip(names, key if len(names) > 1 else (key,), strict=True))


class TableJournal[V](_TableMapping[V], Journal[V]):
    """An append-only table, e.g. `class Record(TableJournal[Line], table=civic_record)`."""

    def write_many(self, rows: list[V]) -> None:
        """Insert the rows, in order."""
        bulk.insert(self.connection, self.table, [self.to_row(row) for row in rows])


class _SqlFragments(NamedTuple):
    """The key columns and SQL clauses of a store."""

    key: tuple[str, ...]
    by_key: str
    lock: str
    on_conflict: str


def _build_sql_fragments(table: sa.Table, *, lock: Lock | None, upsert: bool) -> _SqlFragments:
    key = _list_column_names(table.primary_key)
    named = ", ".join(f'"{name}"' for name in key)
    sets = ", ".join(
        f'"{name}" = EXCLUDED."{name}"' for name in _list_column_names(table.c) if name not in key
    )
    replace = f"ON CONFLICT ({named}) DO {f'UPDATE SET {sets}' if sets else 'NOTHING'}"
    return _SqlFragments(
        key=key,
        by_key="WHERE " + " AND ".join(f'"{name}" = ANY(%({name})s)' for name in key),
        lock=f"ORDER BY {named} FOR {lock}" if lock else "",
        on_conflict=replace if upsert else "",
    )


def _list_column_names(columns: Iterable[sa.Column[Any]]) -> tuple[str, ...]:
    # SQLAlchemy uses a subclass of str for reserved words, which msgspec does not accept as a key.
    return tuple(str(column.name) for column in columns)


def _has_attribute(value: Any, name: str) -> bool:
    """Return whether a struct or named tuple has a field or property of this name."""
    fields: tuple[str, ...] = getattr(value, "__struct_fields__", ()) or getattr(value, "_fields", ())
    return name in fields or isinstance(getattr(value, name, None), property)
