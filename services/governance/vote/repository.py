"""Votes, objections, corrections and timelines in PostgreSQL."""

from datetime import datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa

from chassis.data.sql import fetch_values
from chassis.data.table_store import TableJournal, TableStore
from contracts.governance.views.votes import About, EarlierCount, EarlierNotice, VoteCorrection
from contracts.vocabulary import RollKind
from services.governance.vote.models import correction, objection, vote, vote_timeline
from services.governance.vote.results import Objection
from services.governance.vote.vote import ObjectionStatus, Vote

_DUE = sa.text(
    "SELECT id FROM vote WHERE (state = 'noticed' AND opens_at <= cell_now()) "
    "OR (state IN ('open', 'extended') AND closes_at <= cell_now()) "
    "OR (state = 'open' AND online_until <= cell_now() AND min_online_ballots > 0 AND destroyed IS NULL) "
    "OR (automatic AND state IN ('closed', 'counting', 'preliminary')) ORDER BY id"
)
_RUN_OFF = sa.text(
    "SELECT EXISTS (SELECT 1 FROM vote WHERE run_off_of = :vote_id "
    "AND state NOT IN ('failed_quorum', 'rejected', 'voided'))"
)
_FORM = sa.text("SELECT roll_kind FROM vote WHERE election_id = :election_id AND state = 'certified' LIMIT 1")
_SUCCESSOR = sa.text(
    "SELECT id FROM vote WHERE :vote_id IN (repeats, run_off_of) AND state <> 'voided' "
    "ORDER BY drafted_at DESC LIMIT 1"
)
_OBJECTED = sa.text(
    "SELECT count(*) FILTER (WHERE upheld IS NULL), max(answered_at) FILTER (WHERE upheld) "
    "FROM objection WHERE vote_id = :vote_id AND about = :about"
)
_UPHELD = sa.text(
    "SELECT id, reason FROM objection WHERE vote_id = :vote_id AND about = 'result' AND upheld "
    "AND answered_at >= :since ORDER BY answered_at DESC, id LIMIT 1"
)
_OF_VOTE = sa.text(
    "SELECT decided_at, decided_by, objection_id, reason, count, notice FROM vote_correction "
    "WHERE vote_id = :vote_id ORDER BY position"
)


class Votes(TableStore[UUID, Vote], table=vote, lock="UPDATE"):
    """The votes of one unit of work, locked, so that nobody can cast a ballot meanwhile."""

    flush_order: ClassVar[int] = -3

    def has_run_off(self, vote_id: UUID) -> bool:
        """Return whether an election had a valid or open run-off before this unit of work."""
        return bool(self.connection.scalar(_RUN_OFF, {"vote_id": vote_id}))

    def find_form(self, election_id: UUID) -> RollKind | None:
        """Return who voted in the certified rounds of an election; they all share one roll."""
        found = self.connection.scalar(_FORM, {"election_id": election_id})
        return None if found is None else RollKind(found)

    @staticmethod
    def list_due(connection: sa.Connection) -> list[UUID]:
        """Return the votes that are due for a timed step, or that are counted automatically."""
        return list(connection.scalars(_DUE))


class RunningVotes(TableStore[UUID, Vote], table=vote, lock="SHARE"):
    """Votes loaded for casting ballots, under a shared lock that keeps them from being closed."""


class UpheldObjection(NamedTuple):
    """An objection that was upheld, and the reason that was published."""

    objection_id: UUID | None = None
    reason: str | None = None


class ObjectionStore(TableStore[UUID, Objection], table=objection, lock="UPDATE"):
    """The objections of one unit of work, locked."""

    def read_status(self, vote_id: UUID, about: About) -> ObjectionStatus:
        """Summarise the objections to a roll or result, including unsaved new ones.

        Objections answered in this unit of work still count as open, so the caller has to try again.
        """
        row = self.connection.execute(_OBJECTED, {"vote_id": vote_id, "about": about.value}).one()
        made = sum(
            self._loaded[key] is None and (each.vote_id, each.about) == (vote_id, about)
            for key, each in {**self._kept, **self._staged}.items()
        )
        return ObjectionStatus(open=int(row[0]) + made, upheld_at=row[1])

    def find_upheld(self, vote_id: UUID, *, since: datetime | None) -> UpheldObjection:
        """Return the last objection to the result upheld since `since`; an empty value if none."""
        row = self.connection.execute(_UPHELD, {"vote_id": vote_id, "since": since}).one_or_none()
        return UpheldObjection() if row is None else UpheldObjection(*row)


class TimelineEntry(NamedTuple):
    """An entry in a vote's timeline."""

    vote_id: UUID
    at: datetime
    kind: str
    step: str
    state: str
    by: str


class Timeline(TableJournal[TimelineEntry], table=vote_timeline):
    """The timelines of votes."""


class Correction(VoteCorrection, frozen=True, kw_only=True):
    """A correction, and the vote that it belongs to."""

    vote_id: UUID


class Corrections(TableJournal[Correction], table=correction):
    """The corrections of votes; none is ever removed."""


def list_corrections(connection: sa.Connection, vote_id: UUID) -> tuple[VoteCorrection, ...]:
    """Return the corrections of a vote, oldest first."""
    return tuple(fetch_values(connection, VoteCorrection, _OF_VOTE, {"vote_id": vote_id}))


def snapshot_count(vote: Vote, *, digest: str | None) -> EarlierCount:
    """Return a snapshot of a vote's count, to keep on record when it is replaced."""
    assert vote.counted_at is not None, "only what was counted is counted again"
    return EarlierCount(
        counted_at=vote.counted_at,
        digest=digest,
        totals=vote.totals,
        outcome=vote.outcome,
        elected=vote.elected,
    )


def snapshot_notice(vote: Vote) -> EarlierNotice:
    """Return a snapshot of a vote's notice, to keep on record when it is replaced."""
    assert vote.opens_at is not None, "a vote that was announced has its times"
    assert vote.closes_at is not None, "a vote that was announced has its times"
    return EarlierNotice(
        title=vote.title,
        text=vote.text,
        opens_at=vote.opens_at,
        closes_at=vote.closes_at,
        extended_until=vote.extended_until,
    )


def find_successor(connection: sa.Connection, vote_id: UUID) -> UUID | None:
    """Return the latest vote that repeats a vote or is its run-off, leaving out those that were voided."""
    found: UUID | None = connection.scalar(_SUCCESSOR, {"vote_id": vote_id})
    return found
