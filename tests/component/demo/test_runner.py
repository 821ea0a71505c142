"""Slots are run one after the other; an action that fails for a moment is tried again and done once."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from demo.departments import DepartmentRefusedError
from demo.http_client import RefusedError
from demo.plans.planned_case import SENT_BY_DEPARTMENTS, Action, ActionKind, PlannedCase
from demo.plans.slots import Slot
from demo.runner import PlanRunner, ProgressCallbacks, group_actions_by_slot
from ops.admin.clock import Reading
from ops.errors import OperatorError
from tests.unit.demo.plans import planned

PLAN = planned(7, 0.05)
SLOTS = PLAN.slots[:40]  # type: ignore[index]


class Cell:
    """A fake clock, action executor and departments, which fail when they are told to."""

    def __init__(self) -> None:
        self.moves: list[tuple[datetime, bool]] = []
        self.done: list[tuple[str, int, int]] = []
        self.ready: list[tuple[str, int]] = []
        self.drained = 0
        self.waits = 0
        self.faults: list[tuple[str, Exception]] = []
        self._lock = threading.Lock()

    def fail(self, where: str) -> None:
        with self._lock:
            found = next((fault for fault in self.faults if fault[0] == where), None)
            if found is not None:
                self.faults.remove(found)
                raise found[1]

    @contextmanager
    def connected(self, **_: float) -> Iterator[Cell]:
        self.fail("open")
        yield self

    def drain(self, **_: float) -> None:
        self.drained += 1

    def set(self, at: datetime, *, backwards: bool, **_: float) -> None:
        self.fail("clock")
        self.moves.append((at, backwards))

    def read(self) -> Reading:
        now = self.moves[-1][0] if self.moves else datetime.now(UTC)
        return Reading(now, timedelta(0))

    def prepare(self, case: PlannedCase, number: int) -> None:
        self.fail("ready")
        self.ready.append((case.key, number))

    def execute(self, case: PlannedCase, number: int, slot: Slot) -> None:
        self.fail(f"do {case.key} {number}")
        with self._lock:
            self.done.append((case.key, number, slot.number))

    def wait_for_answers(self, **_: float) -> None:
        self.fail("answers")
        self.waits += 1


def run(cell: Cell, *, retry_for_s: float = 5.0, seen: list[Any] | None = None) -> Cell:
    told = [] if seen is None else seen
    callbacks = ProgressCallbacks(
        lambda _: None, lambda _, case, action: told.append((case.key, action.kind))
    )
    runner = PlanRunner(
        PLAN,
        cell,
        cell,
        cell,
        timers_s=0.0,
        retry_for_s=retry_for_s,
        callbacks=callbacks,  # type: ignore[arg-type]
    )
    runner.run(SLOTS)
    return cell


@pytest.fixture(autouse=True)
def _quickly(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("demo.runner._RETRY_PAUSE_S", 0.0)


def expected() -> set[tuple[str, int, int]]:
    return {
        (case.key, number, action.slot)
        for case in PLAN.cases
        for number, action in enumerate(case.actions)
        if action.slot < len(SLOTS)
    }


def an_action() -> tuple[PlannedCase, int, Action]:
    return next(
        (case, number, action)
        for case in PLAN.cases
        for number, action in enumerate(case.actions)
        if 5 < action.slot < len(SLOTS)
    )


def test_every_action_is_done_in_its_slot_once_the_clock_shows_it() -> None:
    cell = run(Cell())
    assert set(cell.done) == expected()
    assert [slot for _, _, slot in cell.done] == sorted(slot for _, _, slot in cell.done)
    assert [at.replace(second=0, microsecond=0) for at, _ in cell.moves] == [slot.at for slot in SLOTS]
    assert [backwards for _, backwards in cell.moves] == [True] + [False] * (len(SLOTS) - 1)


def test_the_actions_of_one_case_in_one_slot_are_done_in_order() -> None:
    several = [
        actions
        for entries in group_actions_by_slot(PLAN).values()
        for _, actions in entries
        if len(actions) > 1
    ]
    assert several
    assert all(actions == sorted(actions) for actions in several)


def test_departments_are_waited_for_in_every_slot_and_the_cell_at_the_end() -> None:
    cell = run(Cell())
    assert (cell.waits, cell.drained) == (len(SLOTS), 1)


def test_the_actions_of_the_next_slot_are_prepared_in_this_one() -> None:
    first, last = SLOTS[0].number, SLOTS[-1].number
    later = {(key, number) for key, number, slot in expected() if slot != first}
    ready = run(Cell()).ready
    assert {each for each in ready if each in later} == later
    after = {
        (case.key, number) for case, actions in group_actions_by_slot(PLAN)[last + 1] for number in actions
    }
    assert set(ready) - later == after


def test_a_preparation_that_fails_is_made_up_for_by_the_action() -> None:
    cell = Cell()
    cell.faults.append(("ready", OSError("gone")))
    assert set(run(cell).done) == expected()
    assert not cell.faults


def test_messages_on_the_bus_come_first_and_archiving_last() -> None:
    for entries in group_actions_by_slot(PLAN).values():
        kinds = [case.actions[actions[0]].kind for case, actions in entries]
        sent = [kind in SENT_BY_DEPARTMENTS for kind in kinds]
        assert sent == sorted(sent, reverse=True)
        archived = [kind is ActionKind.ARCHIVE for kind in kinds]
        assert archived == sorted(archived)


@pytest.mark.parametrize(
    "error", [OperatorError("the broker is away"), ConnectionResetError(), OSError("gone")], ids=repr
)
@pytest.mark.parametrize("where", ["open", "clock", "answers", "do"])
def test_a_temporary_error_changes_nothing(error: Exception, where: str) -> None:
    case, number, _ = an_action()
    cell = Cell()
    cell.faults.append((f"do {case.key} {number}" if where == "do" else where, error))
    seen: list[Any] = []
    run(cell, seen=seen)
    assert set(cell.done) == expected()
    assert len(seen) == len(expected())


def test_the_clock_is_not_moved_again_for_a_slot_that_is_retried() -> None:
    cell = Cell()
    cell.faults.append(("answers", OperatorError("away")))
    run(cell)
    assert len(cell.moves) == len(SLOTS)


def test_a_clock_that_was_moved_in_some_services_alone_is_set_no_earlier(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    cell = Cell()
    attempts: list[datetime] = []
    real = cell.set

    def differing(at: datetime, **given: Any) -> None:
        attempts.append(at)
        if len(attempts) == 1:
            raise OperatorError("one of them was killed")
        real(at, **given)

    monkeypatch.setattr(cell, "set", differing)
    monkeypatch.setattr(cell, "read", _raiser(OperatorError("they differ")))
    run(cell)
    assert attempts[1] > attempts[0]


def test_an_error_that_lasts_is_raised_in_the_end() -> None:
    cell = Cell()
    cell.faults += [("clock", OperatorError("away for good"))] * 1000
    with pytest.raises(OperatorError, match="for good"):
        run(cell, retry_for_s=0.05)


@pytest.mark.parametrize(
    "error", [DepartmentRefusedError("refused"), RefusedError("/cases", 409, {"code": "x"})]
)
def test_a_refusal_is_not_retried(error: Exception) -> None:
    case, number, _ = an_action()
    cell = Cell()
    cell.faults.append((f"do {case.key} {number}", error))
    with pytest.raises(type(error)):
        run(cell)
    assert not cell.faults


def _raiser(error: Exception) -> Callable[[], Any]:
    def fail() -> Any:
        raise error

    return fail
