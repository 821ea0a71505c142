"""What was corrected in votes, by whose decision, and what stood there before."""

from uuid import UUID

import sqlalchemy as sa

from chassis.data import direct
from chassis.data.table_store import TableJournal
from contracts.governance.views.votes import EarlierCount, EarlierNotice, VoteCorrection
from services.governance.vote.models import correction
from services.governance.vote.vote import Vote

_OF_VOTE = (
    "SELECT decided_at, decided_by, objection_id, reason, count, notice FROM vote_correction "
    "WHERE vote_id = %(vote_id)s ORDER BY position"
)


class Correction(VoteCorrection, frozen=True, kw_only=True):
    """A correction, and the vote that it belongs to."""

    vote_id: UUID


class Corrections(TableJournal[Correction], table=correction):
    """The corrections of votes; none is ever removed."""


def of_vote(connection: sa.Connection, vote_id: UUID) -> tuple[VoteCorrection, ...]:
    """Return the corrections of a vote, oldest first."""
    return tuple(direct.values(connection, VoteCorrection, _OF_VOTE, {"vote_id": vote_id}))


def count_of(vote: Vote, *, digest: str | None) -> EarlierCount:
    """Return the count of a vote that is about to be replaced."""
    assert vote.counted_at is not None, "only what was counted is counted again"
    return EarlierCount(
        counted_at=vote.counted_at,
        digest=digest,
        totals=vote.totals,
        outcome=vote.outcome,
        elected=vote.elected,
    )


def notice_of(vote: Vote) -> EarlierNotice:
    """Return the notice of a vote that is about to be replaced."""
    assert vote.opens_at is not None, "a vote that was announced has its times"
    assert vote.closes_at is not None, "a vote that was announced has its times"
    return EarlierNotice(
        title=vote.title,
        text=vote.text,
        opens_at=vote.opens_at,
        closes_at=vote.closes_at,
        extended_until=vote.extended_until,
    )
