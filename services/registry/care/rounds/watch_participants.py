"""Who takes part in a watch today."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.local_time import local_day
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.residents import still_at_home
from services.registry.care.rounds.watch import terms


def neighbours_of(connection: Connection, kept: Commitment) -> tuple[UUID, ...]:
    """Return the neighbours who have not died or moved since they agreed."""
    return still_at_home(connection, terms(kept).neighbours, since=local_day(kept.made_at))


def takes_part(connection: Connection, kept: Commitment, account: UUID | None) -> bool:
    """Return whether somebody is the person, kin, or still a neighbour."""
    if account in terms(kept).neighbours:
        return account in neighbours_of(connection, kept)
    return account in (kept.person_id, *kept.helpers)
