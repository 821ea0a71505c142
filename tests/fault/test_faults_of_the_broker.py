"""The broker is killed, stopped, suspended or out of memory while reports are sent with idempotency keys.

A retry with the same key gives one report, a 201 is never false, no client waits beyond the deadline, and
every component is healthy afterwards.
"""

import signal
import time
from collections.abc import Iterator

import pytest

from ops.runtime.status import list_components
from tests.support.cells import RunningCell
from tests.support.gateway_reports import (
    CREATED,
    EVERY_THREAD,
    LONGEST_S,
    UNKNOWN_OUTCOME,
    Answer,
    Reporter,
    ReportLoad,
    check_answers,
)
from tests.support.prometheus import Prometheus
from tests.support.toy.process import eventually
from tools.fault.faults.fault import Fault
from tools.fault.faults.servers import BROKER, EndedServer, MemoryAlarm, StoppedServer, SuspendedBroker

pytestmark = pytest.mark.extended

STOPPED_S = 60.0
# A refusal comes at once, so without a pause there would be thousands to repeat afterwards.
PAUSE_S = 3.0


@pytest.fixture(autouse=True)
def _healthy_afterwards(reporter: Reporter) -> Iterator[None]:
    yield
    RunningCell(reporter.target.cell).wait_until_healthy(within_s=60)


@pytest.fixture(scope="module")
def prometheus(reporter: Reporter, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Prometheus]:
    with Prometheus(tmp_path_factory.mktemp("prometheus"), reporter.target.cell.ports) as started:
        started.wait_for_targets(len(reporter.target.cell.ports) - 5)
        yield started


def test_a_broker_killed_by_kill_9_loses_and_doubles_no_report(reporter: Reporter) -> None:
    """Seen failing: with messages that count as confirmed once they are written: events are lost."""
    killed = EndedServer("kill -9 broker", BROKER, signal.SIGKILL, whole_group=True)
    pid = reporter.target.pid("rabbitmq")
    with ReportLoad(reporter) as load:
        load.wait_for_more(40)
        killed.inject(reporter.target)
        killed.heal(reporter.target)
        load.wait_for_more(40)
    assert reporter.target.pid("rabbitmq") != pid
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
            refused |= reporter.at_once(2)
            time.sleep(PAUSE_S)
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
            time.sleep(max(0.0, min(PAUSE_S, until - time.monotonic())))
        eventually(lambda: alert in prometheus.alerts())
        assert seen in next(
            each.detail for each in list_components(reporter.target.cell) if each.name == "rabbitmq"
        )
    finally:
        fault.heal(reporter.target)
    assert sum(answer.status in (503, UNKNOWN_OUTCOME) for answer in answers.values()) >= EVERY_THREAD
    check_answers(answers)
    reporter.settle(answers)
    eventually(lambda: alert not in prometheus.alerts())
    eventually(reporter.is_drained)
