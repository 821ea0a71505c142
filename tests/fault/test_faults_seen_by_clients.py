"""Faults as clients see them: reports are sent with idempotency keys while a component fails.

A retry with the same key gives one report, a 201 is never false, and no client waits beyond the deadline.
Requests go to the gateways only; the databases show what became of them.
"""

import os
import signal
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from random import Random

import pytest

from fault.faults.fault import Fault
from fault.faults.servers import BROKER, EndedServer, MemoryAlarm, StoppedServer, SuspendedBroker
from fault.startup import running_target
from ops.runtime.display import Display
from ops.runtime.status import components
from tests.support.cells import own_cell
from tests.support.gateway_reports import CREATED, Answer, Reporter, ReportLoad, SecondGateway, new_keys
from tests.support.prometheus import Prometheus
from tests.support.toy.process import eventually

# A call's own deadline is five seconds; acceptance figure 7 lets nobody wait longer than this.
LONGEST_S = 10.0
BACK_WITHIN_S = 30.0
STOPPED_S = 60.0
EVERY_THREAD = 32
UNKNOWN_OUTCOME = 504


@pytest.fixture(scope="module")
def reporter() -> Iterator[Reporter]:
    with own_cell("matrix") as cell, running_target(cell, Display(quiet=True), random=Random(6)) as target:
        yield Reporter(target)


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


@pytest.fixture(scope="module")
def prometheus(reporter: Reporter, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Prometheus]:
    with Prometheus(tmp_path_factory.mktemp("prometheus"), reporter.target.cell.ports) as started:
        started.wait_for_targets(len(reporter.target.cell.ports) - 5)
        yield started


# The gateway.


def test_a_gateway_killed_before_the_commit_leaves_one_report_to_a_retry(
    reporter: Reporter, doomed: SecondGateway
) -> None:
    """The gateway dies before the answer, and the command is carried out afterwards.

    Seen failing: with `uuid4()` for a command's id in `gateway/http/headers.py`: two reports.
    """
    [key] = new_keys(1)
    intake = reporter.target.running_pid("intake")
    os.kill(intake, signal.SIGSTOP)
    try:
        with in_background(lambda: reporter.report(key, to=doomed.gateway)) as answer:
            time.sleep(1.0)
            doomed.gateway.kill()
    finally:
        os.kill(intake, signal.SIGCONT)
    assert answer.result().status == 0
    eventually(lambda: reporter.cases(key))
    assert [reporter.accepted(key)] == reporter.cases(key)


def test_a_gateway_killed_after_the_commit_leaves_one_report_to_a_retry(
    reporter: Reporter, doomed: SecondGateway
) -> None:
    """The report is stored, and its answer is on the way to a gateway that has died.

    Seen failing: with `uuid4()` for a command's id in `gateway/http/headers.py`: two reports.
    """
    doomed.link.delay(1.0)
    key, answer = _killed_after_the_commit(reporter, doomed)
    assert answer.status == 0
    assert [reporter.accepted(key)] == reporter.cases(key)


def _killed_after_the_commit(reporter: Reporter, doomed: SecondGateway) -> tuple[str, Answer]:
    """Return the key and the answer. On a slow machine a command may expire; then another one is sent."""
    for key in new_keys(10):
        with in_background(lambda key=key: reporter.report(key, to=doomed.gateway)) as answer:  # type: ignore[misc]
            eventually(lambda key=key: reporter.cases(key) or answer.done())  # type: ignore[misc]
            if reporter.cases(key):
                doomed.gateway.kill()
                return key, answer.result()
    raise AssertionError("no report was ever carried out")


# The broker.


def test_a_broker_killed_by_kill_9_loses_and_doubles_no_report(reporter: Reporter) -> None:
    """Seen failing: with messages that count as confirmed once they are written: events are lost."""
    killed = EndedServer("kill -9 broker", BROKER, signal.SIGKILL, whole_group=True)
    with ReportLoad(reporter) as load:
        load.wait_for_more(100)
        killed.inject(reporter.target)
        killed.heal(reporter.target)
        load.wait_for_more(100)
    reporter.settle(load.answers)
    eventually(reporter.is_drained)
    assert reporter.parked() == 0


def test_a_broker_stopped_for_60_s_is_a_503_and_never_a_false_201(reporter: Reporter) -> None:
    """Seen failing: with `unavailable` left out of `RETRY_AFTER_S` in `gateway/http/errors.py`."""
    stopped = StoppedServer("broker stopped for 60 s", BROKER, lasts_s=STOPPED_S)
    reporter.target.supervisor.stop(["relay"])
    backlog = reporter.at_once(EVERY_THREAD)
    assert {answer.status for answer in backlog.values()} == {CREATED}
    refused: dict[str, Answer] = {}
    try:
        stopped.inject(reporter.target)
        reporter.target.supervisor.launch(["relay"])
        until = time.monotonic() + stopped.lasts_s
        while time.monotonic() < until:
            refused |= reporter.at_once(4)
            time.sleep(2.0)
        carried_out = [key for key in refused if reporter.cases(key)]
    finally:
        stopped.heal(reporter.target)
    for answer in refused.values():
        assert (answer.status, answer.said["code"]) == (503, "unavailable")
        assert int(answer.headers["Retry-After"]) > 0
        assert answer.took_s < LONGEST_S
    assert carried_out == []
    reporter.settle(backlog | refused)
    eventually(reporter.is_drained)
    assert reporter.parked() == 0


def test_a_memory_alarm_of_the_broker_hangs_no_thread_and_an_alert_fires(
    reporter: Reporter, prometheus: Prometheus
) -> None:
    """Seen failing: without BrokerAlarm in the rules, or with a `CircuitBreaker` that never opens."""
    check_outage(reporter, MemoryAlarm(), prometheus, alert="BrokerAlarm", seen="memory alarm")


def test_a_broker_under_sigstop_hangs_no_thread_and_an_alert_fires(
    reporter: Reporter, prometheus: Prometheus
) -> None:
    """Seen failing: with thirty seconds for every answer in `chassis/rpc_client.py`."""
    check_outage(reporter, SuspendedBroker(), prometheus, alert="ProcessDown", seen="no answer")


def check_outage(reporter: Reporter, fault: Fault, prometheus: Prometheus, *, alert: str, seen: str) -> None:
    """Check that no client waits beyond the deadline, that an alert fires, and that the cell recovers."""
    assert alert not in prometheus.alerts()
    until, answers = time.monotonic() + fault.lasts_s, {}
    fault.inject(reporter.target)
    try:
        while time.monotonic() < until:
            answers |= reporter.at_once(EVERY_THREAD)
            assert reporter.healthz().took_s < LONGEST_S
        eventually(lambda: alert in prometheus.alerts())
        assert seen in next(
            each.detail for each in components(reporter.target.cell) if each.name == "rabbitmq"
        )
    finally:
        fault.heal(reporter.target)
    assert sum(answer.status in (503, UNKNOWN_OUTCOME) for answer in answers.values()) >= EVERY_THREAD
    check_answers(answers)
    reporter.settle(answers)
    eventually(lambda: alert not in prometheus.alerts())
    eventually(reporter.is_drained)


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
            load.wait_for_more(20)
            fail()
        began = time.monotonic()
        load.wait_for_more(20)
        assert time.monotonic() - began < BACK_WITHIN_S
    assert second.link.connections >= connections + 3
    check_answers(load.answers)
    reporter.settle(load.answers)


def wait_until_reconnected(reporter: Reporter, second: SecondGateway) -> None:
    """Wait until the same gateway has reconnected to its broker."""
    [key] = new_keys(1)
    reporter.accepted(key, to=second.gateway, within_s=BACK_WITHIN_S)
    assert second.gateway.process.poll() is None


def check_answers(answers: dict[str, Answer]) -> None:
    """Check that every request was answered within the deadline."""
    assert {answer.status for answer in answers.values()} <= {CREATED, 503, UNKNOWN_OUTCOME}
    assert max(answer.took_s for answer in answers.values()) < LONGEST_S


@contextmanager
def in_background(request: Callable[[], Answer]) -> Iterator[Future[Answer]]:
    """Send a request in the background."""
    with ThreadPoolExecutor(1) as pool:
        yield pool.submit(request)
