"""Stores the records of imports, their encrypted entries, and the requests to undo them."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.crypto.sealing import ColumnRef
from chassis.data.table_store import TableStore
from chassis.yielding import iter_yielding
from services.registry.residents.imports.repository import try_lock_imports
from services.registry.residents.imports.undo.entry import Entry, ImportRecord, Undo, Written
from services.registry.residents.people.settings import get_person_settings

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)
_BATCH_SIZE = 2000
_DECODER = msgspec.json.Decoder(Written)

records = sa.Table(
    "import_record",
    metadata,
    sa.Column("import_id", sa.UUID, primary_key=True),
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), nullable=False, unique=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("correct", sa.Boolean, nullable=False),
    sa.Column("imported_by", sa.Text, nullable=False),
    sa.Column("imported_at", _TIME, nullable=False),
    sa.Column("added", sa.Integer, nullable=False),
    sa.Column("changed", sa.Integer, nullable=False),
    sa.Column("communities", JSONB, nullable=False),
    sa.Column("buildings", JSONB, nullable=False),
)
entries = sa.Table(
    "import_entry",
    metadata,
    sa.Column("entry_id", sa.UUID, primary_key=True),
    sa.Column("import_id", sa.UUID, nullable=False),
    sa.Column("imported_at", _TIME, nullable=False),
    sa.Column("building", sa.Text, nullable=False),
    sa.Column("person_id", sa.UUID),
    sa.Column("is_in_case", sa.Boolean, nullable=False, server_default=sa.false()),
    sa.Column("content", BYTEA, nullable=False),
)
undos = sa.Table(
    "import_undo",
    metadata,
    sa.Column("undo_id", sa.UUID, primary_key=True),
    sa.Column("import_id", sa.UUID, nullable=False),
    sa.Column("principal", JSONB, nullable=False),
    sa.Column("requested_at", _TIME, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("counts", JSONB),
    sa.Column("removed", JSONB, nullable=False),
)

_BUILDINGS = sa.text(
    "SELECT b.code FROM place b JOIN place grid ON grid.code = b.parent "
    "WHERE b.tier = 'building' AND (CAST(:community AS text) IS NULL OR grid.parent = :community)"
)
_VISIBLE = """
WHERE (%(community)s::text IS NULL OR communities ? %(community)s OR buildings ?| %(buildings)s::text[])
AND (%(import_id)s::uuid IS NULL OR import_id = %(import_id)s)
AND (%(before)s::uuid IS NULL OR position < (SELECT position FROM import_record WHERE import_id = %(before)s))
ORDER BY position DESC LIMIT %(limit)s
"""
_WITH_ENTRIES = sa.text("""
SELECT id FROM unnest(CAST(:ids AS uuid[])) id
WHERE EXISTS (SELECT FROM import_entry WHERE import_id = id AND building = ANY(:buildings))
""")
_ENTRIES = sa.text(
    "SELECT entry_id, import_id, imported_at, building, person_id, is_in_case, content FROM import_entry "
    "WHERE import_id = :import_id AND building = ANY(:buildings)"
)
_UNDOS = sa.text(
    "SELECT import_id, requested_at, principal->>'subject' AS subject, state, counts FROM import_undo "
    "WHERE import_id = ANY(:ids) ORDER BY requested_at, undo_id"
)
_NEXT = "WHERE state = 'queued' ORDER BY requested_at, undo_id LIMIT 1 FOR UPDATE SKIP LOCKED"
_NAMES = sa.text("SELECT account_id::text, display_name FROM account WHERE account_id::text = ANY(:subjects)")


class Records(TableStore[UUID, ImportRecord], table=records):
    """The records of imports by id."""


class Undos(TableStore[UUID, Undo], table=undos, upsert=True):
    """The requests to undo an import by id."""


class Entries(TableStore[UUID, Entry], table=entries, upsert=True):
    """Entries by id; their content is encrypted."""

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Entry:
        """Decrypt an entry. Raises: UnsealableError."""
        text = get_person_settings().vault.open(bytes(row["content"]), _locate(row["entry_id"]))
        return Entry(**{**row, "content": _DECODER.decode(text)})

    @classmethod
    def to_row(cls, value: Entry) -> dict[str, Any]:
        """Encrypt an entry."""
        text = msgspec.json.encode(value.content).decode()
        sealed = get_person_settings().vault.seal(text, _locate(value.entry_id))
        return super().to_row(value) | {"content": sealed}


def _locate(entry_id: UUID) -> ColumnRef:
    return ColumnRef(entries.name, entry_id, "content")


def iter_batches[T](items: Collection[T]) -> Iterator[list[T]]:
    """Yield the items in lists that one statement handles well within its time limit."""
    listed = list(items)
    for start in range(0, len(listed), _BATCH_SIZE):
        yield listed[start : start + _BATCH_SIZE]


def select_for(
    connection: Connection, statement: sa.TextClause, ids: Collection[Any], **params: Any
) -> list[sa.Row[*tuple[Any, ...]]]:
    """Return the rows of a query, which is run for one batch of `:ids` after another."""
    return [
        row for part in iter_batches(ids) for row in connection.execute(statement, {"ids": part, **params})
    ]


def execute_for(
    connection: Connection, statement: sa.TextClause, ids: Collection[Any], **params: Any
) -> None:
    """Run a statement for one batch of `:ids` after another."""
    for part in iter_batches(ids):
        connection.execute(statement, {"ids": part, **params})


def list_buildings(connection: Connection, community: str | None) -> list[str]:
    """Return the buildings that lie in a community today; without one, those of the district."""
    return list(connection.scalars(_BUILDINGS, {"community": community}))


def list_records(
    connection: Connection,
    community: str | None,
    buildings: Sequence[str],
    *,
    import_id: UUID | None,
    before: UUID | None = None,
    limit: int = 1,
) -> list[ImportRecord]:
    """Return the imports into a community or into the buildings that it has today, newest first."""
    scope = {"community": community, "buildings": list(buildings)}
    return Records.read(
        connection, _VISIBLE, {"import_id": import_id, "before": before, "limit": limit, **scope}
    )


def filter_with_entries(connection: Connection, ids: Sequence[UUID], buildings: Sequence[str]) -> set[UUID]:
    """Return those imports of which something is left to undo in these buildings."""
    return set(connection.scalars(_WITH_ENTRIES, {"ids": list(ids), "buildings": list(buildings)}))


def load_entries(connection: Connection, import_id: UUID, buildings: Sequence[str]) -> list[Entry]:
    """Return what is left to undo of an import in these buildings."""
    rows = connection.execute(_ENTRIES, {"import_id": import_id, "buildings": list(buildings)}).mappings()
    return [Entries.from_row(dict(row)) for row in iter_yielding(rows)]


def list_undos(connection: Connection, import_ids: Sequence[UUID]) -> list[sa.Row[*tuple[Any, ...]]]:
    """Return the requests to undo these imports, oldest first."""
    return select_for(connection, _UNDOS, import_ids)


def find_names(connection: Connection, subjects: Collection[str]) -> dict[str, str]:
    """Return the names of those callers who have an account."""
    return {row[0]: row[1] for row in connection.execute(_NAMES, {"subjects": list(subjects)})}


def claim_next(connection: Connection) -> Undo | None:
    """Lock and return the oldest queued request; None if there is none, or if an import is running."""
    found = next(iter(Undos.read(connection, _NEXT, {})), None)
    return found if found is not None and try_lock_imports(connection) else None
