"""The current participants of a neighbour watch."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.local_time import to_local_day
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.residents import filter_still_at_home
from services.registry.care.rounds.watch import get_terms


def list_neighbours(connection: Connection, commitment: Commitment) -> tuple[UUID, ...]:
    """Return the neighbours who have not died or moved since they agreed."""
    return filter_still_at_home(
        connection, get_terms(commitment).neighbours, since=to_local_day(commitment.made_at)
    )


def takes_part(connection: Connection, commitment: Commitment, account: UUID | None) -> bool:
    """Return whether an account is the watched person, a relative or a current neighbour."""
    if account in get_terms(commitment).neighbours:
        return account in list_neighbours(connection, commitment)
    return account in (commitment.person_id, *commitment.helpers)
