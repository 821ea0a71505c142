"""Processes that are stopped, killed, or stand beside each other: nothing lost, nothing twice."""

import signal
import threading
import time
from typing import Any
from uuid import uuid4

import pytest

from chassis.context import Context
from tests.support.toy.cell import ToyCell, a_thing, to
from tests.support.toy.load import Load
from tests.support.toy.process import eventually
from tests.support.toy.service import Bump, Slow, Thing

pytestmark = pytest.mark.extended

ASKED = Context(correlation_id="a test")


def test_rolling_restarts_under_load_execute_nothing_twice_and_redeliver_nothing(own_toy: ToyCell) -> None:
    """Seen failing: with `runner.stop()` left out of `chassis/run.py`: messages are given twice."""
    process = own_toy.start().wait_until_healthy()
    with Load(own_toy) as load:
        for _ in range(5):
            successor = own_toy.start().wait_until_healthy()
            process.signal(signal.SIGTERM)
            started = time.monotonic()
            assert process.wait(10) == 0
            assert time.monotonic() - started < 5
            process = successor
    for thing, last in load.told.items():
        own_toy.wait_until_heard(thing, list(range(1, last + 1)))
    assert load.unanswered == []
    given = [line[0] for line in own_toy.noted("given")]
    assert len(given) == len(set(given))
    executed = [line[0] for line in own_toy.noted("execute")]
    assert sorted(executed) == sorted(str(command_id) for command_id in load.commands)
    assert len(own_toy.noted("hear")) == sum(load.told.values())
    assert own_toy.parked() == {}
    assert len(load.commands) > 200


def test_work_in_hand_at_sigterm_is_finished_and_not_done_again(own_toy: ToyCell) -> None:
    process = own_toy.start().wait_until_healthy()
    thing, asked = a_thing(), Bump(command_id=uuid4(), id=a_thing(), way="sleep", seconds=1.0)
    answers: list[Any] = []
    command = to(own_toy.name, asked)
    asking = [
        threading.Thread(target=lambda: answers.append(own_toy.client.call(command, context=ASKED))),
        threading.Thread(
            target=lambda: answers.append(
                own_toy.client.query(to(own_toy.name, Slow(seconds=1.0)), context=ASKED)
            )
        ),
    ]
    own_toy.publish(own_toy.event(thing, 1, way="sleep", seconds=1.0))
    for each in asking:
        each.start()
    eventually(lambda: own_toy.noted("execute") and own_toy.noted("hear"))
    process.signal(signal.SIGTERM)
    assert process.wait(10) == 0
    for each in asking:
        each.join(10)
    assert sorted(map(str, answers)) == sorted(map(str, [Thing(n=1), process.pid]))
    own_toy.start().wait_until_healthy()
    own_toy.publish(own_toy.event(thing, 2))
    own_toy.wait_until_heard(thing, [1, 2])
    assert len(own_toy.noted("hear", thing, 1)) == 1
    assert len(own_toy.noted("execute")) == 1
    given = [line[0] for line in own_toy.noted("given")]
    assert len(given) == len(set(given)) == 3


def test_a_second_signal_ends_the_process_at_once(own_toy: ToyCell) -> None:
    process = own_toy.start().wait_until_healthy()
    own_toy.publish(own_toy.event(a_thing(), 1, way="sleep", seconds=20.0))
    eventually(lambda: own_toy.noted("hear"))
    process.signal(signal.SIGTERM)
    time.sleep(1.0)
    assert process.is_running()
    process.signal(signal.SIGTERM)
    assert process.wait(3) == 128 + signal.SIGTERM


def wait_until_caught_up(toy: ToyCell) -> None:
    """What was in every queue has been dealt with: nothing is left that was given to a dead process."""
    things = [a_thing() for _ in range(32)]
    toy.publish(*[toy.event(thing, 1) for thing in things])
    for thing in things:
        toy.wait_until_heard(thing, [1])


def test_a_killed_process_costs_neither_order_nor_an_event(own_toy: ToyCell) -> None:
    """Seen failing: with batches acknowledged before they are handled: events are lost."""
    with Load(own_toy) as load:
        for _ in range(3):
            process = own_toy.start().wait_until_healthy()
            # A second kill in the very middle of a second attempt would be laid on the message.
            wait_until_caught_up(own_toy)
            process.kill()
        own_toy.start().wait_until_healthy()
    for thing, last in load.told.items():
        own_toy.wait_until_heard(thing, list(range(1, last + 1)))
    [(done,)] = own_toy.rows("SELECT count(*) FROM command_log")
    assert own_toy.rows("SELECT sum(n) FROM thing") == [(done,)]
    assert own_toy.parked() == {}


def test_two_processes_share_the_partitions(own_toy: ToyCell) -> None:
    both = [own_toy.start(QIAOTOU_PROCESS=str(k), QIAOTOU_PROCESSES="2") for k in (0, 1)]
    for process in both:
        process.wait_until_healthy()
    things = [a_thing() for _ in range(40)]
    own_toy.publish(*[own_toy.event(thing, n) for n in (1, 2, 3) for thing in things])
    for thing in things:
        own_toy.wait_until_heard(thing, [1, 2, 3])
    by = own_toy.rows("SELECT id, count(DISTINCT pid) FROM hearing GROUP BY id")
    assert {row[1] for row in by} == {1}
    pids = own_toy.rows("SELECT DISTINCT pid FROM hearing")
    assert {row[0] for row in pids} == {process.pid for process in both}


def test_a_process_without_a_partition_answers_requests_all_the_same(own_toy: ToyCell) -> None:
    process = own_toy.start(QIAOTOU_PROCESS="4", QIAOTOU_PROCESSES="5").wait_until_healthy()
    assert own_toy.bump(a_thing()) == Thing(n=1)
    assert process.stop() == 0
