"""Checks that every acknowledged step was taken, and that no refused one was."""

from collections import Counter
from collections.abc import Iterator

from tools.fault.checks.recorded_run import Op, RecordedRun
from tools.fault.checks.violations import Kind, Violation
from tools.fault.final_state import FinalCase, FinalOrder, Line

# The timeline steps that each action of a client causes.
_STEPS_OF = {
    "sign": ("work_order.signed",),
    "complete": ("work_order.completed",),
    "return": ("work_order.returned",),
    "check": ("pass_check", "fail_check"),
    "visit": ("record_satisfied", "record_dissatisfied"),
    "archive": ("archive",),
}
_HAND_IN = "hand_in"
ACTIONS = frozenset({*_STEPS_OF, _HAND_IN})


def check(run: RecordedRun) -> Iterator[Violation]:
    """Yield acknowledged steps that are missing, and refused ones that were taken."""
    possible = {(op.action, op.case_id) for op in run.ops if not op.refused}
    for op in run.ops:
        if op.action not in ACTIONS or not op.case_id:
            continue
        taken = _was_step_taken(op, run)
        if op.accepted and not taken:
            yield Violation(Kind.LOST, f"{_describe_operation(op)} was acknowledged and is missing")
        elif op.refused and taken and (op.action, op.case_id) not in possible:
            yield Violation(Kind.FALSE_REFUSAL, f"{_describe_operation(op)} was refused and yet taken")
        if len(op.answers) > 1:
            yield Violation(
                Kind.DOUBLED, f"{_describe_operation(op)} was acknowledged for {' and '.join(op.answers)}"
            )
    yield from _check_orders_against_timelines(run)


def count_without_case(run: RecordedRun) -> int:
    """Return how many acknowledged steps name no case, so that they cannot be checked."""
    return sum(op.accepted and not op.case_id for op in run.ops if op.action in ACTIONS)


def count_unrequested(run: RecordedRun) -> int:
    """Return how many steps of the run's cases no client has requested."""
    requested = {(op.action, op.case_id) for op in run.ops}
    return sum(
        (action, case_id) not in requested
        for case_id in run.op_of
        for action, steps in _STEPS_OF.items()
        for line in run.cases[case_id].life
        if line.step in steps and line.kind != "timer"
    )


def _was_step_taken(op: Op, run: RecordedRun) -> bool:
    """Whether the final state shows the effect of an operation on its case."""
    case = run.cases.get(op.case_id)
    if case is None:
        return False
    if op.action != _HAND_IN:
        return any(line.step in _STEPS_OF[op.action] for line in case.life if line.kind != "timer")
    orders = run.orders_of.get(case.case_id, [])
    has_result = any(order.result_id for order in orders)
    is_completed = any(order.completed_at for order in orders)
    # A result is visible only once its order is completed; until then it is assumed to be there.
    return has_result or not is_completed


def _check_orders_against_timelines(run: RecordedRun) -> Iterator[Violation]:
    """Yield differences between orders and the timelines of their cases."""
    for case in run.state.cases:
        orders = run.orders_of.get(case.case_id, [])
        yield from _check_single_order(case, orders)
        recorded = {(line.detail.get("order_id", ""), line.step) for line in case.life}
        for order in orders:
            yield from _compare_order_with_timeline(case, order, recorded)
        existing = {order.order_id for order in orders}
        for line in _iter_offer_lines(case):
            if line.detail.get("order_id") not in existing:
                yield Violation(Kind.LOST, f"case {case.case_id} was offered as an order that is not there")
    yield from _check_order_references(run)


def _check_order_references(run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation for each order without a case, and for each result shared by several orders."""
    for order in run.state.orders:
        if order.case_id not in run.cases:
            words = f"order {order.order_id} is of case {order.case_id}, which is not there"
            yield Violation(Kind.LOST, words)
    results = Counter(order.result_id for order in run.state.orders if order.result_id)
    for result_id, times in results.items():
        if times > 1:
            yield Violation(Kind.DOUBLED, f"result {result_id} belongs to {times} orders")


def _iter_offer_lines(case: FinalCase) -> Iterator[Line]:
    return (line for line in case.life if line.step == "work_order.offered")


def _check_single_order(case: FinalCase, orders: list[FinalOrder]) -> Iterator[Violation]:
    """Yield a violation for each cycle with several orders that were neither returned nor recalled."""
    active = [order.cycle for order in orders if order.state not in ("returned", "recalled")]
    for cycle in dict.fromkeys(active):
        if active.count(cycle) > 1:
            words = f"case {case.case_id} has {active.count(cycle)} orders in cycle {cycle}"
            yield Violation(Kind.DOUBLED, words)


def _compare_order_with_timeline(
    case: FinalCase, order: FinalOrder, recorded: set[tuple[str, str]]
) -> Iterator[Violation]:
    """Yield a violation for each step that only the order or only the case's timeline shows.

    `recorded` has the order id and the step of each line of the timeline.
    """
    happened = {
        "work_order.offered": True,
        "work_order.signed": order.signed_at is not None,
        "work_order.completed": order.completed_at is not None,
    }
    for step, done in happened.items():
        is_in_timeline = (order.order_id, step) in recorded
        if done != is_in_timeline:
            side = "its order" if done else "its timeline"
            yield Violation(Kind.LOST, f"case {case.case_id}: only {side} has {step}")


def _describe_operation(op: Op) -> str:
    return f"{op.action} {op.name} of case {op.case_id}"
