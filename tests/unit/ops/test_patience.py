"""A start takes as long as it needs, and no longer."""

import os
import subprocess
import time
from collections.abc import Callable
from types import SimpleNamespace

import pytest

from ops.errors import OperatorError
from ops.runtime import reference_events, startup_timeout
from ops.runtime.display import Display
from ops.runtime.reference_events import wait_for_reference_data
from ops.runtime.startup_timeout import MAX_STARTUP_S, StartupTimeout, measure_effort_s


class Clock:
    """Time that passes by sleeping only."""

    def __init__(self) -> None:
        self.now = 1000.0

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    made = Clock()
    monkeypatch.setattr(startup_timeout, "time", made)
    monkeypatch.setattr(reference_events, "time", made)
    return made


def ends_after(
    clock: Clock, monkeypatch: pytest.MonkeyPatch, effort: Callable[[float], float]
) -> tuple[float, str]:
    """Let a program start that never gets ready; return when patience ends, and what was said."""
    supervisor = SimpleNamespace(processes=lambda: {"intake": SimpleNamespace(pid=1)})
    began, display = clock.now, Display(record=True)
    monkeypatch.setattr(startup_timeout, "measure_effort_s", lambda _pid: effort(clock.now - began))
    waiting = StartupTimeout(supervisor, display)  # type: ignore[arg-type]
    while not waiting.is_over(["intake"]):
        clock.sleep(0.5)
    return clock.now - began, display.console.export_text()


def test_a_program_that_hangs_is_given_up_after_a_minute(
    clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    seconds, said = ends_after(clock, monkeypatch, lambda _s: 1.0)
    assert 60 < seconds < 63
    assert "Still starting after 31 s: intake." in said


def test_a_slow_machine_is_waited_for(clock: Clock, monkeypatch: pytest.MonkeyPatch) -> None:
    """A program that gets a tenth of a core works for ten minutes, and then hangs."""
    seconds, _ = ends_after(clock, monkeypatch, lambda s: min(s, 600) / 10)
    assert 600 < seconds < 690


def test_a_program_that_is_busy_for_ever_is_given_up_too(
    clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    seconds, _ = ends_after(clock, monkeypatch, lambda s: s)
    assert MAX_STARTUP_S < seconds < MAX_STARTUP_S + 2


@pytest.mark.slow
def test_a_program_that_gets_no_processor_is_not_idle() -> None:
    """Seen on a machine with twenty programs for each core: RabbitMQ got two seconds in a minute."""
    busy = ["taskset", "--cpu-list", str(min(os.sched_getaffinity(0))), "sh", "-c", "while :; do :; done"]
    both = [subprocess.Popen(busy) for _ in range(2)]
    try:
        time.sleep(0.5)
        before, began = sum(measure_effort_s(each.pid) for each in both), time.monotonic()
        time.sleep(1)
        effort = sum(measure_effort_s(each.pid) for each in both) - before
        # Each either computes or waits for the other, where one core would give half of that.
        assert effort > 1.6 * (time.monotonic() - began)
    finally:
        for each in both:
            each.kill()
            each.wait()


def test_reference_data_are_waited_for_while_some_arrive(
    clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    began, databases = clock.now, SimpleNamespace(url=str)
    monkeypatch.setattr(
        reference_events, "count_missing", lambda _urls: {"intake": max(3, 300 - int(clock.now - began))}
    )
    with pytest.raises(OperatorError, match="intake misses 3"):
        wait_for_reference_data(databases, seconds=60)  # type: ignore[arg-type]
    assert 297 + 59 < clock.now - began < 297 + 62
