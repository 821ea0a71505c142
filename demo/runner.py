"""Runs a plan in a cell: moves the clock from slot to slot, and carries out the actions of each."""

import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor, wait
from datetime import timedelta
from http.client import HTTPException
from itertools import groupby
from typing import NamedTuple
from zlib import crc32

from sqlalchemy.exc import SQLAlchemyError

from chassis.bus.connection import BROKER_ERRORS
from demo.actions import ActionExecutor
from demo.departments import DepartmentRefusedError, Departments
from demo.plans.plan import Plan
from demo.plans.planned_case import SENT_BY_DEPARTMENTS, Action, ActionKind, PlannedCase
from demo.plans.slots import Slot
from ops.admin.clock import CellClock
from ops.errors import OperatorError

THREADS = 32
# Enough between two looks at the queues: every command and reply has been answered by then.
_PAUSE_S = 0.03
_TEMPORARY_ERRORS: tuple[type[Exception], ...] = (
    OperatorError,
    SQLAlchemyError,
    HTTPException,
    *BROKER_ERRORS,
)
_RETRY_PAUSE_S = 1.0
# Slots are hours apart, so a clock this close to a slot was moved to it.
_SLOT_TOLERANCE = timedelta(minutes=30)
_IN_ORDER = tuple(ActionKind)


class ProgressCallbacks(NamedTuple):
    """Two callbacks: one for the start of a slot, and one for a finished action, called from any thread."""

    slot_started: Callable[[Slot], None]
    action_done: Callable[[Slot, PlannedCase, Action], None]


class PlanRunner:
    """Runs a plan in a running cell.

    `timers_s` is the interval of the services' timers; a slot lasts at least two such intervals. Temporary
    errors are retried for `retry_for_s` seconds; idempotency keys make sure that nothing is done twice.
    `min_slot_s` is the minimum duration of a slot, and the slot's actions are spread over this time.
    """

    def __init__(
        self,
        plan: Plan,
        clock: CellClock,
        executor: ActionExecutor,
        departments: Departments,
        *,
        timers_s: float,
        retry_for_s: float,
        callbacks: ProgressCallbacks,
        min_slot_s: float = 0.0,
    ) -> None:
        self._clock = clock
        self._executor = executor
        self._departments = departments
        self._spread_s = 0.8 * min_slot_s
        self._min_slot_s = max(min_slot_s, 2 * timers_s)
        self._retry_for_s = retry_for_s
        self._callbacks = callbacks
        self._reported: set[tuple[str, int]] = set()
        self._actions_by_slot = group_actions_by_slot(plan)

    def run(self, slots: Iterable[Slot]) -> None:
        """Run the slots, then wait until the cell is idle. Raises: OperatorError, RefusedError."""
        left = list(reversed(list(slots)))
        attempt = Attempt(left[-1])
        with ThreadPoolExecutor(THREADS, thread_name_prefix="demo") as pool:
            while left:
                try:
                    with self._clock.connected(pause_s=_PAUSE_S) as traffic:
                        while left:
                            attempt = attempt.again(left[-1])
                            self._run_slot(attempt, pool)
                            left.pop()
                        traffic.drain(within_s=self._retry_for_s)
                except DepartmentRefusedError:
                    raise
                except _TEMPORARY_ERRORS:
                    if attempt.elapsed_s > self._retry_for_s:
                        raise
                    time.sleep(_RETRY_PAUSE_S)

    def _run_slot(self, attempt: Attempt, pool: ThreadPoolExecutor) -> None:
        slot = attempt.slot
        self._move_clock(attempt)
        moved = time.monotonic()
        self._callbacks.slot_started(slot)
        futures = [
            pool.submit(self._execute_actions, slot, case, actions)
            for case, actions in self._actions_by_slot[slot.number]
        ]
        # All of them, before an error is raised and the slot is retried.
        wait(futures)
        for each in futures:
            each.result()
        for case, actions in self._actions_by_slot[slot.number + 1]:
            # Meanwhile. Errors are ignored here: the action itself will raise them.
            pool.submit(self._prepare_actions, case, actions)
        self._departments.wait_for_answers(within_s=self._retry_for_s)
        time.sleep(max(0.0, self._min_slot_s - (time.monotonic() - moved)))

    def _move_clock(self, attempt: Attempt) -> None:
        """Set the clock to the slot's time once the cell is idle, unless an earlier attempt already has."""
        if attempt.number > 1 and self._is_clock_at(attempt.slot):
            return
        # Ahead by the time since the first attempt: some services may have been moved before it failed.
        at = attempt.slot.at + timedelta(seconds=attempt.elapsed_s)
        self._clock.set(at, backwards=attempt.slot.number == 0, within_s=self._retry_for_s)

    def _is_clock_at(self, slot: Slot) -> bool:
        try:
            reading = self._clock.read()
        except OperatorError:
            return False
        return timedelta(0) <= reading.now - slot.at < _SLOT_TOLERANCE

    def _prepare_actions(self, case: PlannedCase, actions: list[int]) -> None:
        for number in actions:
            self._executor.prepare(case, number)

    def _execute_actions(self, slot: Slot, case: PlannedCase, actions: list[int]) -> None:
        time.sleep(self._spread_s * (crc32(f"{case.key} {slot.number}".encode()) % 100) / 100)
        for number in actions:
            self._executor.execute(case, number, slot)
            if (case.key, number) not in self._reported:
                self._reported.add((case.key, number))
                self._callbacks.action_done(slot, case, case.actions[number])


class Attempt:
    """One attempt to run a slot. `number` is the count of the attempts at this slot."""

    def __init__(self, slot: Slot, number: int = 0, began: float | None = None) -> None:
        self.slot = slot
        self.number = number
        self._began = time.monotonic() if began is None else began

    @property
    def elapsed_s(self) -> float:
        """Seconds since the first attempt."""
        return time.monotonic() - self._began

    def again(self, slot: Slot) -> Attempt:
        """Return the next attempt; the count and the timer restart if `slot` is a different slot."""
        return Attempt(slot, self.number + 1, self._began) if slot is self.slot else Attempt(slot, 1)


def group_actions_by_slot(plan: Plan) -> dict[int, list[tuple[PlannedCase, list[int]]]]:
    """Return, for each slot number, the cases that act in the slot and the indexes of their actions.

    Messages of departments come first, since they cause the most work in the background; the rest follows in
    the order of the closed loop.
    """
    agenda: dict[int, list[tuple[PlannedCase, list[int]]]] = defaultdict(list)
    for case in plan.cases:
        for slot, actions in groupby(range(len(case.actions)), key=lambda number: case.actions[number].slot):
            agenda[slot].append((case, list(actions)))
    for entries in agenda.values():
        entries.sort(key=lambda entry: _rank_action(entry[0].actions[entry[1][0]].kind))
    return agenda


def _rank_action(kind: ActionKind) -> tuple[bool, int]:
    return kind not in SENT_BY_DEPARTMENTS, _IN_ORDER.index(kind)
