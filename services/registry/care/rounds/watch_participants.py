"""The current participants of a neighbour watch."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.local_time import local_day
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.residents import still_at_home
from services.registry.care.rounds.watch import terms


def neighbours_of(connection: Connection, commitment: Commitment) -> tuple[UUID, ...]:
    """Return the neighbours who have not died or moved since they agreed."""
    return still_at_home(connection, terms(commitment).neighbours, since=local_day(commitment.made_at))


def takes_part(connection: Connection, commitment: Commitment, account: UUID | None) -> bool:
    """Return whether an account is the watched person, a relative or a current neighbour."""
    if account in terms(commitment).neighbours:
        return account in neighbours_of(connection, commitment)
    return account in (commitment.person_id, *commitment.helpers)
