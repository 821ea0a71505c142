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
_REMOVE = sa.text("DELETE FROM ownership WHERE unit_id = :unit AND owner_id = :owner AND valid_from = :since")
_REMOVE_UNITS = sa.text(
    "DELETE FROM property_unit u WHERE unit_id = ANY(:ids) "
    "AND NOT EXISTS (SELECT FROM ownership WHERE unit_id = u.unit_id)"
)
_UNITS = sa.text(
    "SELECT unit_id, code, place, use, area_hundredths_m2, valid_from, valid_to FROM property_unit "
    "WHERE place = :place AND valid_to IS NULL ORDER BY code FOR UPDATE"
)
_OWNERSHIPS = sa.text(
    "SELECT unit_id, person_id, organisation_id, valid_from, valid_to FROM ownership WHERE unit_id = :unit_id"
)

_PAGE = sa.text("""
WITH RECURSIVE below AS (
    SELECT code FROM place WHERE code = :place AND tier <> 'street'
    UNION ALL SELECT p.code FROM place p JOIN below ON p.parent = below.code
)
SELECT u.unit_id, u.code, u.place, u.use, u.area_hundredths_m2
FROM property_unit u JOIN below ON below.code = u.place
WHERE u.valid_to IS NULL AND u.code > :after ORDER BY u.code LIMIT :limit
""")
_OWNERS = sa.text("""
SELECT o.unit_id, o.owner_id, o.valid_from, g.name AS organisation, p.name AS person,
    p.died_on IS NOT NULL AS has_died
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


class RemovedOwnerships(Journal[Ownership]):
    """Ownerships that were entered by mistake. They are deleted before others are written."""

    flush_order: ClassVar[int] = 7

    def write_many(self, rows: list[Ownership]) -> None:
        """Delete the ownerships."""
        keys = [{"unit": each.unit_id, "owner": each.owner_id, "since": each.valid_from} for each in rows]
        self.connection.execute(_REMOVE, keys)


class RemovedUnits(Journal[UUID]):
    """The ids of units that were entered by mistake, removed after their ownerships."""

    flush_order: ClassVar[int] = 9

    def write_many(self, rows: list[UUID]) -> None:
        """Delete those of the units that have never had another owner."""
        self.connection.execute(_REMOVE_UNITS, {"ids": rows})


def lock_units(connection: Connection, place: str) -> list[Unit]:
    """Return and lock the units that stand at a place, ordered by code."""
    return [
        msgspec.convert(dict(row), Unit) for row in connection.execute(_UNITS, {"place": place}).mappings()
    ]


def list_ownerships(connection: Connection, unit_id: UUID) -> list[Ownership]:
    """Return the present and former ownerships of a unit."""
    rows = connection.execute(_OWNERSHIPS, {"unit_id": unit_id}).mappings()
    return [msgspec.convert(dict(row), Ownership) for row in rows]


def list_page(connection: Connection, place: str, *, after: str, limit: int) -> Sequence[sa.RowMapping]:
    """Return the units within a place, ordered by code and starting after `after`."""
    return connection.execute(_PAGE, {"place": place, "after": after, "limit": limit}).mappings().all()


def list_owners(connection: Connection, unit_ids: Collection[UUID]) -> Sequence[sa.RowMapping]:
    """Return the present owners of these units; the names of persons are encrypted."""
    return connection.execute(_OWNERS, {"ids": list(unit_ids)}).mappings().all()
