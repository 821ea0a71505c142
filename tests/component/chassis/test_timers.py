"""Timers: when they are due, whatever the wall clock says."""

import time
from collections.abc import Callable
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import eventlet
import pytest
import sqlalchemy as sa

from chassis.data.changes import Changes
from chassis.entrypoints import timers
from chassis.entrypoints.timers import AfterChangesTimer, EveryTimer
from chassis.features import NO_DEADLINE

HOURS_S = 8 * 3600.0
TIMEOUT_S = 60.0
TICK_S = 0.02


class Wall:
    """A wall clock that may be set."""

    def __init__(self) -> None:
        self.ahead_s = 0.0
        self._time = time.time

    def time(self) -> float:
        return self._time() + self.ahead_s


class Ticking:
    """A container that runs one timer; what a tick does is `during`."""

    def __init__(self, *, seconds: float, kind: Any = EveryTimer, **options: Any) -> None:
        self.ticks: list[float] = []
        self.error: object = None
        self.during: Callable[[], None] = lambda: None
        self.timer: Any = kind(seconds, **options)
        self.timer.container = SimpleNamespace(
            spawn_managed_thread=eventlet.spawn,
            spawn_worker=lambda *_args, **_kwargs: eventlet.spawn(self._tick),
        )
        self.began = time.monotonic()
        self.timer.start()

    def _tick(self) -> None:
        self.ticks.append(time.monotonic() - self.began)
        self.during()
        self.timer.handle_result(None, None, self.error)

    def wait_for(self, ticks: int) -> None:
        """Wait until there were so many."""
        with eventlet.Timeout(TIMEOUT_S):
            while len(self.ticks) < ticks:
                eventlet.sleep(0.01)


@pytest.fixture
def wall(monkeypatch: pytest.MonkeyPatch) -> Wall:
    made = Wall()
    monkeypatch.setattr(time, "time", made.time)
    return made


def test_a_wall_clock_set_back_lets_no_timer_stand_still(wall: Wall) -> None:
    """Seen failing: with nameko's own loop: the next tick is due in eight hours."""
    ticking = Ticking(seconds=TICK_S)
    ticking.wait_for(2)
    wall.ahead_s = -HOURS_S
    ticking.wait_for(6)
    ticking.timer.stop()


def test_a_wall_clock_set_forward_makes_up_for_nothing(wall: Wall) -> None:
    """Seen failing: with nameko's own loop: it ticks without a pause, 576,000 times."""
    ticking = Ticking(seconds=TICK_S)
    ticking.wait_for(2)
    wall.ahead_s = HOURS_S
    ticking.wait_for(8)
    assert ticking.ticks[-1] - ticking.ticks[1] >= 4 * TICK_S
    ticking.timer.stop()


def test_a_tick_that_took_long_is_not_made_up_for() -> None:
    """Seen failing: with the next due reckoned from the start, as nameko does."""
    ticking = Ticking(seconds=TICK_S)
    ticking.during = lambda: eventlet.sleep(10 * TICK_S if len(ticking.ticks) == 1 else 0.0)
    ticking.wait_for(7)
    assert ticking.ticks[-1] - ticking.ticks[1] >= 4 * TICK_S
    ticking.timer.stop()


def test_the_first_tick_is_at_the_start_for_the_eager_alone() -> None:
    eager, patient = Ticking(seconds=TIMEOUT_S * 2, eager=True), Ticking(seconds=5 * TICK_S)
    eager.wait_for(1)
    patient.wait_for(1)
    assert patient.ticks[0] >= 5 * TICK_S
    for each in (eager, patient):
        each.timer.stop()


def test_a_timer_that_waits_stops_at_once() -> None:
    ticking = Ticking(seconds=TIMEOUT_S * 2)
    eventlet.sleep(TICK_S)
    with eventlet.Timeout(TIMEOUT_S):
        ticking.timer.stop()
    assert ticking.ticks == []


def test_a_timer_at_work_stops_when_the_work_is_done() -> None:
    ticking = Ticking(seconds=TICK_S)
    done: list[bool] = []

    def work() -> None:
        eventlet.sleep(5 * TICK_S)
        done.append(True)

    ticking.during = work
    ticking.wait_for(1)
    ticking.timer.stop()
    assert done == [True]


def test_a_timer_whose_condition_is_false_never_runs():
    ticking = Ticking(seconds=TICK_S, eager=True, only_if=lambda: False)
    eventlet.sleep(3 * TICK_S)
    ticking.timer.stop()
    assert ticking.ticks == []


@pytest.fixture
def database_at_rest(monkeypatch):
    """A database whose connection gives `answer` to every query."""
    database = SimpleNamespace(changes=Changes(), answer=None, scalar=lambda _query: database.answer)
    database.reading = lambda: nullcontext(database)
    database.changes.handled_at -= HOURS_S
    monkeypatch.setattr(timers, "cell_now", lambda _connection: datetime.now(UTC))
    monkeypatch.setattr(timers, "MAX_REST_S", HOURS_S)
    monkeypatch.setattr(timers, "get_database", lambda _container: database)
    return database


def test_a_timer_rests_until_something_changes(database_at_rest):
    ticking = Ticking(seconds=TICK_S, kind=AfterChangesTimer)
    ticking.wait_for(1)
    eventlet.sleep(5 * TICK_S)
    assert len(ticking.ticks) == 1
    database_at_rest.changes.note_message()
    ticking.wait_for(4)
    ticking.timer.stop()
    assert ticking.ticks[3] < timers.IDLE_INTERVAL_S


def test_a_resting_timer_runs_once_for_what_another_process_has_written(database_at_rest):
    ticking = Ticking(seconds=TICK_S, wakes_at=NO_DEADLINE)
    for runs, version in enumerate(("7:7:", "8:8:"), start=2):
        ticking.wait_for(runs - 1)
        database_at_rest.answer = version
        for _ in range(5):
            eventlet.sleep(2 * TICK_S)
            database_at_rest.changes.look(database_at_rest)
        ticking.wait_for(runs)
        assert len(ticking.ticks) == runs
    ticking.timer.stop()


def test_a_resting_timer_wakes_at_its_deadline(database_at_rest):
    database_at_rest.answer = deadline = datetime.now(UTC) + timedelta(seconds=20 * TICK_S)
    ticking = Ticking(seconds=TICK_S, wakes_at=sa.text("the next deadline"))
    ticking.wait_for(2)
    ticking.timer.stop()
    assert datetime.now(UTC) >= deadline


@pytest.mark.parametrize("reason", ["a change during the run", "a failure", "the longest rest"])
def test_a_timer_does_not_rest_on_what_may_be_undone(database_at_rest, monkeypatch, reason):
    ticking = Ticking(seconds=TICK_S, wakes_at=NO_DEADLINE)
    if reason == "a change during the run":
        ticking.during = lambda: database_at_rest.changes.look(database_at_rest)
    elif reason == "a failure":
        ticking.error = (RuntimeError, RuntimeError(), None)
    else:
        monkeypatch.setattr(timers, "MAX_REST_S", 5 * TICK_S)
    ticking.wait_for(2)
    ticking.timer.stop()


def test_timers_of_one_interval_run_at_different_moments():
    tickings = [Ticking(seconds=TIMEOUT_S * 2, eager=True) for _ in range(3)]
    for each in tickings:
        each.wait_for(1)
        each.timer.stop()
    moments = sorted(each.began + each.ticks[0] for each in tickings)
    assert moments[-1] - moments[0] > timers._STAGGER_S


@pytest.mark.parametrize(("took_s", "interval_s"), [(0.01, 1.0), (0.1, 2.5), (3.0, 5.0)])
def test_the_interval_grows_with_the_time_that_a_run_takes(took_s, interval_s):
    assert AfterChangesTimer(1.0, max_interval_s=5.0)._compute_interval_s(took_s) == interval_s
    assert AfterChangesTimer(1.0)._compute_interval_s(took_s) == 1.0


def test_a_timer_waits_longer_after_a_long_run(database_at_rest):
    database_at_rest.changes.note_message()
    ticking = Ticking(seconds=TICK_S, kind=AfterChangesTimer, max_interval_s=10 * TICK_S)
    ticking.during = lambda: eventlet.sleep(TICK_S)
    ticking.wait_for(2)
    ticking.timer.stop()
    assert ticking.ticks[1] >= 10 * TICK_S
