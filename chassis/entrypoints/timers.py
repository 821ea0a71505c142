"""Entrypoints that run at intervals."""

import math
import time
from collections.abc import Callable
from datetime import datetime
from itertools import count
from typing import Any

import psycopg
import sqlalchemy as sa
from eventlet import Timeout
from eventlet.event import Event
from nameko.timer import Timer

from chassis.data.clock import cell_now
from chassis.entrypoints.container import get_database, get_settings, is_leader
from chassis.features import NO_DEADLINE

IDLE_AFTER_S, IDLE_INTERVAL_S, MAX_REST_S = 15.0, 15.0, 60.0
# With `max_interval_s`, the interval grows to this many times the duration of the last run.
INTERVAL_PER_RUN = 25
# Timers are staggered, because those that run at the same moment each keep a connection in the pool.
_STAGGER_S, _MAX_STAGGER_S = 0.037, 1.0
_numbers = count()


class _MonotonicTimer(Timer):  # type: ignore[misc]
    """nameko's timer, based on a monotonic clock, which rests if it has `wakes_at`.

    nameko uses the wall clock: if the clock is set back, nameko's timer stops for that length of time; if the
    clock is set forward, the timer runs once for every interval that was skipped.
    """

    def __init__(self, *, wakes_at: sa.Executable | None = None, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._wakes_at = wakes_at
        self._woken = Event()
        self._has_failed = False

    def start(self) -> None:
        """Start the thread that nameko's `stop` and `kill` end."""
        self.gt = self.container.spawn_managed_thread(self._loop)

    def stop(self) -> None:
        """Wake the timer if it is resting, and wait for its thread to end."""
        self._wake()
        super().stop()

    def handle_result(self, worker_ctx: Any, result: Any, exc_info: Any) -> Any:
        """Note whether the run has failed, after which the timer does not rest."""
        self._has_failed = exc_info is not None
        return super().handle_result(worker_ctx, result, exc_info)

    def _loop(self) -> None:
        """Run the method at each tick until the timer is stopped. Missed ticks are skipped."""
        shift_s = next(_numbers) * _STAGGER_S % min(self.interval, _MAX_STAGGER_S)
        due = time.monotonic() + shift_s + (0.0 if self.eager else self.interval)
        while not self._wait_for_stop(due - time.monotonic()):
            began = time.monotonic()
            seen = self._count_changes()
            has_run = self._is_needed()
            if has_run:
                self.handle_timer_tick()
                self.worker_complete.wait()
                self.worker_complete.reset()
            now = time.monotonic()
            due = max(due + self._compute_interval_s(now - began), now)
            if has_run and self._rest(seen, began):
                due = max(due, time.monotonic() + shift_s)

    def _count_changes(self) -> int | None:
        """Return the number of changes so far; None if the timer never rests."""
        return None if self._wakes_at is None else get_database(self.container).changes.count

    def _rest(self, changes_before: int | None, began: float) -> bool:
        """If nothing is left to do, sleep until something changes or is due; return whether the timer slept.

        The last run started at `began`, when `_count_changes` gave `changes_before`. Work may be left if that
        run failed, if the process has been busy lately, or if anything has changed since.
        """
        if changes_before is None or self._has_failed or not self._is_idle_since(began):
            return False
        seconds = self._compute_rest_s()
        changes = get_database(self.container).changes
        if seconds <= 0 or changes.count != changes_before or self.should_stop.ready():
            return False
        self._woken = Event()
        changes.listeners.add(self._wake)
        self._woken.wait(seconds)
        changes.listeners.discard(self._wake)
        return True

    def _is_idle_since(self, moment: float) -> bool:
        """Return whether the process handled its last message more than `IDLE_AFTER_S` before `moment`."""
        return get_database(self.container).changes.handled_at + IDLE_AFTER_S < moment

    def _compute_rest_s(self) -> float:
        """Return the seconds until the next deadline, at most a minute; 0 if the database is unreachable."""
        if self._wakes_at is None or self._wakes_at is NO_DEADLINE:
            return MAX_REST_S
        try:
            with get_database(self.container).reading() as connection:
                at: datetime | None = connection.scalar(self._wakes_at)
                if at is None:
                    return MAX_REST_S
                return min((at - cell_now(connection)).total_seconds(), MAX_REST_S)
        except sa.exc.SQLAlchemyError, psycopg.Error:
            return 0.0

    def _wake(self) -> None:
        if not self._woken.ready():
            self._woken.send()

    def _compute_interval_s(self, took_s: float) -> float:  # noqa: ARG002 - for subclasses
        """Return the seconds between runs, given that the last run took `took_s`."""
        return float(self.interval)

    def _is_needed(self) -> bool:
        """Return whether to run the method at this tick. Subclasses may skip ticks."""
        return True

    def _wait_for_stop(self, seconds: float) -> bool:
        """Wait up to `seconds`, and return whether the timer was stopped meanwhile."""
        with Timeout(max(0.0, seconds), exception=False):
            self.should_stop.wait()
            return True
        return False


class EveryTimer(_MonotonicTimer):
    """Runs a timer that is declared as `chassis.features.Every`, which explains the options."""

    def __init__(
        self,
        seconds: float,
        *,
        eager: bool = False,
        first_only: bool = False,
        exclusive: bool = False,
        only_if: Callable[[], bool] | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(interval=seconds, eager=eager, **kwargs)
        self._first_only = first_only or exclusive
        self._exclusive = exclusive
        self._only_if = only_if

    def _loop(self) -> None:
        is_enabled = self._only_if is None or self._only_if()
        if is_enabled and not (self._first_only and get_settings(self.container).process):
            super()._loop()

    def _is_needed(self) -> bool:
        """Return whether to run at this tick; an exclusive timer runs only on the host with the lease."""
        return not self._exclusive or is_leader(self.container)


class AfterChangesTimer(_MonotonicTimer):
    """Runs a timer that is declared as `chassis.features.AfterChanges`, which explains the options."""

    def __init__(
        self, seconds: float, *, eager: bool = False, max_interval_s: float = 0.0, **kwargs: Any
    ) -> None:
        super().__init__(interval=seconds, eager=eager, wakes_at=NO_DEADLINE, **kwargs)
        self._max_interval_s = max_interval_s
        self._began_at = -math.inf

    def _compute_interval_s(self, took_s: float) -> float:
        """Return the seconds between runs, which grow with the duration of the last run."""
        return max(super()._compute_interval_s(took_s), min(took_s * INTERVAL_PER_RUN, self._max_interval_s))

    def _is_needed(self) -> bool:
        """Return whether to run at this tick: always while the process is active, rarely while idle."""
        now = time.monotonic()
        if self._is_idle_since(self._began_at) and now - self._began_at < IDLE_INTERVAL_S:
            return False
        self._began_at = now
        return True


class WhenDueTimer(_MonotonicTimer):
    """Runs a timer that is declared as `chassis.features.WhenDue`."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(interval=0.0, **kwargs)

    def setup(self) -> None:
        """Read the interval, which is known once the container is bound."""
        self.interval = get_settings(self.container).due_poll_s
