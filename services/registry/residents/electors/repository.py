"""Election committees and their rulings in PostgreSQL. The grounds of a ruling are encrypted."""

from datetime import date
from typing import ClassVar
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.data.sql import (
    inline,
)
from chassis.data.table_store import TableStore
from services.registry.residents.electors.committee import Committee
from services.registry.residents.electors.ruling import Ruling
from services.registry.residents.people.sealed_store import SealedStore

metadata = sa.MetaData()

committees = sa.Table(
    "election_committee",
    metadata,
    sa.Column("election_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("members", JSONB, nullable=False),
)

rulings = sa.Table(
    "roll_ruling",
    metadata,
    sa.Column("ruling_id", sa.UUID, primary_key=True),
    sa.Column("election_id", sa.UUID, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("person_id", sa.UUID, nullable=False),
    sa.Column("is_addition", sa.Boolean, nullable=False),
    sa.Column("grounds", BYTEA),
    sa.Column("made_by", sa.UUID, nullable=False),
    sa.Column("made_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("revoked_by", sa.UUID),
    sa.Column("revoked_at", TIMESTAMP(timezone=True)),
    sa.Index("roll_ruling_of_election", "election_id"),
    sa.Index("roll_ruling_of_person", "person_id"),
)

_LOCK = sa.text("SELECT pg_advisory_xact_lock(:key)")
_LOCK_KEY = 0x51_71_A0_79
_ROLL_DAY = sa.text("SELECT as_of FROM roll WHERE election_id = :id ORDER BY answered_at DESC LIMIT 1")
_COUNT = sa.text("SELECT count(*) + count(revoked_at) FROM roll_ruling WHERE election_id = :id")
_STANDING = sa.text(
    "SELECT person_id, is_addition FROM roll_ruling WHERE election_id = :id AND revoked_at IS NULL"
)
# The models of these tables are in `roll`, which imports this package.
_rolls = sa.table("roll", sa.column("roll_id"), sa.column("election_id"), sa.column("answered_at"))
_electors = sa.table("roll_elector", sa.column("roll_id"), sa.column("person_id", sa.UUID))


class Committees(TableStore[UUID, Committee], table=committees, upsert=True):
    """Election committees by election."""


class Rulings(SealedStore[UUID, Ruling], table=rulings, lock="UPDATE", upsert=True):
    """Rulings by id."""

    flush_order: ClassVar[int] = 7
    sealed: ClassVar[tuple[str, ...]] = ("grounds",)
    as_json: ClassVar[tuple[str, ...]] = ("grounds",)
    block_bytes: ClassVar[int] = 256

    def lock_unrevoked(self, person_id: UUID) -> list[Ruling]:
        """Lock and return the unrevoked rulings on a person in all elections, including unflushed ones."""
        stored = self.lock_where("WHERE person_id = %(id)s FOR UPDATE", {"id": person_id})
        known = {each.ruling_id: each for each in stored} | self._kept
        return [each for each in known.values() if each.person_id == person_id and each.revoked_at is None]


def lock_rolls(connection: Connection) -> None:
    """Make other rulings and election rolls of the district wait until the transaction ends."""
    connection.execute(_LOCK, {"key": _LOCK_KEY})


def list_open_committees(connection: Connection, community: str | None) -> list[Committee]:
    """Return the committee of a community's open election, if it has one."""
    if community is None or "\0" in community:
        return []
    return Committees.read(connection, "WHERE community = %(code)s AND members <> '[]'", {"code": community})


def find_roll_day(connection: Connection, election_id: UUID) -> date | None:
    """Return the day of an election's latest roll, or None before the first."""
    found: date | None = connection.scalar(_ROLL_DAY, {"id": election_id})
    return found


def count_rulings(connection: Connection, election_id: UUID) -> int:
    """Return the number of an election's rulings and revocations."""
    return int(connection.scalar(_COUNT, {"id": election_id}))


def load_unrevoked_rulings(connection: Connection, election_id: UUID) -> dict[UUID, bool]:
    """Return, for each person with an unrevoked ruling in an election, whether it adds them."""
    return {row[0]: row[1] for row in connection.execute(_STANDING, {"id": election_id})}


def _select_other_elections(election_id: UUID) -> sa.CTE:
    """Build a subquery for the `election_id` and the latest `roll_id` of every other open election."""
    latest_roll = (
        sa.select(_rolls.c.roll_id)
        .where(_rolls.c.election_id == committees.c.election_id)
        .order_by(_rolls.c.answered_at.desc())
        .limit(1)
    )
    return (
        sa.select(committees.c.election_id, latest_roll.label("roll_id"))
        .where(committees.c.members != inline("[]"), committees.c.election_id != election_id)
        .cte("other")
    )


def list_added_elsewhere(connection: Connection, election_id: UUID) -> set[UUID]:
    """Return the persons whom the committees of other open elections have added."""
    other = _select_other_elections(election_id)
    ruling = rulings.c
    # A revoked addition counts until the roll that has it is compiled again.
    is_on_roll = sa.exists().where(
        _electors.c.roll_id == other.c.roll_id, _electors.c.person_id == ruling.person_id
    )
    query = sa.select(ruling.person_id).where(
        ruling.election_id == other.c.election_id,
        ruling.is_addition,
        ruling.revoked_at.is_(None) | is_on_roll,
    )
    return set(connection.scalars(query))


def is_on_other_roll(connection: Connection, election_id: UUID, person_id: UUID) -> bool:
    """Return whether a person is on the latest roll of another open election."""
    other = _select_other_elections(election_id)
    is_on_roll = sa.exists().where(_electors.c.roll_id == other.c.roll_id, _electors.c.person_id == person_id)
    return bool(connection.scalar(sa.select(is_on_roll)))


def list_election_rulings(connection: Connection, election_id: UUID) -> list[Ruling]:
    """Return the rulings of an election, newest first."""
    clause = "WHERE election_id = %(id)s ORDER BY made_at DESC, ruling_id"
    return Rulings.read(connection, clause, {"id": election_id})


def list_person_rulings(connection: Connection, person_id: UUID) -> list[Ruling]:
    """Return the rulings on a person, newest first."""
    clause = "WHERE person_id = %(id)s ORDER BY made_at DESC, ruling_id"
    return Rulings.read(connection, clause, {"id": person_id})
