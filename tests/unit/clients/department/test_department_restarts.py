"""A program that crashes at one order is started again and again."""

from types import SimpleNamespace
from uuid import UUID

import pytest
from qiaotou_department import Order, lookup, reconciling
from qiaotou_department import department as subscriber
from qiaotou_department.sender import RECONCILE, SIGN

from tests.unit.clients.department.fake_cell import FakeCell, a_change, a_refusal
from tests.unit.clients.department.test_department_subscriber import a_department, until_idle

LIMIT = 20


@pytest.fixture(autouse=True)
def _impatient(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(subscriber, "POLL_S", 0.0)
    monkeypatch.setattr(lookup, "FIRST_PAUSE_S", 0.0)


def crashing_at(cell: FakeCell, order_id: UUID, *, reconcile: bool = False) -> bool:
    """Run a program until its queue is empty; return whether it crashed."""
    department = a_department(cell)

    @department.on_order
    def handle(order: Order) -> None:
        if order.id == order_id:
            order.sign()
            raise SystemExit
        order.sign()

    if reconcile:
        department._reconciling.request()
    try:
        until_idle(department, cell)
    except SystemExit:
        return True
    return False


def test_one_order_that_crashes_the_program_leaves_the_others_untried() -> None:
    cell = FakeCell()
    before, crashing, *after = (cell.offer() for _ in range(8))
    bodies = dict(zip(cell.states, cell.queue, strict=True))
    for _ in range(LIMIT):
        assert crashing_at(cell, crashing)
    assert cell.deliveries[bodies[crashing]] == LIMIT
    assert [cell.deliveries[bodies[order]] for order in (before, *after)] == [0] * 7
    assert {cell.states[order] for order in (before, *after)} == {"signed"}


def test_restarts_that_reconcile_do_not_fill_the_queue() -> None:
    cell = FakeCell()
    crashing, *others = (cell.offer() for _ in range(30))
    longest = 0
    for _ in range(85):
        crashing_at(cell, crashing, reconcile=True)
        longest = max(longest, len(cell.queue))
    assert longest < 4 * len(cell.states)
    assert {cell.states[order] for order in others} == {"signed"}


def test_a_reconcile_drops_older_offers_and_no_decision() -> None:
    cell = FakeCell()
    orders = [cell.offer() for _ in range(3)]
    cell.queue.append(a_change(orders[0], "extended"))
    department = a_department(cell)
    handled: list[object] = []
    department.on_order(lambda order: handled.append(order.id))
    department.on_change(lambda change: handled.append(change.change))
    department._reconciling.request()
    until_idle(department, cell)
    assert handled == ["extended", *orders]


def test_a_refused_reconcile_is_repeated_later(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("qiaotou_department.reconciling.AGAIN_AFTER_S", 0.0)
    cell = FakeCell()
    order_id = cell.offer()
    answer = cell._answer

    def refusing(message: object, data: dict[str, object]) -> bytes:
        if len(cell.said) > 1:
            return answer(message, data)  # type: ignore[arg-type]
        return a_refusal(message.id, None, "too_many_requests")  # type: ignore[attr-defined]

    monkeypatch.setattr(cell, "_answer", refusing)
    department = a_department(cell)
    handled: list[UUID] = []
    department.on_order(lambda order: handled.append(order.id))
    department._reconciling.request()
    until_idle(department, cell)
    assert handled == [order_id]


def test_orders_are_not_dropped_for_good_when_another_program_takes_the_answer(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    clock = SimpleNamespace(monotonic=lambda: 0.0)
    monkeypatch.setattr(reconciling, "time", clock)
    cell = FakeCell(silent=True)
    order_id = cell.offer()
    department = a_department(cell)
    handled: list[UUID] = []
    department.on_order(lambda order: handled.append(order.id))
    department._reconciling.request()
    until_idle(department, cell)
    assert (handled, cell.types_said()) == ([], [RECONCILE])
    for later in (reconciling.ANSWER_WITHIN_S, 10 * reconciling.ANSWER_WITHIN_S):
        clock.monotonic = lambda later=later: later
        department._stopping.clear()
        until_idle(department, cell)
        assert (handled, cell.types_said()) == ([order_id], [RECONCILE, RECONCILE])


def test_a_refusal_is_heard_without_taking_the_orders_before_it() -> None:
    cell = FakeCell(refuse="not_the_lead")
    orders = [cell.offer() for _ in range(3)]
    bodies = list(cell.queue)
    department = a_department(cell)

    @department.on_order
    def handle(order: Order) -> None:
        if order.id == orders[0]:
            with pytest.raises(subscriber.Refused, match="not_the_lead"):
                order.sign()
            raise SystemExit

    with pytest.raises(SystemExit):
        until_idle(department, cell)
    assert [cell.deliveries[body] for body in bodies] == [1, 0, 0]
    assert cell.types_said() == [SIGN]
