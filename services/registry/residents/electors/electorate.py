"""Selects who may vote in a community: its adult residents, as its election committee has ruled."""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from services.registry.residents.electors import repository
from services.registry.residents.electors.namesakes import NamedAdult, make_unique_names
from services.registry.residents.people.sealed import decrypt_column
from services.registry.residents.people.settings import get_person_settings

_ADULTS = sa.text("""
WITH RECURSIVE below AS (
    SELECT code, name_zh, name_en, '' AS building FROM place WHERE code = :community AND tier = 'community'
    UNION ALL SELECT p.code, p.name_zh, p.name_en,
        CASE WHEN p.tier = 'building' THEN p.name_zh ELSE below.building END
    FROM place p JOIN below ON p.parent = below.code
), resident AS (
    SELECT r.person_id, below.* FROM below JOIN residence r ON r.household = below.code
    WHERE r.valid_from <= :day AND (r.valid_to IS NULL OR :day < r.valid_to)
)
SELECT person_id, p.name, p.birthday, code, building, name_zh, name_en FROM (
    SELECT * FROM resident
    UNION ALL SELECT person_id, NULL, '', '', '' FROM person
    WHERE person_id = ANY(:added) AND died_on IS NULL AND person_id NOT IN (SELECT person_id FROM resident)
) AS found JOIN person p USING (person_id)
WHERE p.birthday <= CAST(CAST(:day AS date) - interval '18 years' AS date)
""")


class Electorate(NamedTuple):
    """The adults of a community and the persons added to its roll, and which of them may vote.

    `households` has the home of each person who may vote; it is None for somebody who lives elsewhere.
    """

    adults: dict[UUID, NamedAdult]
    households: dict[UUID, str | None]

    def build_published_names(self) -> dict[UUID, str]:
        """Return the name under which each elector is published.

        Electors who were removed from the roll still count when duplicate names are told apart. So a removal
        does not change anybody else's published name.
        """
        return make_unique_names(self.adults.values())


def load_electorate(connection: Connection, community: str, *, today: date) -> Electorate:
    """Return who may vote in a community on the roll day of its open election, or else today."""
    for committee in repository.list_open_committees(connection, community):
        day = repository.find_roll_day(connection, committee.election_id) or today
        return load_election_electorate(connection, committee.election_id, community, day=day)
    return _select_electorate(connection, community, day=today, added=(), excluded=())


def load_election_electorate(
    connection: Connection, election_id: UUID, community: str, *, day: date
) -> Electorate:
    """Load who may vote in an election. Persons added by another open election are left out."""
    rulings = repository.load_unrevoked_rulings(connection, election_id)
    added = {person_id for person_id, is_addition in rulings.items() if is_addition}
    excluded = (rulings.keys() - added) | repository.list_added_elsewhere(connection, election_id)
    return _select_electorate(connection, community, day=day, added=added, excluded=excluded)


def _select_electorate(
    connection: Connection, community: str, *, day: date, added: Collection[UUID], excluded: Collection[UUID]
) -> Electorate:
    """Load a community's adults and the `added` persons. All of them may vote, except the `excluded`."""
    vault = get_person_settings().vault
    found = Electorate({}, {})
    rows = connection.execute(_ADULTS, {"community": community, "day": day, "added": list(added)})
    for person_id, sealed, birthday, household, *address in rows:
        name = decrypt_column(sealed, person_id, "name", vault)
        found.adults[person_id] = NamedAdult(person_id, name, birthday, *address)
        if person_id not in excluded:
            found.households[person_id] = household
    return found
