import threading
import time
from datetime import UTC, datetime, timedelta

import pytest

from gateway.clock import READ_AGAIN_S, SystemClock
from tests.component.gateway.cell import Cell

SHOWN = datetime(2012, 6, 18, 12, tzinfo=UTC)


class Machine:
    """This machine's own clock, and what the system's says."""

    def __init__(self) -> None:
        self.seconds = 100.0
        self.shown: datetime | None = SHOWN
        self.clock = SystemClock(lambda: self.shown, monotonic=lambda: self.seconds)


def test_the_systems_time_goes_on_between_two_readings() -> None:
    machine = Machine()
    machine.clock.now()
    machine.seconds += 0.5
    assert machine.clock.now() == SHOWN + timedelta(seconds=0.5)


def test_a_moved_clock_is_read_again() -> None:
    machine = Machine()
    machine.clock.now()
    machine.shown = SHOWN + timedelta(days=1)
    machine.seconds += READ_AGAIN_S + 0.1
    assert machine.clock.now() == SHOWN + timedelta(days=1)


def test_while_registry_is_away_the_last_reading_goes_on() -> None:
    machine = Machine()
    machine.clock.now()
    machine.shown = None
    machine.seconds += 60
    assert machine.clock.now() == SHOWN + timedelta(seconds=60)


@pytest.mark.parametrize(("quiet_s", "waits"), [(READ_AGAIN_S + 0.1, False), (3600, True)])
def test_requests_wait_for_a_new_reading_only_after_a_quiet_time(quiet_s, waits):
    machine, is_reading = Machine(), threading.Event()

    def read_slowly():
        is_reading.set()
        time.sleep(0.2)
        return machine.shown

    clock = SystemClock(read_slowly, monotonic=lambda: machine.seconds)
    clock.now()
    is_reading.clear()
    machine.shown, machine.seconds = SHOWN + timedelta(days=1), machine.seconds + quiet_s
    first = threading.Thread(target=clock.now)
    first.start()
    is_reading.wait()
    assert (clock.now() == machine.shown) is waits
    first.join()


def test_a_registry_without_an_answer_is_asked_rarely() -> None:
    machine, asked = Machine(), []
    clock = SystemClock(lambda: asked.append(machine.seconds), monotonic=lambda: machine.seconds)
    for _ in range(25):
        clock.now()
        machine.seconds += READ_AGAIN_S
    assert asked == [100.0, 111.0, 122.0]


def test_nobody_says_a_time_that_nobody_knows() -> None:
    machine = Machine()
    machine.shown = None
    assert machine.clock.now() is None


def test_every_answer_says_the_systems_time(cell: Cell) -> None:
    assert cell.client.get("/api/v1/healthz").headers["Qiaotou-Time"].startswith("2026-03-02T11:30:0")
