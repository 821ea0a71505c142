"""People vote several times for each household while processes are killed: each has one ballot."""

import random
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from http import HTTPStatus
from typing import Any

import psycopg
import pytest

from bench.votes import Committee, Voter, a_ballot, run_in_threads, voters
from demo.http_client import Client, RefusedError
from ops.ports import LOOPBACK
from tests.support.cells import RunningCell, own_cell, start

ATTEMPTS_AT_A_TIME, HOUSEHOLDS = 64, 40
KILLED = ("governance", "gateway", "postgres", "governance", "rabbitmq")
TIMEOUT_S = 300.0


class ConcurrentVoters:
    """Sixty-four people, each of whom casts a ballot for every household."""

    def __init__(self, cell: RunningCell, committee: Committee, households: list[Voter]) -> None:
        self.cell, self.committee, self.households = cell, committee, households
        self.answers: Counter[str] = Counter()
        self.taken: Counter[str] = Counter()
        self._lock = threading.Lock()

    def run(self) -> None:
        """Return when every ballot was answered."""
        killer = threading.Thread(target=self._kill, daemon=True)
        killer.start()
        run_in_threads(lambda number=number: self._vote(number) for number in range(ATTEMPTS_AT_A_TIME))
        killer.join(timeout=TIMEOUT_S)

    def _vote(self, number: int) -> None:
        order = random.Random(number).sample(self.households, k=len(self.households))
        with closing(Client(LOOPBACK, self.cell.cell.ports["gateway"])) as client:
            for household in order:
                self._cast(client, household, household.tokens[number % len(household.tokens)])

    def _cast(self, client: Client, household: Voter, token: str) -> None:
        """Send a ballot until the answer is definite."""
        ballot = a_ballot(household, random.choice(("yes", "no", "abstain")))
        until = time.monotonic() + TIMEOUT_S
        while time.monotonic() < until:
            try:
                client.post(f"{self.committee.path}/ballots", ballot, token=token)
            except RefusedError as error:
                if error.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                    return self._count(error.code, household)
            except OSError:
                pass
            else:
                return self._count("taken", household)
            client.close()
            time.sleep(0.1)
        return self._count("never answered", household)

    def _count(self, answer: str, household: Voter) -> None:
        with self._lock:
            self.answers[answer] += 1
            if answer == "taken":
                self.taken[str(household.entitlement_id)] += 1

    def _kill(self) -> None:
        """Spread the kills evenly over the run, by the number of answers."""
        total = ATTEMPTS_AT_A_TIME * len(self.households)
        for number, process in enumerate(KILLED, start=1):
            until = time.monotonic() + TIMEOUT_S
            while sum(self.answers.values()) < number * total // (len(KILLED) + 2):
                if time.monotonic() > until:
                    return
                time.sleep(0.02)
            self.cell.kill(process)


@pytest.fixture(scope="module")
def voting() -> Iterator[ConcurrentVoters]:
    """A cell in which everybody has voted for every household while processes were killed."""
    with own_cell("votes") as cell:
        running = start(cell)
        with closing(Committee(cell.ports["gateway"])) as committee:
            committee.open(lasts=timedelta(hours=2))
            made = ConcurrentVoters(
                running, committee, voters(cell, committee.vote_id, electors=2, most=HOUSEHOLDS)
            )
            made.run()
            running.wait_until_healthy(within_s=180)
            yield made


def rows(voting: ConcurrentVoters, query: str) -> list[Any]:
    with psycopg.connect(voting.cell.database("governance")) as connection:
        return connection.execute(query).fetchall()  # type: ignore[arg-type]


def test_every_later_voter_is_told_that_the_household_has_voted(voting: ConcurrentVoters) -> None:
    assert voting.answers.keys() == {"taken", "participated"}
    assert voting.answers.total() == ATTEMPTS_AT_A_TIME * len(voting.households)


def test_every_household_has_one_ballot(voting: ConcurrentVoters) -> None:
    number = len(voting.households)
    assert number >= 10
    assert set(voting.taken.values()) == {1}
    assert rows(voting, "SELECT count(*) FROM participation") == [(number,)]
    assert rows(voting, "SELECT count(*), count(DISTINCT id) FROM ballot_box") == [(number, number)]
    assert voting.committee.view()["participated"] == number


def test_no_command_log_contains_a_ballot(voting: ConcurrentVoters) -> None:
    assert rows(voting, "SELECT DISTINCT method FROM command_log WHERE method LIKE '%Ballot%'") == []
