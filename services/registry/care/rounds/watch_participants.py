"""The current participants of a neighbour watch."""

from datetime import date
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.local_time import to_local_day
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.watch import get_terms

_HOMES = sa.text("""
SELECT person_id, household, valid_from,
    place_above(household, 'building') = place_above(:household, 'building') AS is_in_building
FROM residence JOIN person USING (person_id)
WHERE person_id = ANY(:ids) AND valid_to IS NULL AND died_on IS NULL ORDER BY person_id
""")


def list_neighbours(connection: Connection, commitment: Commitment) -> tuple[UUID, ...]:
    """Return the neighbours who are near: they live in the person's building, or neither has moved.

    The others stay in the terms, so that a death or a move that is undone brings them back.
    """
    terms = get_terms(commitment)
    made_on = to_local_day(commitment.made_at)
    homes = terms.agreed_homes
    has_moved = commitment.person_id in homes and homes[commitment.person_id] != commitment.household

    def has_stayed(person_id: UUID, household: str, since: date) -> bool:
        return homes[person_id] == household if person_id in homes else since <= made_on

    rows = connection.execute(_HOMES, {"ids": list(terms.neighbours), "household": commitment.household})
    return tuple(
        person_id
        for person_id, household, since, is_in_building in rows
        if is_in_building or (not has_moved and has_stayed(person_id, household, since))
    )


def takes_part(connection: Connection, commitment: Commitment, account: UUID | None) -> bool:
    """Return whether an account is the watched person, a relative or a current neighbour."""
    if account in get_terms(commitment).neighbours:
        return account in list_neighbours(connection, commitment)
    return account in (commitment.person_id, *commitment.helpers)
