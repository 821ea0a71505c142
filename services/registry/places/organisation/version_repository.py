"""Versions of reference data in PostgreSQL."""

from collections.abc import Iterable, Mapping
from typing import Any, ClassVar

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.reference import ReferenceKind
from services.registry.places.organisation.repository import CategoryStore, DepartmentStore, PlaceStore
from services.registry.places.organisation.version import TYPES, CurrentDefinitions, Version

metadata = sa.MetaData()

versions = sa.Table(
    "reference_version",
    metadata,
    sa.Column("kind", sa.Text, primary_key=True),
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("since", sa.Date, primary_key=True),
    sa.Column("definition", JSONB, nullable=False),
    sa.Column("by", sa.Text, nullable=False),
    sa.Column("number", sa.Integer),
)

_CHANGED = sa.text("SELECT DISTINCT kind, code FROM reference_version")
_DUE = sa.text("""
SELECT EXISTS (SELECT FROM reference_version
               WHERE number IS NULL AND since <= (cell_now() AT TIME ZONE 'Asia/Shanghai')::date)
""")


class Versions(TableStore[tuple[str, str, Any], Version], table=versions, upsert=True):
    """Versions by kind, code and first day."""

    flush_order: ClassVar[int] = 2

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Version:
        """Convert a row to a version, whose definition depends on its kind."""
        kind = ReferenceKind(row["kind"])
        definition = msgspec.convert(row["definition"], TYPES[kind])
        return Version(
            kind=kind,
            code=row["code"],
            since=row["since"],
            definition=definition,
            by=row["by"],
            number=row["number"],
        )

    @classmethod
    def to_row(cls, value: Version) -> dict[str, Any]:
        """Convert a version to its columns."""
        return msgspec.structs.asdict(value) | {"kind": value.kind.value}

    def load_all(self) -> list[Version]:
        """Return every version, including unflushed changes in this transaction."""
        known = {each.key: each for each in list_versions(self.connection)}
        return list((known | self._kept | self._staged).values())

    def get_last_number(self) -> int:
        """Return the current version number of the reference data, 0 before the first change."""
        return find_last_number(self.load_all())


def list_versions(connection: Connection) -> list[Version]:
    """Return every version, the oldest first."""
    return Versions.read(connection, "ORDER BY since, kind, code", {})


def find_last_number(versions: Iterable[Version]) -> int:
    """Return the number of the last version that is in force, 0 without any."""
    return max((each.number or 0 for each in versions), default=0)


def list_changed_codes(connection: Connection) -> set[tuple[str, str]]:
    """Return the kind and code of every item that the district has edited itself."""
    return {(row.kind, row.code) for row in connection.execute(_CHANGED)}


def is_due(connection: Connection) -> bool:
    """Return whether a scheduled change has reached its date but is not in force yet."""
    return bool(connection.scalar(_DUE))


def load_current_definitions(uow: UnitOfWork) -> CurrentDefinitions:
    """Return the definitions in force, including unflushed changes in this transaction."""
    return CurrentDefinitions(
        places=uow.store(PlaceStore).load_all(),
        departments=uow.store(DepartmentStore).load_all(),
        categories=uow.store(CategoryStore).load_all(),
    )
