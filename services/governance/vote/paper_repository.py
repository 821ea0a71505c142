"""Paper ballots in PostgreSQL."""

from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.table_store import TableStore
from contracts.governance.views.votes import BallotMode
from services.governance.vote.models import paper_slip
from services.governance.vote.paper import Slip
from services.governance.vote.tally import Total
from services.governance.vote.vote import Vote

_PROGRESS = sa.text(
    "SELECT (SELECT count(*) FROM participation WHERE vote_id = :vote_id AND channel <> 'online'), "
    "(SELECT count(*) FROM paper_slip s JOIN vote v ON v.id = s.vote_id "
    "WHERE s.vote_id = :vote_id AND s.settled AND s.reading = v.readings)"
)
_ANY = sa.text("SELECT EXISTS (SELECT 1 FROM paper_slip WHERE vote_id = :vote_id)")
_MARKED = sa.text(
    "SELECT count(*) FROM (SELECT vote_id, on_paper FROM ballot_box "
    "UNION ALL SELECT vote_id, on_paper FROM ballot) AS b WHERE vote_id = :vote_id AND on_paper"
)
# Settled slips of a secret vote are in the ballot box, and must not be linked to their envelopes.
_WAITING = sa.text("""
SELECT count(*), coalesce(sum(e.area_hundredths_m2), 0)
FROM participation p
JOIN vote v ON v.id = p.vote_id
JOIN roll_entry e ON e.roll_id = v.roll_id AND e.entitlement_id = p.entitlement_id
WHERE p.vote_id = :vote_id AND p.channel <> 'online' AND NOT EXISTS (
    SELECT 1 FROM open_ballot b WHERE (b.vote_id, b.entitlement_id) = (p.vote_id, p.entitlement_id))
""")


class Progress(NamedTuple):
    """The number of envelopes handed in, and the number of slips whose content is settled."""

    handed_in: int
    settled: int


class Papers(NamedTuple):
    """The number of paper ballots that were counted, and whether they can be told from the others."""

    papers: int
    marked: bool


class Slips(TableStore[UUID, Slip], table=paper_slip, lock="UPDATE"):
    """The slips of one unit of work, locked."""

    flush_order: ClassVar[int] = 1


def of_vote(connection: Connection, vote_id: UUID) -> list[Slip]:
    """Return the slips of a vote's present count by number."""
    clause = (
        "WHERE vote_id = %(vote_id)s AND reading = (SELECT readings FROM vote WHERE id = %(vote_id)s) "
        "ORDER BY number, entitlement_id"
    )
    return Slips.read(connection, clause, {"vote_id": vote_id})


def progress(connection: Connection, vote_id: UUID) -> Progress:
    """Return the progress of a vote's paper ballots before this unit of work."""
    row = connection.execute(_PROGRESS, {"vote_id": vote_id}).one()
    return Progress(int(row[0]), int(row[1]))


def any_entered(connection: Connection, vote_id: UUID) -> bool:
    """Return whether a slip of a vote has been entered: the envelopes are open."""
    return bool(connection.scalar(_ANY, {"vote_id": vote_id}))


def counted(connection: Connection, vote: Vote) -> Papers:
    """Return the paper ballots that were counted.

    Version 0.1.0 did not mark those of a secret vote, so they cannot be taken out to be read again.
    """
    settled = progress(connection, vote.id).settled
    marked = vote.mode is BallotMode.OPEN or connection.scalar(_MARKED, {"vote_id": vote.id}) == settled
    return Papers(settled, marked=marked)


def waiting(connection: Connection, vote_id: UUID) -> Total:
    """Return the papers that are not ballots yet but already count towards the quorum."""
    row = connection.execute(_WAITING, {"vote_id": vote_id}).one()
    return Total(heads=int(row[0]), area_hundredths_m2=int(row[1]))
