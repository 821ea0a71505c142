"""Envelopes that were registered for the wrong entitlement, in PostgreSQL."""

from typing import ClassVar
from uuid import UUID

import sqlalchemy as sa

from chassis.data import direct
from chassis.data.table_store import TableJournal
from contracts.governance.views import paper
from services.governance.vote.models import hand_in_correction

# What was entered of an open vote's slip was entered for somebody else, too.
_UNDO = (
    "DELETE FROM participation WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
    "DELETE FROM open_ballot WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
    "DELETE FROM paper_slip WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
)
_OF_VOTE = (
    "SELECT entitlement_id, instead, reason, at FROM hand_in_correction WHERE vote_id = %(vote_id)s "
    "ORDER BY position"
)


class CorrectedHandIn(paper.CorrectedHandIn, frozen=True, kw_only=True):
    """A correction of a hand-in, its vote, and the clerk who made it."""

    vote_id: UUID
    by: UUID


class Undone(TableJournal[CorrectedHandIn], table=hand_in_correction):
    """Hand-ins that are undone; each stays on record."""

    # Before the right one is written: an envelope can be given back to whom it was taken from.
    flush_order: ClassVar[int] = -1

    def write_many(self, rows: list[CorrectedHandIn]) -> None:
        """Remove the participations, and note why."""
        super().write_many(rows)
        for each in rows:
            for statement in _UNDO:
                given = {"vote_id": each.vote_id, "entitlement_id": each.entitlement_id}
                direct.execute(self.connection, statement, given)


def corrected(connection: sa.Connection, vote_id: UUID) -> tuple[paper.CorrectedHandIn, ...]:
    """Return the hand-ins of a vote that were corrected, oldest first."""
    return tuple(direct.values(connection, paper.CorrectedHandIn, _OF_VOTE, {"vote_id": vote_id}))
