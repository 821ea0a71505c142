"""Rolls and their entries in PostgreSQL. Areas in 0.01 m2."""

from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, TIMESTAMP

from chassis.data import bulk
from chassis.data.store import Journal, Store
from chassis.data.table_store import TableStore
from contracts.registry.events import RollEntry
from services.governance.roll.roll import Roll

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

roll = sa.Table(
    "roll",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("vote_id", sa.UUID, nullable=False),
    sa.Column("place", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("as_of", sa.Date, nullable=False),
    sa.Column("requested_at", _TIME, nullable=False),
    sa.Column("chunks", sa.Integer),
    sa.Column("received", sa.Integer, nullable=False),
    sa.Column("count", sa.BigInteger),
    sa.Column("area_hundredths_m2", sa.BigInteger),
    sa.Column("root", sa.Text),
    sa.Column("fault", sa.Text),
    sa.Column("answered_at", _TIME),
    sa.Column("frozen_at", _TIME),
    sa.Index("roll_of_vote", "vote_id"),
)

roll_entry = sa.Table(
    "roll_entry",
    metadata,
    sa.Column("roll_id", sa.UUID, sa.ForeignKey("roll.id"), primary_key=True),
    sa.Column("entitlement_id", sa.UUID, primary_key=True),
    sa.Column("electors", ARRAY(sa.UUID), nullable=False),
    sa.Column("area_hundredths_m2", sa.BigInteger, nullable=False),
    sa.Index("roll_entry_electors", "electors", postgresql_using="gin"),
)

_ENTRIES = sa.text(
    "SELECT entitlement_id, electors, area_hundredths_m2 FROM roll_entry WHERE roll_id = :roll_id"
)
_OF_VOTES = sa.text(
    "SELECT v.id AS vote_id, e.entitlement_id, e.electors, e.area_hundredths_m2 "
    "FROM unnest(CAST(:votes AS uuid[]), CAST(:entitlements AS uuid[])) AS asked(vote_id, entitlement_id) "
    "JOIN vote v ON v.id = asked.vote_id "
    "JOIN roll_entry e ON e.roll_id = v.roll_id AND e.entitlement_id = asked.entitlement_id"
)


class Rolls(TableStore[UUID, Roll], table=roll, lock="UPDATE"):
    """The rolls of one unit of work, locked."""

    flush_order: ClassVar[int] = -2


class RollEntryRow(NamedTuple):
    """A roll entry with the id of its roll."""

    roll_id: UUID
    entry: RollEntry


class Entries(Journal[RollEntryRow]):
    """The entries of rolls; they never change."""

    def list_all(self, roll_id: UUID) -> list[RollEntry]:
        """Return every entry of a roll, including those of this unit of work."""
        rows = self.connection.execute(_ENTRIES, {"roll_id": roll_id}).mappings()
        new = [each.entry for each in (*self._kept, *self._staged) if each.roll_id == roll_id]
        return [*(msgspec.convert(row, RollEntry) for row in rows), *new]

    def write_many(self, rows: list[RollEntryRow]) -> None:
        """Insert the entries."""
        entries = [{"roll_id": each.roll_id, **msgspec.structs.asdict(each.entry)} for each in rows]
        bulk.insert(self.connection, roll_entry, entries)


class Electorate(Store[tuple[UUID, UUID], RollEntry]):
    """The entries of votes' rolls, by vote and entitlement; read-only."""

    def load_many(self, keys: list[tuple[UUID, UUID]]) -> dict[tuple[UUID, UUID], RollEntry]:
        """Read the entries that are on the rolls of these votes."""
        params = {"votes": [key[0] for key in keys], "entitlements": [key[1] for key in keys]}
        rows = self.connection.execute(_OF_VOTES, params).mappings()
        return {(row["vote_id"], row["entitlement_id"]): msgspec.convert(row, RollEntry) for row in rows}
