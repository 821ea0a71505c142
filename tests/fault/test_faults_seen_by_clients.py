"""Faults as clients see them: reports are sent with idempotency keys while a gateway or its link fails.

A retry with the same key gives one report, a 201 is never false, and no client waits beyond the deadline.
Requests go to the gateways only; the databases show what became of them.
"""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager

import psycopg
import pytest

from tests.support.gateway_reports import (
    CREATED,
    EVERY_THREAD,
    Answer,
    Reporter,
    ReportLoad,
    SecondGateway,
    check_answers,
    new_keys,
)
from tests.support.toy.process import eventually

pytestmark = pytest.mark.extended

BACK_WITHIN_S = 30.0
WAITS_FOR_THE_LOG = "SELECT FROM pg_locks WHERE NOT granted AND relation = 'command_log'::regclass"


@pytest.fixture(scope="module")
def second(reporter: Reporter, tmp_path_factory: pytest.TempPathFactory) -> Iterator[SecondGateway]:
    """A gateway whose link is broken several times, and which is never restarted."""
    with reporter.second_gateway(tmp_path_factory.mktemp("second")) as made:
        yield made


@pytest.fixture
def doomed(reporter: Reporter, tmp_path_factory: pytest.TempPathFactory) -> Iterator[SecondGateway]:
    """A gateway to be killed."""
    with reporter.second_gateway(tmp_path_factory.mktemp("doomed")) as made:
        yield made


# The gateway.


def test_a_gateway_killed_before_the_commit_leaves_one_report_to_a_retry(
    reporter: Reporter, doomed: SecondGateway
) -> None:
    """The gateway dies before the answer, and the command is carried out afterwards.

    Seen failing: with `uuid4()` for a command's id in `gateway/http/headers.py`: two reports.
    """
    [key] = new_keys(1)
    with held_before_the_commit(reporter, key, doomed) as answer:
        doomed.gateway.kill()
    assert answer.result().status == 0
    eventually(lambda: reporter.cases(key))
    assert [reporter.accepted(key)] == reporter.cases(key)


def test_a_gateway_killed_after_the_commit_leaves_one_report_to_a_retry(
    reporter: Reporter, doomed: SecondGateway
) -> None:
    """The report is stored, and its answer is on the way to a gateway that has died.

    Seen failing: with `uuid4()` for a command's id in `gateway/http/headers.py`: two reports.
    """
    [key] = new_keys(1)
    with held_before_the_commit(reporter, key, doomed) as answer:
        doomed.link.black_hole()
    eventually(lambda: reporter.cases(key))
    doomed.gateway.kill()
    assert answer.result().status == 0
    assert [reporter.accepted(key)] == reporter.cases(key)


@contextmanager
def held_before_the_commit(reporter: Reporter, key: str, doomed: SecondGateway) -> Iterator[Future[Answer]]:
    """Send a report in the background; during the block, intake waits for a lock to log its command."""
    with psycopg.connect(reporter.target.servers.databases.url("intake")) as connection:
        connection.execute("LOCK command_log IN SHARE MODE")
        pool = ThreadPoolExecutor(1)
        answer = pool.submit(reporter.report, key, to=doomed.gateway)
        pool.shutdown(wait=False)
        eventually(lambda: connection.execute(WAITS_FOR_THE_LOG).fetchall())
        yield answer


# The link between a gateway and the broker.


def test_a_black_hole_between_gateway_and_broker_keeps_nobody_and_is_left_behind(
    reporter: Reporter, second: SecondGateway
) -> None:
    """Seen failing: with a `CircuitBreaker` that is never open: requests wait twice for a thread."""
    second.link.black_hole()
    answers = reporter.at_once(EVERY_THREAD, to=second.gateway)
    time.sleep(10.0)
    answers |= reporter.at_once(EVERY_THREAD, to=second.gateway)
    assert CREATED not in {answer.status for answer in answers.values()}
    second.link.restore()
    wait_until_reconnected(reporter, second)
    check_answers(answers)
    reporter.settle(answers)


def test_a_reset_between_gateway_and_broker_is_overcome(reporter: Reporter, second: SecondGateway) -> None:
    """Seen failing: with one connection for the whole life of an `RpcClient`."""
    check_reconnects(reporter, second, second.link.reset)


def test_a_half_closed_link_between_gateway_and_broker_is_left_behind(
    reporter: Reporter, second: SecondGateway
) -> None:
    """Seen failing: with one connection for the whole life of an `RpcClient`."""
    check_reconnects(reporter, second, second.link.half_close)


def test_2_s_latency_between_gateway_and_broker_is_slow_and_nothing_worse(
    reporter: Reporter, second: SecondGateway
) -> None:
    """Seen failing: with 1.5 s for every answer in `gateway/app_services.py`."""
    connections = second.link.connections
    second.link.delay(1.0)
    answers = reporter.at_once(EVERY_THREAD, to=second.gateway)
    second.link.restore()
    wait_until_reconnected(reporter, second)
    check_answers(answers)
    assert {answer.status for answer in answers.values()} == {CREATED}
    assert second.link.connections == connections
    reporter.settle(answers)


def check_reconnects(reporter: Reporter, second: SecondGateway, fail: Callable[[], None]) -> None:
    """Break the link three times while reports are sent through it."""
    connections = second.link.connections
    with ReportLoad(reporter, to=second.gateway) as load:
        for _ in range(3):
            load.wait_for_more(10)
            fail()
        began = time.monotonic()
        load.wait_for_more(10)
        assert time.monotonic() - began < BACK_WITHIN_S
    assert second.link.connections >= connections + 3
    check_answers(load.answers)
    reporter.settle(load.answers)


def wait_until_reconnected(reporter: Reporter, second: SecondGateway) -> None:
    """Wait until the same gateway has reconnected to its broker."""
    [key] = new_keys(1)
    reporter.accepted(key, to=second.gateway, within_s=BACK_WITHIN_S)
    assert second.gateway.process.poll() is None
