"""Rolls in PostgreSQL, and the queries that select their electors in a single statement."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import ARRAY, TIMESTAMP

from chassis.data.sql import array_of, equals_any, inline, is_one_of
from chassis.data.table_store import TableJournal, TableStore
from contracts.vocabulary import Name
from services.registry.places.organisation import models as organisation
from services.registry.places.organisation.repository import select_places_within, select_subtree
from services.registry.residents.electors.namesakes import LIVES_ELSEWHERE
from services.registry.residents.people import models
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property.repository import ownerships, units
from services.registry.residents.roll.changes import Elector
from services.registry.residents.roll.roll import Adult, Line, Roll, Share
from services.registry.sql import is_valid_on

metadata = sa.MetaData()

# Without their entries, which are in the published events.
rolls = sa.Table(
    "roll",
    metadata,
    sa.Column("roll_id", sa.UUID, primary_key=True),
    sa.Column("vote_id", sa.UUID, nullable=False),
    sa.Column("place", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("as_of", sa.Date, nullable=False),
    sa.Column("count", sa.Integer, nullable=False),
    sa.Column("area_hundredths_m2", sa.BigInteger, nullable=False),
    sa.Column("root", sa.Text, nullable=False),
    sa.Column("answered_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("places", ARRAY(sa.Text), nullable=False, server_default="{}"),
    sa.Column("election_id", sa.UUID),
    sa.Column("rulings_followed", sa.Integer),
)

electors = sa.Table(
    "roll_elector",
    metadata,
    sa.Column("person_id", sa.UUID, primary_key=True),
    sa.Column("roll_id", sa.UUID, primary_key=True),
)

listings = sa.Table(
    "roll_listing",
    metadata,
    sa.Column("roll_id", sa.UUID, primary_key=True),
    sa.Column("entitlement_id", sa.UUID, primary_key=True),
    sa.Column("places", ARRAY(sa.Text), nullable=False),
    sa.Column("electors", ARRAY(sa.UUID), nullable=False),
    sa.Column("organisations", ARRAY(sa.UUID), nullable=False),
    sa.Column("area_hundredths_m2", sa.BigInteger, nullable=False),
)

_COMPARED = sa.text("""
SELECT r.place, r.kind, b.roll_id, b.as_of, (b.answered_at AT TIME ZONE 'Asia/Shanghai')::date
FROM roll r LEFT JOIN LATERAL (
    SELECT roll_id, as_of, answered_at FROM roll
    WHERE place = r.place AND places = r.places AND kind = r.kind AND answered_at < r.answered_at
    AND EXISTS (SELECT FROM roll_elector e WHERE e.roll_id = roll.roll_id)
    ORDER BY answered_at DESC LIMIT 1
) b ON true WHERE r.roll_id = :roll_id
""")
_CHANGED = sa.text("""
SELECT p.person_id, p.name, p.birthday, p.died_on, r.valid_from, r.valid_to, min(e.roll_id::text) = :roll_id
FROM roll_elector e JOIN person p USING (person_id) LEFT JOIN LATERAL (
    SELECT valid_from, valid_to FROM residence
    WHERE person_id = p.person_id ORDER BY valid_from DESC LIMIT 1
) r ON true
WHERE e.roll_id = ANY(:roll_ids)
GROUP BY p.person_id, r.valid_from, r.valid_to HAVING count(*) = 1
ORDER BY 7 DESC, p.birthday DESC, p.person_id
""")
# If a month lacks the day, PostgreSQL takes its last one: persons born on 29 February come of age on 1 March.
_AGE_OF_MAJORITY = sa.literal_column("interval '18 years'", sa.Interval)
_PLACE = sa.text("SELECT place FROM roll WHERE roll_id = :roll_id")
_BY_PERSON = sa.text(
    "SELECT unnest(electors), entitlement_id FROM roll_listing WHERE roll_id = :roll_id ORDER BY 2"
)
_ADDRESSES = sa.text("SELECT code, tier, name_zh, name_en FROM place WHERE code = ANY(:codes)")
_UNLOGGED = sa.text("""
SELECT person_id FROM person p WHERE person_id = ANY(:ids) AND NOT EXISTS (
    SELECT FROM reveal v WHERE v.person_id = p.person_id AND v.revealed_to = :caller
    AND v.reason = :reason AND v.at > now() - interval '1 day'
)
""")
_PERSONS = sa.text("SELECT person_id, name FROM person WHERE person_id = ANY(:ids)")
_ORGANISATIONS = sa.text(
    "SELECT organisation_id, name FROM organisation_owner WHERE organisation_id = ANY(:ids)"
)


class RollMembership(msgspec.Struct, frozen=True):
    """A person on a roll."""

    person_id: UUID
    roll_id: UUID


class Electors(TableJournal[RollMembership], table=electors):
    """The persons on each roll."""


class StoredRollEntry(msgspec.Struct, frozen=True, kw_only=True):
    """A stored entry of a roll: its electors, and the places where they live or own property."""

    roll_id: UUID
    entitlement_id: UUID
    places: tuple[str, ...]
    electors: tuple[UUID, ...]
    organisations: tuple[UUID, ...]
    area_hundredths_m2: int

    @classmethod
    def from_line(cls, roll_id: UUID, line: Line) -> StoredRollEntry:
        """Convert a line of a roll to its stored form."""
        return cls(
            roll_id=roll_id,
            entitlement_id=line.entry.entitlement_id,
            places=line.places,
            electors=line.entry.electors,
            organisations=line.organisations,
            area_hundredths_m2=line.entry.area_hundredths_m2,
        )


class RollEntries(TableJournal[StoredRollEntry], table=listings):
    """The entries of rolls; they never change."""


class RollComparison(NamedTuple):
    """A roll's place and kind, and the id and dates of the previous such roll."""

    place: str
    kind: str
    before: UUID | None
    as_of: date | None
    made_on: date | None


class RollStore(TableStore[UUID, Roll], table=rolls):
    """Compiled rolls by id; each is compiled only once."""


def find_comparison(connection: Connection, roll_id: UUID) -> RollComparison | None:
    """Return a roll's place and kind with its previous roll; None if the roll is unknown."""
    row = connection.execute(_COMPARED, {"roll_id": roll_id}).one_or_none()
    return None if row is None else RollComparison(*row)


def list_changed_electors(connection: Connection, roll_id: UUID, before: UUID) -> list[Elector]:
    """Return the persons who are on only one of two rolls, those who joined first."""
    params = {"roll_id": str(roll_id), "roll_ids": [roll_id, before]}
    vault = get_person_settings().vault
    return [
        Elector(row[0], decrypt_column(row[1], row[0], "name", vault), *row[2:])
        for row in connection.execute(_CHANGED, params)
    ]


def find_place(connection: Connection, roll_id: UUID) -> str | None:
    """Return the place of a roll, None if there is no such roll."""
    found: str | None = connection.scalar(_PLACE, {"roll_id": roll_id})
    return found


def list_page(
    connection: Connection,
    roll_id: UUID,
    *,
    elector: UUID | None,
    place: str | None,
    after: tuple[str, UUID],
    limit: int,
) -> list[StoredRollEntry]:
    """Return a page of entries ordered by place, optionally only one `elector`'s or within one `place`."""
    entry = listings.c
    order = (entry.places[inline(1)], entry.entitlement_id)
    query = RollEntries.select().where(entry.roll_id == roll_id, sa.tuple_(*order) > after)
    if elector is not None:
        query = query.where(sa.literal(elector, sa.UUID) == sa.any_(entry.electors))
    if place is not None:
        codes = array_of(sa.select(select_subtree(place)))
        query = query.where(entry.places.overlap(codes))
    return RollEntries.fetch(connection, query.order_by(*order).limit(limit))


def list_entries(connection: Connection, roll_id: UUID) -> list[StoredRollEntry]:
    """Return all entries of a roll, for the calling code to filter.

    Filtering in SQL would be slow. PostgreSQL's planner assumes that a new roll is small, so a join with
    thousands of ids or places takes seconds.
    """
    return RollEntries.read(connection, "WHERE roll_id = %(id)s ORDER BY entitlement_id", {"id": roll_id})


def find_entries(
    connection: Connection, roll_id: UUID, entitlements: Iterable[UUID]
) -> list[StoredRollEntry]:
    """Return a few entries of a roll by their ids."""
    entry = listings.c
    query = RollEntries.select().where(
        entry.roll_id == roll_id, equals_any(entry.entitlement_id, entitlements)
    )
    return RollEntries.fetch(connection, query)


def list_places_within(connection: Connection, places: list[str]) -> set[str]:
    """Return the codes of these places and of all places within them."""
    return set(connection.scalars(sa.select(select_places_within(places))))


def load_entitlements(connection: Connection, roll_id: UUID) -> dict[UUID, UUID]:
    """Return one entitlement id for each person on a roll. Only an owner can have several entitlements."""
    return {row[0]: row[1] for row in connection.execute(_BY_PERSON, {"roll_id": roll_id})}


def load_addresses(connection: Connection, found: Iterable[StoredRollEntry]) -> dict[str, Name]:
    """Return the addresses of the entries' places by code."""
    rows = connection.execute(_ADDRESSES, {"codes": list({each for entry in found for each in entry.places})})
    return {
        row.code: LIVES_ELSEWHERE if row.tier == "community" else Name(zh=row.name_zh, en=row.name_en)
        for row in rows
    }


def load_names(connection: Connection, found: Iterable[StoredRollEntry]) -> dict[UUID, str]:
    """Return the full names of persons and organisations by id."""
    listed = list(found)
    vault = get_person_settings().vault
    person_ids = [each for entry in listed for each in entry.electors]
    others = [each for entry in listed for each in entry.organisations]
    persons = connection.execute(_PERSONS, {"ids": person_ids})
    return {row[0]: decrypt_column(row[1], row[0], "name", vault) for row in persons} | {
        row[0]: row[1] for row in connection.execute(_ORGANISATIONS, {"ids": others})
    }


def filter_unlogged(
    connection: Connection, people: list[UUID], *, caller: str, reason: str
) -> Sequence[UUID]:
    """Return the persons for whom no access by this caller, for this reason, was logged in the last day."""
    return connection.scalars(_UNLOGGED, {"ids": people, "caller": caller, "reason": reason}).all()


def list_adults(connection: Connection, place: str, parts: Sequence[str] = (), *, as_of: date) -> list[Adult]:
    """Return the adults who lived within a place, or within these `parts` of it, on a day."""
    chosen = _select_chosen_places(place, parts)
    residence = models.residences.c
    person = models.persons.c
    query = sa.select(residence.household, residence.person_id).where(
        residence.household == chosen.c.code,
        person.person_id == residence.person_id,
        is_valid_on(models.residences, as_of),
        person.birthday <= sa.cast(sa.literal(as_of) - _AGE_OF_MAJORITY, sa.Date),
    )
    return [Adult(*row) for row in connection.execute(query)]


def list_shares(connection: Connection, place: str, parts: Sequence[str] = (), *, as_of: date) -> list[Share]:
    """Return the ownerships within a place or these `parts` of it on a day, excluding parking spaces."""
    chosen = _select_chosen_places(place, parts)
    unit = units.c
    ownership = ownerships.c
    query = sa.select(
        unit.unit_id, unit.place, unit.area_hundredths_m2, ownership.owner_id, ownership.person_id
    ).where(
        unit.place == chosen.c.code,
        ownership.unit_id == unit.unit_id,
        unit.use != inline("parking"),
        is_valid_on(units, as_of),
        is_valid_on(ownerships, as_of),
    )
    return [Share(*row) for row in connection.execute(query.order_by(unit.unit_id, ownership.owner_id))]


def _select_chosen_places(root: str, parts: Sequence[str]) -> sa.CTE:
    """Build a subquery for the `code` of every place within a community or grid, or within its `parts`."""
    place = organisation.places.c
    is_part = equals_any(place.code, parts) if parts else sa.true()
    within = (
        sa.select(place.code, is_part.label("chosen"))
        .where(place.code == root, is_one_of(place.tier, ("community", "grid")))
        .cte("within", recursive=True)
    )
    within = within.union_all(
        sa.select(place.code, within.c.chosen | equals_any(place.code, parts)).where(
            place.parent == within.c.code
        )
    )
    return sa.select(within.c.code).where(within.c.chosen).cte("below")
