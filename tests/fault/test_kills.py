"""Each process is killed while cases are handled and people vote: nothing is lost, doubled or out of order.

Intake, dispatch and the gateway have a second process, which is killed too.
"""

import random
import threading
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, nullcontext
from datetime import timedelta
from http import HTTPStatus
from typing import Any, NamedTuple

import psycopg
import pytest
import requests

from demo.http_client import Client, RefusedError
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.reconfiguration import change_process_counts
from tests.support.cells import RunningCell, own_cell, start
from tests.support.toy.process import eventually
from tools.bench.votes import Committee, Voter, make_ballot, sign_in_voters
from tools.fault.checker import Verdict, read_and_check
from tools.fault.load.loops import REST, Loops, Pace
from tools.fault.load.participants import sign_in_participants

KILLED = (
    "intake",
    "relay",
    "dispatch-2",
    "intake-2",
    "dispatch",
    "notify",
    "governance",
    "gateway",
    "gateway-2",
    "rabbitmq",
    "postgres",
    "governance",
    "registry",
)
KILLED_DURING_BALLOTS = [each for each in KILLED if each in {"governance", "gateway", "rabbitmq", "postgres"}]
MORE = {"intake": 2, "dispatch": 2, "gateway": 2}
PACE = Pace(20.0, 16)
CASES_A_KILL, HOUSEHOLDS_A_KILL, VOTERS = 10, 3, 64
TIMEOUT_S = 300.0


class ConcurrentVoters:
    """Sixty-four people, each of whom casts a ballot for every household."""

    def __init__(self, port: int, committee: Committee, households: list[Voter]) -> None:
        self.committee, self.households = committee, households
        self.answers: Counter[str] = Counter()
        self.taken: Counter[str] = Counter()
        self._port, self._left = port, list(households)
        self._lock = threading.Lock()
        self._is_healed = threading.Event()

    @contextmanager
    def voting(self) -> Iterator[None]:
        """Vote for the next households; the block begins with the first answer, and heals its fault."""
        households = [self._left.pop() for _ in range(HOUSEHOLDS_A_KILL)]
        before = self.answers.total()
        self._is_healed.clear()
        with ThreadPoolExecutor(VOTERS) as pool:
            together = threading.Barrier(VOTERS + 1)
            votes = [pool.submit(self._vote, number, households, together) for number in range(VOTERS)]
            together.wait()
            eventually(lambda: self._answered() > before, every_s=0.01)
            try:
                yield
            finally:
                self._is_healed.set()
            for each in votes:
                each.result()

    def _answered(self) -> int:
        with self._lock:
            return self.answers.total()

    def _vote(self, number: int, households: list[Voter], together: threading.Barrier) -> None:
        together.wait()
        with closing(Client(LOOPBACK, self._port)) as client:
            for household in random.Random(number).sample(households, k=len(households)):
                self._cast(client, household, household.tokens[number % len(household.tokens)])

    def _cast(self, client: Client, household: Voter, token: str) -> None:
        """Send a ballot until the answer is definite."""
        ballot = make_ballot(household, random.choice(("yes", "no", "abstain")))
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
            # Repeating at once would take the CPU from the process that starts.
            self._is_healed.wait(random.uniform(5.0, 15.0))
            time.sleep(0.1)
        return self._count("never answered", household)

    def _count(self, answer: str, household: Voter) -> None:
        with self._lock:
            self.answers[answer] += 1
            if answer == "taken":
                self.taken[str(household.entitlement_id)] += 1


class AfterKills(NamedTuple):
    """The cell, what its clients did, and the checker's verdict on their histories."""

    cell: RunningCell
    loops: Loops
    voters: ConcurrentVoters
    verdict: Verdict

    @property
    def cases(self) -> int:
        return self.loops.tally.reported


@pytest.fixture(scope="module")
def after_kills(tmp_path_factory: pytest.TempPathFactory) -> Iterator[AfterKills]:
    """A cell in which every process was killed under load."""
    folder = tmp_path_factory.mktemp("histories")
    with own_cell("kills") as cell:
        running, port = start(cell), cell.ports["gateway"]
        change_process_counts(cell, Display(quiet=True), MORE)
        participants = sign_in_participants(cell)
        with (
            closing(Committee(port)) as committee,
            closing(Loops(port, participants, folder, on_delivery=lambda _accepted_at: None)) as loops,
        ):
            committee.open(lasts=timedelta(hours=2))
            most = HOUSEHOLDS_A_KILL * len(KILLED_DURING_BALLOTS)
            people = ConcurrentVoters(
                port, committee, sign_in_voters(cell, committee.vote_id, electors=2, most=most)
            )
            loops.start()
            for process in KILLED:
                _kill_under_load(running, process, loops, people)
            eventually(lambda: loops.tally.alive <= 0, within_s=TIMEOUT_S)
            verdict = read_and_check(folder, running.base, participants.dispatcher)
            yield AfterKills(running, loops, people, verdict)


def _kill_under_load(cell: RunningCell, process: str, loops: Loops, people: ConcurrentVoters) -> None:
    """Kill a process amid a burst of cases, and wait until the cell is healthy again."""
    enough = loops.tally.reported + CASES_A_KILL
    loops.set_pace(PACE)
    eventually(lambda: loops.tally.reported >= enough, within_s=TIMEOUT_S)
    with people.voting() if process in KILLED_DURING_BALLOTS else nullcontext():
        cell.kill(process)
        loops.set_pace(REST)
        with loops.paused():
            cell.wait_until_healthy(within_s=TIMEOUT_S)


def test_no_case_is_lost(after_kills: AfterKills) -> None:
    cell, loops, _, verdict = after_kills
    assert (loops.refusals(), loops.unexpected_answers) == ({}, {})
    assert verdict.counts == dict.fromkeys(verdict.counts, 0), verdict
    assert verdict.accepted == after_kills.cases >= len(KILLED) * CASES_A_KILL
    states = _rows(cell, "intake", "SELECT state, count(*) FROM cases GROUP BY state")
    assert states == [("archived", after_kills.cases)]


def test_no_step_is_doubled_or_out_of_order(after_kills: AfterKills) -> None:
    lives = _rows(
        after_kills.cell,
        "intake",
        "SELECT life, count(*) FROM (SELECT string_agg(step, ' ' ORDER BY position) AS life "
        "FROM case_timeline WHERE NOT late GROUP BY case_id) AS lives GROUP BY life",
    )
    steps = (
        "report classify work_order.offered work_order.signed work_order.completed "
        "pass_check record_satisfied archive"
    )
    assert lives == [(steps, after_kills.cases)]


@pytest.mark.parametrize("service", ["dispatch", "governance", "notify"])
def test_every_consumer_applied_every_event_once_and_in_order(after_kills: AfterKills, service: str) -> None:
    cell = after_kills.cell
    wanted = [(list(range(1, 8)), after_kills.cases)]
    query = (
        "SELECT sequences, count(*) FROM (SELECT array_agg(sequence ORDER BY position) AS sequences "
        "FROM inbox WHERE source = 'intake' GROUP BY aggregate) AS lines GROUP BY sequences"
    )
    until = time.monotonic() + 120
    while (found := _rows(cell, service, query)) != wanted and time.monotonic() < until:
        time.sleep(0.2)
    assert found == wanted


@pytest.mark.parametrize("process", ["intake", "intake-2", "dispatch", "dispatch-2"])
def test_each_process_has_had_a_share(after_kills: AfterKills, process: str) -> None:
    cell = after_kills.cell
    lines = requests.get(cell.metrics(process), timeout=10).text.splitlines()
    applied = [float(line.split()[-1]) for line in lines if line.startswith("qiaotou_inbox_applied_total{")]
    assert sum(applied) > 0


def test_nobody_got_a_message_twice(after_kills: AfterKills) -> None:
    cell = after_kills.cell
    doubled = _rows(
        cell,
        "notify",
        "SELECT person, event_id, template FROM message GROUP BY 1, 2, 3 HAVING count(*) > 1",
    )
    assert doubled == []
    messages = _rows(
        cell, "notify", "SELECT count(DISTINCT case_id) FROM message WHERE template = 'case.archived'"
    )
    assert messages == [(after_kills.cases,)]


@pytest.mark.parametrize("service", ["intake", "dispatch", "governance", "notify"])
def test_nothing_waits_and_nothing_is_parked(after_kills: AfterKills, service: str) -> None:
    cell = after_kills.cell
    until = time.monotonic() + 120
    query = "SELECT (SELECT count(*) FROM inbox_waiting), (SELECT count(*) FROM inbox_parked)"
    while (found := _rows(cell, service, query)) != [(0, 0)] and time.monotonic() < until:
        time.sleep(0.2)
    assert found == [(0, 0)]


def test_every_later_voter_is_told_that_the_household_has_voted(after_kills: AfterKills) -> None:
    people = after_kills.voters
    assert people.answers.keys() == {"taken", "participated"}
    assert people.answers.total() == VOTERS * len(people.households)


def test_every_household_has_one_ballot(after_kills: AfterKills) -> None:
    cell, people = after_kills.cell, after_kills.voters
    number = len(people.households)
    assert number >= 10
    assert set(people.taken.values()) == {1}
    assert _rows(cell, "governance", "SELECT count(*) FROM participation") == [(number,)]
    ballots = _rows(cell, "governance", "SELECT count(*), count(DISTINCT tag) FROM ballot_box")
    assert ballots == [(number, number)]
    assert people.committee.view()["participated"] == number


def test_no_command_log_contains_a_ballot(after_kills: AfterKills) -> None:
    query = "SELECT DISTINCT method FROM command_log WHERE method LIKE '%Ballot%'"
    assert _rows(after_kills.cell, "governance", query) == []


def _rows(cell: RunningCell, service: str, query: str) -> list[tuple[Any, ...]]:
    with psycopg.connect(cell.database(service)) as connection:
        return connection.execute(query).fetchall()  # type: ignore[arg-type]
