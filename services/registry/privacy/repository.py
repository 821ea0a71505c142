"""Data requests in PostgreSQL. Their texts and answers are encrypted."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

from chassis.data.unit_of_work import UnitOfWork
from contracts.registry.views.privacy import DataWish, StillNeeded
from services.registry.hooks import PersonChange
from services.registry.privacy.request import DataRequest
from services.registry.residents.people.reads import VOTE_LASTS
from services.registry.residents.people.sealed_store import SealedStore

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

requests = sa.Table(
    "data_request",
    metadata,
    sa.Column("request_id", sa.UUID, primary_key=True),
    sa.Column("person_id", sa.UUID, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("text", BYTEA),
    sa.Column("asked_by", sa.Text, nullable=False),
    sa.Column("asked_at", _TIME, nullable=False),
    sa.Column("checked_by", sa.Text),
    sa.Column("answer", BYTEA),
    sa.Column("answered_by", sa.Text),
    sa.Column("answered_at", _TIME),
)

_COUNT_PENDING = sa.text(
    "SELECT count(*) FROM data_request "
    "WHERE person_id = :person_id AND kind = :kind AND state IN ('open', 'checked')"
)
_PENDING_IN_COMMUNITY = (
    "WHERE community = %(community)s AND state IN ('open', 'checked') "
    "ORDER BY asked_at, request_id LIMIT %(limit)s"
)
_TRANSFER = sa.text(
    "UPDATE data_request SET community = :community WHERE person_id = :id AND state IN ('open', 'checked')"
)
_OF_PERSON = "WHERE person_id = %(person_id)s ORDER BY asked_at DESC, request_id"
# A roll is needed for as long as its vote can be contested. The people on it can sign in for just as long.
_REASONS_TO_KEEP = sa.text("""
SELECT 'property' WHERE EXISTS (SELECT FROM ownership WHERE person_id = :person_id AND valid_to IS NULL)
UNION ALL SELECT 'roll' WHERE EXISTS (
    SELECT FROM roll_elector e JOIN roll USING (roll_id)
    WHERE e.person_id = :person_id AND roll.as_of > CAST(cell_now() - CAST(:contested AS interval) AS date)
)
""")


class DataRequests(SealedStore[UUID, DataRequest], table=requests, lock="UPDATE", upsert=True):
    """Requests by id."""

    sealed = ("text", "answer")


def has_pending(connection: Connection, person_id: UUID, kind: DataWish) -> bool:
    """Return whether a person has a pending request of this kind."""
    return bool(connection.scalar(_COUNT_PENDING, {"person_id": person_id, "kind": kind.value}))


def list_pending(connection: Connection, community: str, *, limit: int) -> list[DataRequest]:
    """Return a community's pending requests, oldest first."""
    return DataRequests.read(connection, _PENDING_IN_COMMUNITY, {"community": community, "limit": limit})


def list_by_person(connection: Connection, person_id: UUID) -> list[DataRequest]:
    """Return all requests of a person, the newest first."""
    return DataRequests.read(connection, _OF_PERSON, {"person_id": person_id})


def find_reasons_to_keep(connection: Connection, person_id: UUID) -> tuple[StillNeeded, ...]:
    """Return the reasons why registry cannot delete a person's data yet."""
    params = {"person_id": person_id, "contested": VOTE_LASTS}
    return tuple(map(StillNeeded, connection.scalars(_REASONS_TO_KEEP, params)))


def transfer_pending(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Hand pending requests to the community in which the person lives now, if they live in the district."""
    if moved := [{"id": each.person_id, "community": each.after.community} for each in changes if each.after]:
        uow.connection.execute(_TRANSFER, moved)
