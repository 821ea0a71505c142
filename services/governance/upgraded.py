"""Seals the secret ballots that a release up to 0.5.0 has left in its database or beside its backup.

Usage: `python -m services.governance.upgraded`, after the migrations and before the service starts.
"""

from contextlib import closing

import msgspec
import sqlalchemy as sa

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from services.governance.vote.ballot import Ballot
from services.governance.vote.ballot_box import put_sealed
from services.governance.vote.repository import Votes

_WAITING = sa.text("SELECT id, vote_id, choice, nonce FROM clear_ballot")
# Unlike DELETE, it leaves no dead rows.
_EMPTY = sa.text("TRUNCATE clear_ballot")


def seal_clear_ballots(database: Database) -> None:
    """Encrypt the ballots in the table `clear_ballot` into their votes' boxes, and empty that table.

    An older release has left them there unencrypted. All of it happens in one transaction.
    """
    with database.writing(Context.for_system()) as uow:
        for row in uow.connection.execute(_WAITING).mappings().all():
            vote = uow.store(Votes).get(row["vote_id"])
            assert vote is not None, "a vote is never removed"
            put_sealed(msgspec.convert(row, Ballot), vote, uow)
        uow.connection.execute(_EMPTY)


if __name__ == "__main__":
    with closing(Database(Settings.from_env().database_url, source="governance")) as opened:
        seal_clear_ballots(opened)
