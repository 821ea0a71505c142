"""Units and ownership in PostgreSQL."""

from collections.abc import Collection, Sequence
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import bulk
from chassis.data.store import Change, Journal, Store
from chassis.data.table_store import TableStore
from services.registry.residents.property.unit import Ownership, Unit

metadata = sa.MetaData()

organisations = sa.Table(
    "organisation_owner",
    metadata,
    sa.Column("organisation_id", sa.UUID, primary_key=True),
    sa.Column("name", sa.Text, nullable=False, unique=True),
)

units = sa.Table(
    "property_unit",
    metadata,
    sa.Column("unit_id", sa.UUID, primary_key=True),
    sa.Column("code", sa.Text, nullable=False, unique=True),
    sa.Column("place", sa.Text, nullable=False),
    sa.Column("use", sa.Text, nullable=False),
    sa.Column("area_hundredths_m2", sa.BigInteger, nullable=False),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("valid_to", sa.Date),
)

ownerships = sa.Table(
    "ownership",
    metadata,
    sa.Column("unit_id", sa.UUID, primary_key=True),
    sa.Column("owner_id", sa.UUID, primary_key=True),
    sa.Column("valid_from", sa.Date, primary_key=True),
    sa.Column("person_id", sa.UUID),
    sa.Column("organisation_id", sa.UUID),
    sa.Column("valid_to", sa.Date),
)

_ORGANISATIONS = sa.text(
    "SELECT organisation_id, name FROM organisation_owner WHERE organisation_id = ANY(:ids)"
)
_END = "ON CONFLICT (unit_id, owner_id, valid_from) DO UPDATE SET valid_to = EXCLUDED.valid_to"

_PAGE = sa.text("""
WITH RECURSIVE below AS (
    SELECT code FROM place WHERE code = :place
    UNION ALL SELECT p.code FROM place p JOIN below ON p.parent = below.code
)
SELECT u.unit_id, u.code, u.place, u.use, u.area_hundredths_m2
FROM property_unit u JOIN below ON below.code = u.place
WHERE u.valid_to IS NULL AND u.code > :after ORDER BY u.code LIMIT :limit
""")
_OWNERS = sa.text("""
SELECT o.unit_id, o.owner_id, o.valid_from, g.name AS organisation, p.name AS person
FROM ownership o LEFT JOIN organisation_owner g USING (organisation_id) LEFT JOIN person p USING (person_id)
WHERE o.unit_id = ANY(:ids) AND o.valid_to IS NULL ORDER BY o.unit_id, o.owner_id
""")


class OrganisationStore(Store[UUID, str]):
    """The names of organisations that own property, by id."""

    flush_order: ClassVar[int] = 6

    def load_many(self, keys: list[UUID]) -> dict[UUID, str]:
        """Read names."""
        return {row[0]: row[1] for row in self.connection.execute(_ORGANISATIONS, {"ids": keys})}

    def save_many(self, changes: list[Change[UUID, str]]) -> None:
        """Insert new names."""
        rows = [{"organisation_id": change.key, "name": change.new} for change in changes]
        bulk.insert(self.connection, organisations, rows, on_conflict="ON CONFLICT DO NOTHING")


class UnitStore(TableStore[UUID, Unit], table=units, lock="UPDATE", upsert=True):
    """Units by id."""

    flush_order: ClassVar[int] = 7


class Ownerships(Journal[Ownership]):
    """Ownerships that begin or end; ended ones are written first."""

    flush_order: ClassVar[int] = 8

    def write_many(self, rows: list[Ownership]) -> None:
        """Insert new ownerships and end old ones."""
        ordered = sorted(rows, key=lambda each: each.valid_to is None)
        records = [{**msgspec.structs.asdict(each), "owner_id": each.owner_id} for each in ordered]
        bulk.insert(self.connection, ownerships, records, on_conflict=_END)


def list_page(connection: Connection, place: str, *, after: str, limit: int) -> Sequence[sa.RowMapping]:
    """Return the units within a place, ordered by code and starting after `after`."""
    return connection.execute(_PAGE, {"place": place, "after": after, "limit": limit}).mappings().all()


def list_owners(connection: Connection, unit_ids: Collection[UUID]) -> Sequence[sa.RowMapping]:
    """Return the present owners of these units; the names of persons are encrypted."""
    return connection.execute(_OWNERS, {"ids": list(unit_ids)}).mappings().all()
