"""Ballot boxes in PostgreSQL."""

from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from services.governance.vote.boxes import Polling, lists_from
from services.governance.vote.models import polling
from services.governance.vote.vote import Vote

_ONLINE = sa.text("SELECT entitlement_id FROM participation WHERE vote_id = :vote_id")
_ROLL = sa.text("SELECT entitlement_id FROM roll_entry WHERE roll_id = :roll_id")
_ROLL_COUNT = sa.text("SELECT count FROM roll WHERE id = :roll_id")
_PROXIES = sa.text("""
SELECT e.entitlement_id, m.holder_name FROM mandate m
JOIN roll_entry e ON e.roll_id = :roll_id AND e.electors @> ARRAY[m.giver] WHERE m.vote_id = :vote_id
""")


class Pollings(TableStore[UUID, Polling], table=polling):
    """The boxes of votes, by vote; the lock of the vote guards them."""

    def of(self, vote: Vote) -> Polling | None:
        """Return a vote's boxes, or None if it has none."""
        return _if_current(self.get(vote.id), vote)


def polling_of(connection: Connection, vote: Vote) -> Polling | None:
    """Return a vote's boxes without a unit of work, or None if it has none."""
    return _if_current(Pollings.find(connection, [vote.id]).get(vote.id), vote)


def _if_current(found: Polling | None, vote: Vote) -> Polling | None:
    """Lists that were made from an earlier roll name nobody."""
    return found if found is not None and found.boxes and found.roll_id == vote.roll_id else None


def outdate_lists(vote: Vote, uow: UnitOfWork) -> None:
    """Begin a new edition of a vote's signing lists, if the present one may have been printed."""
    printable_from, found = lists_from(vote), uow.store(Pollings).of(vote)
    if found is not None and printable_from is not None and printable_from <= uow.now:
        uow.store(Pollings).put(vote.id, replace(found, edition=found.edition + 1))


def voted_online(connection: Connection, vote_id: UUID) -> frozenset[UUID]:
    """Return the entitlements that were used in a vote with boxes, where only online ballots are recorded."""
    return frozenset(connection.scalars(_ONLINE, {"vote_id": vote_id}))


def entitlements_on(connection: Connection, roll_id: UUID | None) -> frozenset[UUID]:
    """Return the entitlements of a roll."""
    return frozenset(connection.scalars(_ROLL, {"roll_id": roll_id}))


def list_sizes(connection: Connection, found: Polling) -> dict[int, int]:
    """Return the length of each box's signing list, by its number."""
    count = connection.scalar(_ROLL_COUNT, {"roll_id": found.roll_id})
    return found.sizes(int(count), voted_online(connection, found.vote_id))


def proxies(connection: Connection, found: Polling) -> dict[UUID, str]:
    """Return the names of the proxies, by the entitlement for which they vote."""
    rows = connection.execute(_PROXIES, {"vote_id": found.vote_id, "roll_id": found.roll_id})
    return {row.entitlement_id: row.holder_name for row in rows}
