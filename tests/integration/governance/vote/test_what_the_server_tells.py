"""What PostgreSQL itself writes down beside the tables: its log, its dumps, its statistics."""

from collections.abc import Iterator
from datetime import timedelta

import psycopg
import pytest

from chassis.crypto.signing import SigningKey
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from contracts.governance.commands.votes import CastBallot
from ops.cell import Cell
from ops.servers.postgres import PostgresServer
from services.governance.vote.bundle import timers as signing
from tests.support.messages import rows
from tests.support.traces import Trace, any_in, files_of, files_with, read_files, tables_with
from tests.support.voting import ask, count, open_vote
from tests.unit.governance.a_vote import a_ballot, elector

pytestmark = pytest.mark.slow

VOTERS = 12


@pytest.fixture
def cast() -> list[CastBallot]:
    """Ballots that no other test has left on the shared server."""
    return [a_ballot(number, "yes") for number in range(VOTERS)]


@pytest.fixture
def voted(database: Database, cast: list[CastBallot]) -> Iterator[Database]:
    open_vote(database, count=VOTERS)
    for number, each in enumerate(cast):
        ask(database, each, by=elector(number))
    yield database
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def test_until_the_count_no_file_of_the_server_has_a_ballot(
    voted: Database, cast: list[CastBallot], postgres: PostgresServer, server_cell: Cell
) -> None:
    with psycopg.connect(postgres.url, autocommit=True) as connection:
        connection.execute("CHECKPOINT")
    # The control: what is stored of a ballot is found.
    stored = rows(voted, "SELECT sealed FROM ballot_box")
    log, everything = (
        read_files(postgres.data / "pg_wal"),
        read_files(postgres.data / "base", server_cell.logs),
    )
    for content in (log, everything):
        assert any(bytes(sealed) in content for (sealed,) in stored)
        assert not any_in(content, map(Trace.of, cast))


def test_once_it_is_over_ballots_stand_among_ballots_and_in_the_bundle_alone(
    voted: Database, cast: list[CastBallot], postgres: PostgresServer, server_cell: Cell
) -> None:
    count(voted)
    signing.sign_all(voted, SigningKey("ab" * 32, district="140303"))
    ballots = [Trace.of(each) for each in cast]
    url = voted.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    assert tables_with(url, ballots) == {"ballot", "bundle_part"}
    with psycopg.connect(postgres.url, autocommit=True) as connection:
        connection.execute("CHECKPOINT")
    own = files_of(url, "ballot", "bundle_part")
    # What is searched for is found where it is told.
    assert files_with(server_cell.folder, ballots) != []
    assert files_with(server_cell.folder, ballots, but=own) == []


@pytest.mark.parametrize("setting", ["log_error_verbosity", "log_statement", "track_commit_timestamp"])
def test_the_server_keeps_no_statements_and_no_times_of_commits(database: Database, setting: str) -> None:
    expected = {"log_error_verbosity": "terse", "log_statement": "none", "track_commit_timestamp": "off"}
    assert rows(database, f"SHOW {setting}") == [(expected[setting],)]
