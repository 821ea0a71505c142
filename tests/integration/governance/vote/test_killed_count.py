"""A process that counts a secret vote is killed at each write; no ballot is lost or counted twice."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from uuid import UUID

import psycopg
import pytest

from chassis.crypto.vote_keys import VoteKeys
from chassis.data.engine import Database
from contracts.governance.commands import votes as asks
from ops.cell import REPOSITORY
from ops.waiting import wait_until
from services.governance.vote import timers
from services.governance.vote.ballot_box import destroy_spent_keys
from tests.support.messages import rows
from tests.support.patience import patient_database
from tests.support.voting import ask, open_vote, pass_time, step, view
from tests.unit.governance.a_vote import DAY, VOTE, a_ballot, elector

pytestmark = pytest.mark.slow

CAST = [a_ballot(number, "yes" if number % 3 else "no") for number in range(12)]
FINISH = asks.FinishCount(command_id=UUID(int=7), vote_id=VOTE)
_WAIT = """
CREATE FUNCTION wait_for_kill() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN PERFORM pg_advisory_xact_lock(7); RETURN NULL; END $$
"""
_WAITING = "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objid = 7 AND NOT granted"
# Where the process is when it is killed, and whether its count is then committed.
STEPS = [
    ("TRIGGER pause AFTER UPDATE OF state ON vote", False),
    ("TRIGGER pause AFTER INSERT ON command_log", False),
    ("TRIGGER pause BEFORE INSERT ON ballot", False),
    ("TRIGGER pause AFTER INSERT ON ballot", False),
    ("TRIGGER pause AFTER DELETE ON ballot_box", False),
    ("TRIGGER pause AFTER UPDATE OF box_emptied_at ON vote", False),
    ("CONSTRAINT TRIGGER pause AFTER DELETE ON ballot_box INITIALLY DEFERRED FOR EACH ROW", True),
]


@contextmanager
def count_paused(database: Database, trigger: str) -> Iterator[None]:
    """Let another process count until the trigger fires, and kill it at the end of the block."""
    url = database.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(_WAIT)
        try:
            connection.execute(f"CREATE {trigger} EXECUTE FUNCTION wait_for_kill()".encode())
            connection.execute("SELECT pg_advisory_lock(7)")
            command = [sys.executable, "-m", __spec__.name]
            with subprocess.Popen(command, cwd=REPOSITORY, env=os.environ | {"URL": url}) as process:
                try:
                    assert wait_until(lambda: bool(connection.execute(_WAITING).fetchall()), seconds=120)
                    yield
                finally:
                    process.kill()
        finally:
            connection.execute("SELECT pg_advisory_unlock_all()")
            # This waits for the end of the killed process's transaction.
            connection.execute("SELECT FROM vote FOR UPDATE")
            connection.execute("DROP FUNCTION wait_for_kill CASCADE")


def test_a_count_that_is_killed_at_any_step_is_whole_or_absent(
    database: Database, vote_keys: VoteKeys
) -> None:
    open_vote(database)
    for number, each in enumerate(CAST):
        ask(database, each, by=elector(number))
    pass_time(database, 2 * DAY)
    timers.run_all(database)
    step(database, asks.BeginCount)
    os.utime(vote_keys.get_path(VOTE), (0, 0))
    stored = "SELECT (SELECT count(*) FROM ballot_box), (SELECT count(*) FROM ballot), state FROM vote"
    for trigger, is_committed in STEPS:
        with count_paused(database, trigger):
            pass_time(database, 2 * DAY)
            destroy_spent_keys(database)
        assert vote_keys.list_votes() == [VOTE], trigger
        assert rows(database, stored) == [(0, 12, "preliminary") if is_committed else (12, 0, "counting")]
    destroy_spent_keys(database)
    assert vote_keys.list_votes() == []
    # The committee has had no answer, and its page repeats the command.
    assert ask(database, FINISH)[0]["state"] == "preliminary"
    assert rows(database, "SELECT id FROM ballot ORDER BY id") == sorted((each.ballot_id,) for each in CAST)
    assert view(database).state == "preliminary"
    assert rows(database, "SELECT totals -> 'options' FROM vote") == [({"yes": 8, "no": 4, "abstain": 0},)]


if __name__ == "__main__":
    ask(patient_database(os.environ["URL"], source="governance"), FINISH)
