"""Paper ballots in PostgreSQL: those handed out, their slips, and withdrawn envelopes."""

from datetime import datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.sql import fetch_values
from chassis.data.table_store import TableJournal, TableStore
from contracts.governance.views import paper
from contracts.governance.views.votes import BallotMode
from services.governance.vote.models import hand_in_correction, hand_out, paper_slip
from services.governance.vote.paper import Slip
from services.governance.vote.tally import Total
from services.governance.vote.vote import Vote

_HANDED_IN = sa.text("SELECT count(*) FROM participation WHERE vote_id = :vote_id AND channel <> 'online'")
# Once a vote is counted, its late envelopes can no longer be confirmed, so they do not block a recount.
_UNCONFIRMED = sa.text(
    "SELECT coalesce(sum(cardinality(entitlement_ids)), 0) FROM late_papers l "
    "JOIN vote v ON v.id = l.vote_id "
    "WHERE l.vote_id = :vote_id AND l.stage = 'waiting' AND v.counted_at IS NULL"
)
_SETTLED = sa.text(
    "SELECT count(*) FROM paper_slip s JOIN vote v ON v.id = s.vote_id "
    "WHERE s.vote_id = :vote_id AND s.settled AND s.reading = v.readings"
)
_ENVELOPES = sa.text(
    "SELECT entitlement_id FROM participation WHERE vote_id = :vote_id AND channel <> 'online' ORDER BY 1"
)
_ANY = sa.text("SELECT EXISTS (SELECT 1 FROM paper_slip WHERE vote_id = :vote_id)")
_MARKED = sa.text("SELECT count(*) FROM ballot WHERE vote_id = :vote_id AND on_paper")
_WAITING = sa.text("""
SELECT count(*), coalesce(sum(e.area_hundredths_m2), 0)
FROM participation p
JOIN vote v ON v.id = p.vote_id
JOIN roll_entry e ON e.roll_id = v.roll_id AND e.entitlement_id = p.entitlement_id
WHERE p.vote_id = :vote_id AND p.channel <> 'online' AND NOT EXISTS (
    SELECT 1 FROM open_ballot b WHERE (b.vote_id, b.entitlement_id) = (p.vote_id, p.entitlement_id))
""")
# In an open vote, the slip and the ballot were also entered for the wrong entitlement.
_UNDO = (
    "DELETE FROM participation WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
    "DELETE FROM open_ballot WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
    "DELETE FROM paper_slip WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s",
)
_OF_VOTE = sa.text(
    "SELECT entitlement_id, instead, reason, at FROM hand_in_correction WHERE vote_id = :vote_id "
    "ORDER BY position"
)
_LATEST = sa.text("SELECT handed_out FROM hand_out WHERE vote_id = :vote_id ORDER BY position DESC LIMIT 1")


class Progress(NamedTuple):
    """The number of envelopes that a count waits for, and the number of slips whose content is settled.

    `handed_in` includes late envelopes that await confirmation.
    """

    handed_in: int
    settled: int


class Papers(NamedTuple):
    """The number of paper ballots counted, and whether they are distinguishable from online ballots."""

    papers: int
    marked: bool


class Slips(TableStore[UUID, Slip], table=paper_slip, lock="UPDATE"):
    """The slips of one unit of work, locked."""

    flush_order: ClassVar[int] = 1


def list_current_slips(connection: Connection, vote_id: UUID) -> list[Slip]:
    """Return the slips of a vote's current count, in order of number."""
    clause = (
        "WHERE vote_id = %(vote_id)s AND reading = (SELECT readings FROM vote WHERE id = %(vote_id)s) "
        "ORDER BY number, entitlement_id"
    )
    return Slips.read(connection, clause, {"vote_id": vote_id})


def read_progress(connection: Connection, vote_id: UUID) -> Progress:
    """Return the progress of a vote's paper ballots before this unit of work."""
    # A confirmation between the two statements must not hide its envelopes from both.
    unconfirmed = count_unconfirmed(connection, vote_id)
    return Progress(unconfirmed + count_handed_in(connection, vote_id), count_settled(connection, vote_id))


def count_handed_in(connection: Connection, vote_id: UUID) -> int:
    """Return the number of envelopes that were handed in, without unconfirmed late ones."""
    return int(connection.scalar(_HANDED_IN, {"vote_id": vote_id}) or 0)


def count_unconfirmed(connection: Connection, vote_id: UUID) -> int:
    """Return the number of late envelopes that await a second clerk."""
    return int(connection.scalar(_UNCONFIRMED, {"vote_id": vote_id}) or 0)


def count_settled(connection: Connection, vote_id: UUID) -> int:
    """Return the number of slips that are settled in the current count."""
    return int(connection.scalar(_SETTLED, {"vote_id": vote_id}) or 0)


def list_envelopes(connection: Connection, vote: Vote) -> tuple[UUID, ...]:
    """Return the entitlements whose named slips were handed in; a secret vote has none."""
    return tuple(connection.scalars(_ENVELOPES, {"vote_id": vote.id})) if vote.mode is BallotMode.OPEN else ()


def has_entered_slips(connection: Connection, vote_id: UUID) -> bool:
    """Return whether any slip of a vote has been entered, which means the envelopes are open."""
    return bool(connection.scalar(_ANY, {"vote_id": vote_id}))


def count_papers(connection: Connection, vote: Vote) -> Papers:
    """Return the number of paper ballots counted, and whether they are marked as paper ballots.

    Paper ballots of a secret vote that were stored without the mark cannot be removed and entered again.
    """
    settled = count_settled(connection, vote.id)
    marked = vote.mode is BallotMode.OPEN or connection.scalar(_MARKED, {"vote_id": vote.id}) == settled
    return Papers(settled, marked=marked)


def sum_unentered_papers(connection: Connection, vote_id: UUID) -> Total:
    """Return the total of papers handed in but not yet entered; they count towards the quorum."""
    row = connection.execute(_WAITING, {"vote_id": vote_id}).one()
    return Total(heads=int(row[0]), area_hundredths_m2=int(row[1]))


class CorrectedHandIn(paper.CorrectedHandIn, frozen=True, kw_only=True):
    """A correction of a hand-in, its vote, and the clerk who made it."""

    vote_id: UUID
    by: UUID


class HandInCorrections(TableJournal[CorrectedHandIn], table=hand_in_correction):
    """The hand-ins that this unit of work undoes; each correction stays on record."""

    # Flushed before new hand-ins, so that an undone entitlement can be registered again in the same batch.
    flush_order: ClassVar[int] = -1

    def write_many(self, rows: list[CorrectedHandIn]) -> None:
        """Record the corrections, and delete their participations, open ballots and slips."""
        super().write_many(rows)
        for each in rows:
            for statement in _UNDO:
                params = {"vote_id": each.vote_id, "entitlement_id": each.entitlement_id}
                direct.execute(self.connection, statement, params)


def list_hand_in_corrections(connection: sa.Connection, vote_id: UUID) -> tuple[paper.CorrectedHandIn, ...]:
    """Return the hand-ins of a vote that were corrected, oldest first."""
    return tuple(fetch_values(connection, paper.CorrectedHandIn, _OF_VOTE, {"vote_id": vote_id}))


class HandOut(msgspec.Struct, frozen=True, kw_only=True):
    """A clerk's record of the total number of ballots handed out so far."""

    vote_id: UUID
    handed_out: int
    at: datetime
    by: UUID


class HandOuts(TableJournal[HandOut], table=hand_out):
    """The recorded hand-out totals; the latest one counts."""


def read_handed_out(connection: sa.Connection, vote_id: UUID) -> int | None:
    """Return how many ballots of a vote were handed out, or None if nobody has recorded it."""
    found: int | None = connection.scalar(_LATEST, {"vote_id": vote_id})
    return found
