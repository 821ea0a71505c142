"""Finds who is left as a home's only occupant, and therefore counts as living alone.

This is worked out whenever the facts are read, so it ends by itself if a death is undone or somebody moves
in. A stored "no" dates from before the departure, unless the residence's `not_alone_after` is the day of that
departure.

Somebody must have left the home. Counting every sole occupant would list whole buildings of which only the
heads of household are registered.
"""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from contracts.registry.views.facts import PersonFacts
from services.registry.residents.people.models import persons, residences
from services.registry.residents.people.person import Person

_own = residences.c
_other = residences.alias("other").c
_left_on = sa.func.coalesce(_other.valid_to, persons.c.died_on)
# The day on which the last of the others left the home. It is null while one of them lives there.
_ALONE_SINCE = (
    sa.select(sa.func.max(_left_on))
    .where(
        _other.household == _own.household,
        _other.person_id != _own.person_id,
        persons.c.person_id == _other.person_id,
    )
    .having(sa.func.bool_and(_left_on.is_not(None)))
    .correlate(residences)
    .scalar_subquery()
)
_IS_LEFT_ALONE = sa.and_(
    _own.valid_to.is_(None), sa.func.nullif(_ALONE_SINCE, _own.not_alone_after) > _own.valid_from
)


def find_left_alone(connection: Connection, person_ids: Collection[UUID]) -> set[UUID]:
    """Return those of these persons who count as living alone because all others have died or moved out."""
    query = sa.select(_own.person_id).where(equals_any(_own.person_id, person_ids), _IS_LEFT_ALONE)
    return set(connection.scalars(query)) if person_ids else set()


def find_left_alone_by(connection: Connection, person_id: UUID) -> set[UUID]:
    """Return who counts as living alone in the homes that a person has left."""
    homes = sa.select(_other.household).where(_other.person_id == person_id)
    query = sa.select(_own.person_id).where(
        _own.household.in_(homes), _own.person_id != person_id, _IS_LEFT_ALONE
    )
    return set(connection.scalars(query))


def load_current_facts(connection: Connection, person: Person) -> PersonFacts:
    """Return a person's stored facts, with `lives_alone` set if they are left alone."""
    is_left_alone = person.died_on is None and find_left_alone(connection, [person.person_id])
    return replace(person.facts, lives_alone=True) if is_left_alone else person.facts


def set_not_alone(connection: Connection, person_id: UUID, *, is_denied: bool) -> None:
    """Record, or clear, that a person does not live alone despite the departures so far."""
    connection.execute(
        sa.update(residences)
        .where(_own.person_id == person_id, _own.valid_to.is_(None))
        .values(not_alone_after=_ALONE_SINCE if is_denied else None)
    )
