"""Voids the secret votes whose ballots a restore could not bring back, or cannot open.

Usage: `python -m services.governance.restored VOTE_ID …`, with the votes to check. Everybody on the roll of a
voided vote is notified.
"""

import sys
from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from services.governance.vote import results
from services.governance.vote.ballot_box import list_secret_ballots
from services.governance.vote.errors import VoteKeyMissing
from services.governance.vote.lifecycle import By
from services.governance.vote.persistence import save
from services.governance.vote.repository import Votes

SOURCE = "governance"
_ONLINE = sa.text("SELECT count(*) FROM participation WHERE vote_id = :vote_id AND channel = 'online'")


def void_if_ballots_lost(database: Database, vote_id: UUID) -> None:
    """Void a vote that still needs its ballots, if some are missing or cannot be decrypted.

    The vote is judged in the state in which it was restored, even if its time to close has passed since.
    """
    with database.writing(Context.for_system()) as uow:
        vote = uow.store(Votes).get(vote_id)
        voided = None if vote is None else results.void_for_lost_ballots(vote, now=uow.now)
        if voided is not None and not _has_every_online_ballot(uow.connection, vote_id):
            save(voided, uow, by=By.SYSTEM)


def _has_every_online_ballot(connection: sa.Connection, vote_id: UUID) -> bool:
    """Return whether there is a readable ballot for everybody who is recorded as having voted online."""
    try:
        ballots = list_secret_ballots(connection, vote_id)
    except VoteKeyMissing:
        return False
    online = int(connection.scalar(_ONLINE, {"vote_id": vote_id}) or 0)
    return sum(not each.on_paper for each in ballots) >= online


def main(arguments: Sequence[str]) -> int:
    """Check the votes named on the command line; return the exit code."""
    database = Database(Settings.from_env().database_url, source=SOURCE)
    try:
        for each in arguments:
            void_if_ballots_lost(database, UUID(each))
    finally:
        database.close()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
