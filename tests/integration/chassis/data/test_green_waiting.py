"""Green threads that wait for PostgreSQL let others run, as in the processes of nameko."""

import json
import os
import subprocess
import sys

import pytest

from ops.cell import REPOSITORY
from tests.support.toy.cell import ToyCell

PROGRAM = """
import os
os.environ["PSYCOPG_WAIT_FUNC"] = "wait_selector"
import eventlet
eventlet.monkey_patch()
import json, sys, time
import sqlalchemy as sa
from chassis.data.engine import Database

hasty, database = Database(sys.argv[1], timeout_s=0.4), Database(sys.argv[1])
SLEEP, ECHO = sa.text("SELECT pg_sleep(0.5)"), sa.text("SELECT length(:given)")

def ask(database, statement, given=None):
    with database.reading() as connection:
        return connection.scalar(statement, given or {})

ask(database, SLEEP)
began = time.monotonic()
together = [eventlet.spawn(ask, database, SLEEP) for _ in range(5)]
[each.wait() for each in together]
seconds = time.monotonic() - began
large = ask(database, ECHO, {"given": "x" * 20_000_000})
try:
    with hasty.reading() as connection:
        connection.execute(sa.text("SET statement_timeout = 0"))
        connection.execute(SLEEP)
    late = ""
except sa.exc.OperationalError as error:
    late = str(error.orig)
print(json.dumps({"seconds": seconds, "large": large, "late": late}))
"""


@pytest.fixture(scope="module")
def answers(toy: ToyCell) -> dict[str, object]:
    """What a process with green threads has found."""
    command = [sys.executable, "-W", "ignore", "-c", PROGRAM, toy.database_url]
    environment = {**os.environ, "PYTHONPATH": str(REPOSITORY)}
    ran = subprocess.run(command, check=True, capture_output=True, timeout=60, env=environment)
    return json.loads(ran.stdout)


def test_five_statements_wait_at_the_same_time(answers: dict[str, object]) -> None:
    """One after the other they would take 2.5 s."""
    assert 0.5 <= answers["seconds"] < 1.5


def test_a_parameter_larger_than_the_sockets_buffer_arrives_whole(answers: dict[str, object]) -> None:
    assert answers["large"] == 20_000_000


def test_a_server_that_says_nothing_in_time_is_left(answers: dict[str, object]) -> None:
    assert answers["late"] == "the database did not answer in time"
