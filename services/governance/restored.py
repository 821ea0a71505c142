"""Voids the secret votes whose ballots a restore could not bring back.

Usage: `python -m services.governance.restored VOTE_ID …`. Everybody on the rolls of these votes is notified.
"""

import sys
from collections.abc import Sequence
from uuid import UUID

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from services.governance.vote import results
from services.governance.vote.ballots import BallotShuffles
from services.governance.vote.lifecycle import By
from services.governance.vote.persistence import save
from services.governance.vote.repository import Votes

SOURCE = "governance"


def void_vote(database: Database, vote_id: UUID) -> None:
    """Void a vote in its restored state, without first taking the timed steps that have become due."""
    with database.writing(Context.for_system()) as uow:
        vote = uow.store(Votes).get(vote_id)
        step = None if vote is None else results.void_for_lost_ballots(vote, now=uow.now)
        if step is not None:
            uow.store(BallotShuffles).append(vote_id)
            save(step, uow, by=By.SYSTEM)


def main(arguments: Sequence[str]) -> int:
    """Void the votes named on the command line; return the exit code."""
    database = Database(Settings.from_env().database_url, source=SOURCE)
    try:
        for each in arguments:
            void_vote(database, UUID(each))
    finally:
        database.close()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
