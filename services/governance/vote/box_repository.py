"""Ballot boxes in PostgreSQL."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from services.governance.vote.boxes import Polling, compute_lists_final_at
from services.governance.vote.models import polling
from services.governance.vote.vote import Vote

_ONLINE = sa.text("SELECT entitlement_id FROM participation WHERE vote_id = :vote_id")
_ROLL = sa.text("SELECT entitlement_id FROM roll_entry WHERE roll_id = :roll_id")
_ROLL_COUNT = sa.text("SELECT count FROM roll WHERE id = :roll_id")
_ELECTORS = sa.text(
    "SELECT unnest(electors) FROM roll_entry WHERE roll_id = :roll_id AND entitlement_id = ANY(:entitlements)"
)


class Pollings(TableStore[UUID, Polling], table=polling):
    """The boxes of each vote, protected by the lock on the vote."""

    def find_current(self, vote: Vote) -> Polling | None:
        """Return a vote's boxes, or None if it has none or they were set up for an earlier roll."""
        return _keep_if_current(self.get(vote.id), vote)


def find_polling(connection: Connection, vote: Vote) -> Polling | None:
    """Return a vote's boxes without a unit of work, or None if it has none."""
    return _keep_if_current(Pollings.find(connection, [vote.id]).get(vote.id), vote)


def _keep_if_current(found: Polling | None, vote: Vote) -> Polling | None:
    """Return the boxes, or None if there are no boxes or their signing lists come from an earlier roll."""
    return found if found is not None and found.boxes and found.roll_id == vote.roll_id else None


def outdate_lists(vote: Vote, uow: UnitOfWork) -> None:
    """Increase the edition of a vote's signing lists if the current edition may have been printed."""
    printable_from = compute_lists_final_at(vote)
    found = uow.store(Pollings).find_current(vote)
    if found is not None and printable_from is not None and printable_from <= uow.now:
        uow.store(Pollings).put(vote.id, replace(found, edition=found.edition + 1))


def list_voted_online(connection: Connection, vote_id: UUID) -> frozenset[UUID]:
    """Return the entitlements that have voted online. A vote with boxes records no other participations."""
    return frozenset(connection.scalars(_ONLINE, {"vote_id": vote_id}))


def list_entitlements(connection: Connection, roll_id: UUID | None) -> frozenset[UUID]:
    """Return the entitlements of a roll."""
    return frozenset(connection.scalars(_ROLL, {"roll_id": roll_id}))


def count_listed(connection: Connection, found: Polling) -> dict[int, int]:
    """Return the length of each box's signing list, by its number."""
    count = connection.scalar(_ROLL_COUNT, {"roll_id": found.roll_id})
    return found.count_listed(int(count), list_voted_online(connection, found.vote_id))


def list_electors(connection: Connection, roll_id: UUID, entitlements: Collection[UUID]) -> list[UUID]:
    """Return the electors of some entitlements of a roll."""
    return list(connection.scalars(_ELECTORS, {"roll_id": roll_id, "entitlements": list(entitlements)}))
