"""Secret ballots in PostgreSQL: sealed in `ballot_box` until the count, and then in `ballot`.

A row of the box shares its transaction with the voter's participation, so only the key keeps it secret.
See ADR 0108.
"""

import time
from collections.abc import Iterable
from contextlib import suppress
from datetime import timedelta
from secrets import SystemRandom
from typing import ClassVar, NamedTuple
from uuid import UUID

import sqlalchemy as sa
import structlog
from cryptography.exceptions import InvalidTag

from chassis.crypto.vote_keys import load_vote_keys
from chassis.data import bulk, direct
from chassis.data.engine import Database
from chassis.data.store import Change, Journal, Store
from chassis.data.unit_of_work import UnitOfWork
from services.governance.vote import models
from services.governance.vote.ballot import Ballot
from services.governance.vote.errors import BallotExists, VoteKeyMissing
from services.governance.vote.sealing import SealedBallot, generate_key, seal, unseal
from services.governance.vote.vote import Vote

log = structlog.get_logger()

# Without a backup that holds the count, a key lasts this long. It leaves an hour of the promised day.
KEY_GRACE = timedelta(hours=23)
_ANY_SEALED = "SELECT sealed FROM ballot_box WHERE vote_id = %(vote_id)s LIMIT 1"
_TAGGED = "SELECT sealed FROM ballot_box WHERE vote_id = %(vote_id)s AND tag = %(tag)s"
# One statement, since a reader that has not locked the vote may meet its count.
_ALL = (
    "SELECT id, choice, nonce, on_paper, NULL AS sealed FROM ballot WHERE vote_id = %(vote_id)s "
    "UNION ALL SELECT NULL, NULL, NULL, NULL, sealed FROM ballot_box WHERE vote_id = %(vote_id)s"
)
_DELETE_CLEAR = "DELETE FROM ballot WHERE vote_id = %(vote_id)s"
_EMPTY_BOX = (
    "DELETE FROM ballot_box WHERE vote_id = %(vote_id)s",
    "UPDATE vote SET box_emptied_at = cell_now() WHERE id = %(vote_id)s AND box_emptied_at IS NULL",
)
_KEY_USES = sa.text("""
SELECT id, cell_now() - box_emptied_at AS unused_for,
    EXISTS (SELECT FROM ballot_box WHERE vote_id = vote.id)
    OR (box_emptied_at IS NULL AND state IN ('noticed', 'open', 'extended')) AS is_needed
FROM vote WHERE id = ANY(:ids)
""")
_rng = SystemRandom()


class ClearBallot(NamedTuple):
    """A secret ballot that is not sealed; `on_paper` is None for rows that predate that column."""

    vote_id: UUID
    ballot: Ballot
    on_paper: bool | None = False


class _CastingKeys(Store[UUID, bytes]):
    """The keys that new ballots are sealed with, by vote."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, bytes]:
        """Return each vote's key, creating and storing one for an empty box. Raises: VoteKeyMissing."""
        return {vote_id: self._load(vote_id) for vote_id in keys}

    def _load(self, vote_id: UUID) -> bytes:
        earlier = direct.rows(self.connection, _ANY_SEALED, {"vote_id": vote_id})
        if not earlier:
            return load_vote_keys().add(vote_id, generate_key())
        # Try the key on a stored ballot, so that a lost key is noticed now and not at the count.
        key = load_vote_keys().read(vote_id) or b""
        _unseal_all([sealed for (sealed,) in earlier], vote_id, key)
        return key


class _SealedBallots(Store[tuple[UUID, bytes], SealedBallot]):
    """Sealed ballots by vote and tag."""

    def load_many(self, keys: list[tuple[UUID, bytes]]) -> dict[tuple[UUID, bytes], SealedBallot]:
        """Read the ballots that have these tags."""
        return {
            (vote_id, tag): SealedBallot(vote_id, tag, sealed)
            for vote_id, tag in keys
            for (sealed,) in direct.rows(self.connection, _TAGGED, {"vote_id": vote_id, "tag": tag})
        }

    def save_many(self, changes: list[Change[tuple[UUID, bytes], SealedBallot]]) -> None:
        """Insert new ballots in the random order of their tags."""
        new = sorted(change.new for change in changes)
        bulk.insert(self.connection, models.ballot_box, [each._asdict() for each in new])


class PaperBallots(Journal[ClearBallot]):
    """The ballots that clerks enter from slips, which name no voter, once a secret vote has closed."""

    def write_many(self, rows: list[ClearBallot]) -> None:
        """Insert the ballots."""
        _insert_shuffled(self.connection, rows)


class _EmptiedBox(NamedTuple):
    """A box to empty. Its ballots are decrypted and kept if `is_opened`, and otherwise deleted unread."""

    vote_id: UUID
    is_opened: bool


class _EmptiedBoxes(Journal[_EmptiedBox]):
    """The boxes that this unit of work empties; their votes are locked against new ballots."""

    flush_order: ClassVar[int] = 20

    def write_many(self, rows: list[_EmptiedBox]) -> None:
        """Delete each box's sealed ballots. If the box `is_opened`, store them decrypted first."""
        for vote_id, is_opened in rows:
            if is_opened:
                ballots = list_secret_ballots(self.connection, vote_id)
                # Store the paper ballots again too, so that both kinds are shuffled together.
                direct.execute(self.connection, _DELETE_CLEAR, {"vote_id": vote_id})
                _insert_shuffled(self.connection, ballots)
            for statement in _EMPTY_BOX:
                direct.execute(self.connection, statement, {"vote_id": vote_id})


def put_sealed(ballot: Ballot, vote: Vote, uow: UnitOfWork) -> None:
    """Seal a ballot and put it into its vote's box. Raises: VoteKeyMissing, BallotExists."""
    key = uow.store(_CastingKeys).get(vote.id)
    assert key is not None, "a key is found or made"
    sealed = seal(ballot, vote, key)
    box = uow.store(_SealedBallots)
    if box.get((vote.id, sealed.tag)) is not None:
        raise BallotExists
    box.put((vote.id, sealed.tag), sealed)


def open_box(vote_id: UUID, uow: UnitOfWork) -> None:
    """Have a vote's sealed ballots decrypted for good when this unit of work is saved.

    They move from `ballot_box` to `ballot`, shuffled with the paper ballots so that their order reveals no
    voter. The caller must have locked the vote, so that no ballot arrives meanwhile.
    """
    uow.store(_EmptiedBoxes).append(_EmptiedBox(vote_id, is_opened=True))


def destroy_unopened(vote_id: UUID, uow: UnitOfWork) -> None:
    """Delete a locked vote's sealed ballots unread. Its key is destroyed later, as after a count."""
    uow.store(_EmptiedBoxes).append(_EmptiedBox(vote_id, is_opened=False))


def list_secret_ballots(connection: sa.Connection, vote_id: UUID) -> list[ClearBallot]:
    """Return all of a vote's ballots, decrypting sealed ones in memory only. Raises: VoteKeyMissing."""
    rows = direct.rows(connection, _ALL, {"vote_id": vote_id})
    found = [
        ClearBallot(vote_id, Ballot(id=ballot_id, choice=tuple(choice), nonce=nonce), on_paper)
        for ballot_id, choice, nonce, on_paper, sealed in rows
        if sealed is None
    ]
    still_sealed = [sealed for *_, sealed in rows if sealed is not None]
    if still_sealed:
        # A missing key is tried as an empty one, which raises VoteKeyMissing as a wrong key does.
        key = load_vote_keys().read(vote_id) or b""
        found += [ClearBallot(vote_id, each) for each in _unseal_all(still_sealed, vote_id, key)]
    return found


def _unseal_all(sealed: Iterable[bytes], vote_id: UUID, key: bytes) -> list[Ballot]:
    try:
        return [unseal(each, vote_id, key) for each in sealed]
    except InvalidTag, ValueError:
        log.error("vote.key_missing", vote_id=str(vote_id))  # noqa: TRY400 - the trace would add nothing
        raise VoteKeyMissing from None


def _insert_shuffled(connection: sa.Connection, ballots: list[ClearBallot]) -> None:
    """Insert unsealed ballots in random order, so that their order in the table reveals no voter."""
    rows = [
        {"vote_id": vote_id, "id": each.id, "choice": each.choice, "nonce": each.nonce, "on_paper": on_paper}
        for vote_id, each, on_paper in ballots
    ]
    _rng.shuffle(rows)
    bulk.insert(connection, models.ballot, rows)


def destroy_spent_keys(database: Database) -> None:
    """Destroy the ballot key of each vote that has not needed it for about a day (`KEY_GRACE`).

    A backup may destroy such a key sooner. Only committed data is read, so a key is never destroyed before
    its ballots are stored decrypted. If a restore has removed a vote, its key is kept for a day too, in case
    the wrong backup was restored.
    """
    keys = load_vote_keys()
    if not (held := keys.list_votes()):
        return
    with database.reading() as connection:
        uses = {row.id: row for row in connection.execute(_KEY_USES, {"ids": held})}
    for vote_id in held:
        use = uses.get(vote_id)
        # A backup or another process may be destroying it too.
        with suppress(FileNotFoundError):
            age = timedelta(seconds=time.time() - keys.get_path(vote_id).stat().st_mtime)
            # If the vote is gone or its box was never emptied, count from the time of the key's file.
            unused_for = age if use is None or use.unused_for is None else use.unused_for
            is_needed = use is not None and use.is_needed
            if not is_needed and unused_for >= KEY_GRACE:
                keys.destroy(vote_id)
                log.info("vote.key_destroyed", vote_id=str(vote_id))
