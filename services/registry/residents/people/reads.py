"""Read-only queries about persons."""

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.crypto.sealing import HASH_BYTES
from contracts.registry.views.people import RevealView
from services.registry.places.organisation.models import places
from services.registry.places.organisation.repository import select_subtree
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.person import Person
from services.registry.residents.people.reasons import split_stock_reason
from services.registry.residents.people.settings import get_person_settings

_person, _residence = persons.c, residences.c
_PERSONS = sa.select(
    *_person["person_id", "name", "birthday", "id_number", "id_kind", "phone", "address", "died_on", "facts"],
    *_residence["household", "relation"],
    _residence.valid_from.label("since"),
    sa.select(places.c.valid_from).where(places.c.code == _residence.household).label("home_since"),
).outerjoin_from(
    persons, residences, (_residence.person_id == _person.person_id) & _residence.valid_to.is_(None)
)
_ONE = _PERSONS.where(_person.person_id == sa.bindparam("person_id"))
# A person belongs to the community where they live or lived until their death, else where they own, else
# where they last lived, else where an election committee has added them to its roll.
_COMMUNITY = sa.text("""
SELECT place_above(place, 'community') FROM (
    SELECT 1 AS rank, household AS place, valid_from FROM residence
    WHERE person_id = :person_id AND valid_to IS NULL
    UNION ALL SELECT 2, u.place, o.valid_from FROM ownership o JOIN property_unit u USING (unit_id)
    WHERE o.person_id = :person_id AND o.valid_to IS NULL
    UNION ALL SELECT CASE WHEN died_on <= valid_to THEN 1 ELSE 3 END, household, valid_from
    FROM residence JOIN person USING (person_id)
    WHERE person_id = :person_id AND valid_to IS NOT NULL
    UNION ALL SELECT 4, community, made_at::date FROM roll_ruling WHERE person_id = :person_id AND is_addition
) AS places ORDER BY rank, valid_from DESC LIMIT 1
""")
# OFFSET 0 and the array keep the planner to the indexes: it would otherwise scan the whole district.
_COLUMN_WITHIN = """
WITH RECURSIVE below AS (
    SELECT code, tier FROM place WHERE code = :place AND tier <> 'street'
    UNION ALL SELECT p.code, p.tier
    FROM below, LATERAL (SELECT code, tier FROM place WHERE parent = below.code OFFSET 0) p
    WHERE below.tier <> 'household'
)
SELECT CAST(person_id AS text) AS key, {column} FROM person
WHERE {column} IS NOT NULL AND person_id = ANY(ARRAY(
    SELECT person_id FROM residence WHERE household = ANY(ARRAY(SELECT code FROM below))
    UNION ALL
    SELECT person_id FROM ownership JOIN property_unit USING (unit_id) JOIN below ON below.code = place
)) ORDER BY birthday, person_id
"""
_NAMES, _PHONES = (sa.text(_COLUMN_WITHIN.format(column=each)) for each in ("name", "phone"))
_WITH_NUMBER = sa.text(
    "SELECT person_id FROM person WHERE phone_index = ANY(:indexes) OR id_number_index = ANY(:indexes) "
    "ORDER BY birthday, person_id"
)
_WAS_DELETED = sa.text("SELECT EXISTS (SELECT FROM person_deletion WHERE person_id = :person_id)")
_COMMUNITY_OF_PLACE = sa.text("SELECT place_above(:code, 'community')")
_GRID_OF_PLACE = sa.text("SELECT place_above(:code, 'grid')")
_REVEALS = sa.text("""
WITH seen AS (
    SELECT at, person_id, revealed_to, fields, reason FROM reveal
    WHERE person_id = :person_id AND (:confidential OR confidential IS NULL)
    UNION ALL SELECT at, :person_id, revealed_to, fields, reason FROM list_reveal
    WHERE person_ids @> ARRAY[CAST(:person_id AS uuid)]
    UNION ALL SELECT at, caller_id, revealed_to, fields, reason FROM caller_reveal
    WHERE caller_id = :person_id ORDER BY at DESC LIMIT :limit
)
SELECT seen.*, display_name AS name FROM seen
LEFT JOIN account ON account_id = CASE WHEN revealed_to ~ '^[0-9a-f-]{36}$' THEN revealed_to::uuid END
ORDER BY at DESC
""")
# The result of a vote is final within this time, including objections, extensions and recounts.
VOTE_LASTS = timedelta(days=180)
# People who no longer live or own property here can sign in while they are on the roll of a vote.
_HOLDERS = sa.text(
    "SELECT p.person_id, r.household FROM person p "
    "LEFT JOIN residence r ON r.person_id = p.person_id AND r.valid_to IS NULL "
    "WHERE phone_index = ANY(:indexes) AND died_on IS NULL AND (r.household IS NOT NULL OR "
    "EXISTS (SELECT FROM ownership o WHERE o.person_id = p.person_id AND o.valid_to IS NULL) OR "
    "EXISTS (SELECT FROM roll_elector e JOIN roll USING (roll_id) "
    "WHERE e.person_id = p.person_id AND roll.as_of > :voted_after)) "
    "ORDER BY birthday, p.person_id"
)


def find_person(connection: Connection, person_id: UUID) -> Any | None:
    """Return a person's row with their residence."""
    return connection.execute(_ONE, {"person_id": person_id}).mappings().one_or_none()


def list_page(
    connection: Connection, place: str, *, after: tuple[str, UUID], limit: int
) -> Sequence[sa.RowMapping]:
    """Return the persons who live within a place, ordered by household and starting after `after`."""
    below = select_subtree(place)
    order = (_residence.household, _person.person_id)
    query = _PERSONS.join(below, below.c.code == _residence.household).where(sa.tuple_(*order) > after)
    return connection.execute(query.order_by(*order).limit(limit)).mappings().all()


def list_encrypted_names(connection: Connection, place: str) -> Sequence[sa.Row[str, bytes]]:
    """Return the id, as text, and the encrypted name of everyone who has lived or owned within a place."""
    return connection.execute(_NAMES, {"place": place}).all()


def list_encrypted_phones(connection: Connection, place: str) -> Sequence[sa.Row[str, bytes]]:
    """Return the id, as text, and the encrypted phone of everyone who has lived or owned in a place."""
    return connection.execute(_PHONES, {"place": place}).all()


def find_by_number(connection: Connection, indexes: Iterable[bytes]) -> Sequence[UUID]:
    """Return the ids of the persons whose phone or identity number has one of these keyed hashes."""
    return connection.execute(_WITH_NUMBER, {"indexes": list(indexes)}).scalars().all()


def was_deleted(connection: Connection, person_id: UUID) -> bool:
    """Return whether an id belongs to a deleted person. Such an id must never be given a name again."""
    return bool(connection.scalar(_WAS_DELETED, {"person_id": person_id}))


def find_person_community(connection: Connection, person_id: UUID) -> str | None:
    """Return the community that a person belongs to."""
    found: str | None = connection.execute(_COMMUNITY, {"person_id": person_id}).scalar_one_or_none()
    return found


def find_place_community(connection: Connection, code: str) -> str | None:
    """Return the community of a place; None for the district or an unknown place."""
    found: str | None = connection.execute(_COMMUNITY_OF_PLACE, {"code": code}).scalar_one_or_none()
    return found


def find_place_grid(connection: Connection, code: str | None) -> str | None:
    """Return the grid of a home."""
    found: str | None = connection.scalar(_GRID_OF_PLACE, {"code": code}) if code else None
    return found


def list_reveals(
    connection: Connection, person_id: UUID, *, limit: int, confidential: bool
) -> tuple[RevealView, ...]:
    """Return a person's disclosure log, newest first; `confidential` includes confidential cases."""
    params = {"person_id": person_id, "limit": limit, "confidential": confidential}
    rows = connection.execute(_REVEALS, params).mappings()
    return tuple(
        msgspec.structs.replace(
            msgspec.convert(row, RevealView), stock_reason=split_stock_reason(row["reason"])
        )
        for row in rows
    )


def shares_number(connection: Connection, person: Person, *, on: date) -> bool:
    """Return whether somebody else can sign in with a person's phone number."""
    if person.phone is None:
        return False
    phone_index = b"".join(get_person_settings().vault.list_person_indexes(person.phone, column="phone"))
    return bool(find_phone_holders(connection, phone_index, on=on).keys() - {person.person_id})


def find_phone_holders(
    connection: Connection, phone_index: bytes, *, on: date = date.max
) -> dict[UUID, str | None]:
    """Return the persons with this phone number, as a map from person id to household, oldest person first.

    With `on`, former residents are included if they can still take part in a vote on that day.
    """
    indexes = [phone_index[start : start + HASH_BYTES] for start in range(0, len(phone_index), HASH_BYTES)]
    params = {"indexes": indexes, "voted_after": on - VOTE_LASTS}
    return {row[0]: row[1] for row in connection.execute(_HOLDERS, params)}
