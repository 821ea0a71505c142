"""Each process is killed while cases are handled: none is lost, doubled or out of order.

Intake, dispatch and the gateway have a second process, which is killed too.
"""

import threading
import time
from collections.abc import Iterator
from typing import Any

import psycopg
import pytest
import requests

from bench.loop import Loops, Tally
from bench.participants import DEPARTMENT, sign_in_participants
from ops.ports import LOOPBACK
from ops.runtime.department_settings import settings
from ops.runtime.display import Display
from ops.upgrade.rollout import change_process_counts
from tests.support.cells import RunningCell, own_cell, start

CASES = 200
KILLED = (
    "gateway",
    "intake",
    "relay",
    "dispatch-2",
    "intake-2",
    "dispatch",
    "gateway-2",
    "rabbitmq",
    "notify",
    "governance",
    "postgres",
    "registry",
)
MORE = {"intake": 2, "dispatch": 2, "gateway": 2}
PASSWORD = "qiaotou-demo-2012"


@pytest.fixture(scope="module")
def after_kills() -> Iterator[tuple[RunningCell, Tally]]:
    """A cell in which every process was killed once while 200 cases were handled."""
    with own_cell("kills") as cell:
        running = start(cell)
        # Before the cases: on a busy machine they would all be archived before the first kill.
        change_process_counts(cell, Display(quiet=True), MORE)
        port = cell.ports["gateway"]
        participants = sign_in_participants(LOOPBACK, port, PASSWORD, settings(cell, DEPARTMENT))
        loops = Loops(LOOPBACK, port, participants, total=CASES, in_flight=24, retry_for_s=300.0)
        killer = threading.Thread(target=_kill_each_once, args=(running, loops.tally), daemon=True)
        killer.start()
        tally = loops.run(within_s=900)
        killer.join(timeout=300)
        running.wait_until_healthy(within_s=180)
        yield running, tally


def _kill_each_once(cell: RunningCell, tally: Tally) -> None:
    """Spread the kills evenly over the run, by the number of archived cases."""
    for number, process in enumerate(KILLED):
        until = time.monotonic() + 180
        while len(tally.ended) < number * CASES // (len(KILLED) + 1) and time.monotonic() < until:
            time.sleep(0.05)
        cell.kill(process)


def test_no_case_is_lost(after_kills: tuple[RunningCell, Tally]) -> None:
    cell, tally = after_kills
    assert (len(tally.ended), tally.errors) == (CASES, [])
    states = _rows(cell, "intake", "SELECT state, count(*) FROM cases GROUP BY state")
    assert states == [("archived", CASES)]


def test_no_step_is_doubled_or_out_of_order(after_kills: tuple[RunningCell, Tally]) -> None:
    cell, _ = after_kills
    lives = _rows(
        cell,
        "intake",
        "SELECT life, count(*) FROM (SELECT string_agg(step, ' ' ORDER BY position) AS life "
        "FROM case_timeline WHERE NOT late GROUP BY case_id) AS lives GROUP BY life",
    )
    steps = (
        "report classify work_order.offered work_order.signed work_order.completed "
        "pass_check record_satisfied archive"
    )
    assert lives == [(steps, CASES)]


@pytest.mark.parametrize("service", ["dispatch", "governance", "notify"])
def test_every_consumer_applied_every_event_once_and_in_order(
    after_kills: tuple[RunningCell, Tally], service: str
) -> None:
    cell, _ = after_kills
    wanted = [(list(range(1, 8)), CASES)]
    query = (
        "SELECT sequences, count(*) FROM (SELECT array_agg(sequence ORDER BY position) AS sequences "
        "FROM inbox WHERE source = 'intake' GROUP BY aggregate) AS lines GROUP BY sequences"
    )
    until = time.monotonic() + 120
    while (found := _rows(cell, service, query)) != wanted and time.monotonic() < until:
        time.sleep(0.2)
    assert found == wanted


@pytest.mark.parametrize("process", ["intake", "intake-2", "dispatch", "dispatch-2"])
def test_each_process_has_had_a_share(after_kills: tuple[RunningCell, Tally], process: str) -> None:
    cell, _ = after_kills
    lines = requests.get(cell.metrics(process), timeout=10).text.splitlines()
    applied = [float(line.split()[-1]) for line in lines if line.startswith("qiaotou_inbox_applied_total{")]
    assert sum(applied) > 0


def test_nobody_got_a_message_twice(after_kills: tuple[RunningCell, Tally]) -> None:
    cell, _ = after_kills
    doubled = _rows(
        cell,
        "notify",
        "SELECT person, event_id, template FROM message GROUP BY 1, 2, 3 HAVING count(*) > 1",
    )
    assert doubled == []
    messages = _rows(
        cell, "notify", "SELECT count(DISTINCT case_id) FROM message WHERE template = 'case.archived'"
    )
    assert messages == [(CASES,)]


@pytest.mark.parametrize("service", ["intake", "dispatch", "governance", "notify"])
def test_nothing_waits_and_nothing_is_parked(after_kills: tuple[RunningCell, Tally], service: str) -> None:
    cell, _ = after_kills
    until = time.monotonic() + 120
    query = "SELECT (SELECT count(*) FROM inbox_waiting), (SELECT count(*) FROM inbox_parked)"
    while (found := _rows(cell, service, query)) != [(0, 0)] and time.monotonic() < until:
        time.sleep(0.2)
    assert found == [(0, 0)]


def _rows(cell: RunningCell, service: str, query: str) -> list[tuple[Any, ...]]:
    with psycopg.connect(cell.database(service)) as connection:
        return connection.execute(query).fetchall()  # type: ignore[arg-type]
