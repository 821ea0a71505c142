"""Participations and open ballots in PostgreSQL; `ballot_box` has the secret ones."""

from datetime import datetime
from typing import Any, ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data import bulk, direct
from chassis.data.store import Change, Journal, Store
from chassis.data.table_store import TableStore
from contracts.governance.views.votes import BallotMode
from services.governance.vote.ballot import Ballot
from services.governance.vote.ballot_box import list_secret_ballots
from services.governance.vote.casting import OpenBallot, Participation
from services.governance.vote.models import open_ballot, participation
from services.governance.vote.vote import Vote

Key = tuple[UUID, UUID]
_NAMED = sa.text("""
SELECT id, vote_id, entitlement_id, area_hundredths_m2, choice, nonce, cast_by, cast_at, conflicting
FROM unnest(CAST(:votes AS uuid[]), CAST(:entitlements AS uuid[])) AS asked (vote_id, entitlement_id)
JOIN open_ballot USING (vote_id, entitlement_id) ORDER BY vote_id, entitlement_id, conflicting
""")
_COUNTED = sa.text(
    "SELECT id, choice, nonce, entitlement_id, area_hundredths_m2 FROM open_ballot b "
    "WHERE vote_id = :vote_id AND NOT EXISTS (SELECT 1 FROM open_ballot c WHERE c.conflicting "
    "AND (c.vote_id, c.entitlement_id) = (b.vote_id, b.entitlement_id))"
)
_QUARANTINED = sa.text("SELECT count(*) FROM open_ballot WHERE vote_id = :vote_id AND conflicting")
_FORGET_VOTERS = "DELETE FROM participation WHERE vote_id = %(vote_id)s"
# An open ballot that was entered again in the same transaction stays.
_TAKE_OUT = "DELETE FROM ballot WHERE vote_id = %(vote_id)s AND on_paper"
_TAKE_OUT_OPEN = (
    "DELETE FROM open_ballot b USING participation p WHERE b.vote_id = %(vote_id)s AND b.cast_at < %(at)s "
    "AND p.channel <> 'online' AND (p.vote_id, p.entitlement_id) = (b.vote_id, b.entitlement_id)"
)
# If both co-owners switch at once, the second finds only one ballot left, and does not delete it.
_LOCK = (
    "SELECT FROM participation WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s FOR UPDATE"
)
_TAKE_BACK = (
    "DELETE FROM open_ballot b WHERE vote_id = %(vote_id)s AND entitlement_id = %(entitlement_id)s "
    "AND cast_by = %(cast_by)s AND EXISTS (SELECT 1 FROM open_ballot o WHERE o.id <> b.id "
    "AND (o.vote_id, o.entitlement_id) = (b.vote_id, b.entitlement_id))"
)
_SETTLE = (
    "UPDATE open_ballot SET conflicting = false WHERE vote_id = %(vote_id)s "
    "AND entitlement_id = %(entitlement_id)s"
)


class Participations(TableStore[Key, Participation], table=participation, lock="UPDATE"):
    """The entitlements that were used, by vote and entitlement."""

    def save_many(self, changes: list[Change[Key, Participation]]) -> None:
        """Insert participations in id order.

        A second use of an entitlement fails the transaction, which is then retried.
        """
        super().save_many(sorted(changes, key=lambda change: str(change.new.entitlement_id)))


class OpenBallots(Store[Key, tuple[OpenBallot, ...]]):
    """Open (non-secret) ballots by vote and entitlement.

    An entitlement has at most one ballot, or two if its co-owners contradict each other.
    """

    def load_many(self, keys: list[Key]) -> dict[Key, tuple[OpenBallot, ...]]:
        """Read the ballots of these entitlements."""
        found: dict[Key, tuple[OpenBallot, ...]] = {}
        for row in self.connection.execute(_NAMED, _to_key_params(keys)).mappings():
            key = (row["vote_id"], row["entitlement_id"])
            cast = msgspec.convert({**row, "ballot": msgspec.convert(row, Ballot)}, OpenBallot)
            found[key] = (*found.get(key, ()), cast)
        return found

    def save_many(self, changes: list[Change[Key, tuple[OpenBallot, ...]]]) -> None:
        """Insert new ballots."""
        new = [each for change in changes for each in change.new[len(change.old or ()) :]]
        bulk.insert(self.connection, open_ballot, [_to_open_ballot_row(each) for each in new])

    def count_quarantined(self, vote_id: UUID) -> int:
        """Return the number of entitlements whose co-owners contradict each other."""
        return int(self.connection.scalar(_QUARANTINED, {"vote_id": vote_id}) or 0)


class CoOwnerAgreement(NamedTuple):
    """A co-owner's change of vote to agree with the other co-owner."""

    vote_id: UUID
    entitlement_id: UUID
    cast_by: UUID


class CoOwnerAgreements(Journal[CoOwnerAgreement]):
    """Resolves disagreements between co-owners, leaving one ballot for the entitlement."""

    def write_many(self, rows: list[CoOwnerAgreement]) -> None:
        """Delete the ballot of the co-owner who changed their mind; the other ballot counts."""
        for each in rows:
            for statement in (_LOCK, _TAKE_BACK, _SETTLE):
                direct.execute(self.connection, statement, each._asdict())


class CancelledParticipations(Journal[UUID]):
    """Deletes the record of who has voted, in the votes whose online ballots are being destroyed."""

    def write_many(self, rows: list[UUID]) -> None:
        """Delete that record for each of these votes, so that its voters can vote again at a ballot box."""
        for vote_id in rows:
            direct.execute(self.connection, _FORGET_VOTERS, {"vote_id": vote_id})


class PaperRecount(NamedTuple):
    """A vote whose paper ballots are to be entered again, from the time `at`."""

    vote_id: UUID
    at: datetime


class PaperRecounts(Journal[PaperRecount]):
    """Removes the paper ballots of votes whose slips are to be entered again."""

    # After the box of a count in the same batch has been emptied.
    flush_order: ClassVar[int] = 21

    def write_many(self, rows: list[PaperRecount]) -> None:
        """Delete the paper ballots; the slips keep their earlier entries."""
        for each in rows:
            for statement in (_TAKE_OUT, _TAKE_OUT_OPEN):
                direct.execute(self.connection, statement, each._asdict())


def list_ballots(connection: sa.Connection, vote: Vote) -> tuple[Ballot, ...]:
    """Return the ballots that count, in no particular order. Raises: VoteKeyMissing."""
    if vote.mode is BallotMode.SECRET:
        return tuple(each.ballot for each in list_secret_ballots(connection, vote.id))
    rows = connection.execute(_COUNTED, {"vote_id": vote.id}).mappings()
    return tuple(_build_ballot(**row) for row in rows)


def _build_ballot(*, choice: list[str], **fields: Any) -> Ballot:
    return Ballot(choice=tuple(choice), **fields)


def _to_key_params(keys: list[Key]) -> dict[str, list[UUID]]:
    """Return (vote, entitlement) keys as two parallel arrays, for use as SQL parameters."""
    return {"votes": [key[0] for key in keys], "entitlements": [key[1] for key in keys]}


def _to_open_ballot_row(each: OpenBallot) -> dict[str, object]:
    named = each.ballot
    return {
        "id": named.id,
        "vote_id": each.vote_id,
        "choice": named.choice,
        "nonce": named.nonce,
        "entitlement_id": named.entitlement_id,
        "area_hundredths_m2": named.area_hundredths_m2,
        "cast_by": each.cast_by,
        "cast_at": each.cast_at,
        "conflicting": each.conflicting,
    }
