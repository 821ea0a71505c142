"""A copy of who has died, moved or been deleted. Somebody without a row has done none of these."""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import TIMESTAMP

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict
from contracts.changes import Departure

metadata = sa.MetaData()

person_departure = sa.Table(
    "person_departure",
    metadata,
    sa.Column("person_id", sa.UUID, primary_key=True),
    sa.Column("departure", sa.Text),
    sa.Column("community", sa.Text),
    sa.Column("changed_at", TIMESTAMP(timezone=True), nullable=False),
)

# Those who have only moved keep their place on a frozen roll, and can still attend.
CANNOT_ACT = frozenset({Departure.DIED, Departure.DELETED})


class LatestChange(msgspec.Struct, frozen=True, kw_only=True):
    """A person's latest death, move or deletion.

    `community` is where they have moved to, if they have. `departure` is None after an undone death.
    """

    person_id: UUID
    departure: Departure | None
    community: str | None = None
    changed_at: datetime

    def find_departure(self, community: str, *, since: datetime) -> Departure | None:
        """Return why the person is gone for a matter of `community` that named them at the time `since`.

        An earlier move does not count, because the boundaries may have changed after it.
        """
        has_stayed = self.community == community or self.changed_at < since
        return None if self.departure is Departure.MOVED and has_stayed else self.departure


class LatestChanges(TableStore[UUID, LatestChange], table=person_departure, upsert=True):
    """The latest changes, by person."""


def find_departures(
    connection: Connection, community: str, named_since: Mapping[UUID, datetime]
) -> dict[UUID, Departure]:
    """Return which of the persons that a community's matter names have died or left, and how."""
    found = LatestChanges.find(connection, named_since) if named_since else {}
    return {
        key: departure
        for key, each in found.items()
        if (departure := each.find_departure(community, since=named_since[key]))
    }


def filter_able(person_ids: Collection[UUID], uow: UnitOfWork) -> frozenset[UUID]:
    """Return these persons without those who have died or were deleted."""
    store = uow.store(LatestChanges)
    store.prefetch(person_ids)
    return frozenset(
        key for key in person_ids if (each := store.get(key)) is None or each.departure not in CANNOT_ACT
    )


def refuse_dead(person_ids: Iterable[UUID | None], uow: UnitOfWork, **details: str) -> None:
    """Refuse a step in the name of somebody who has died or was deleted. Raises: Conflict."""
    named = {each for each in person_ids if each is not None}
    if filter_able(named, uow) != named:
        raise Conflict(
            "this person has died or is no longer on record; if that is wrong, ask the service centre",
            **details,
        )
