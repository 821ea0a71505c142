"""A run passes only if every figure was measured and meets its goal."""

import signal
from typing import Any

import msgspec
import pytest

from tools.fault.checker import Verdict
from tools.fault.checks.violations import ViolationCount
from tools.fault.deliveries import Deliveries
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.faults.links import LINK_FAILURES, BrokenLink
from tools.fault.faults.messages import Poisoned
from tools.fault.faults.processes import EndedProcess
from tools.fault.faults.servers import SuspendedBroker
from tools.fault.figures import NEVER, Figures, find_missed_goals, list_goals
from tools.fault.history import InjectedFault
from tools.fault.run import describe_shortfalls, find_unexpected_exits
from tools.fault.runner import count_excess_exits, describe_unexpected_notes, get_first_delivery_s
from tools.fault.traffic import compute_percentile, sum_metric

METRICS = """\
# TYPE rabbitmq_queue_messages gauge
rabbitmq_queue_messages 3
# TYPE rabbitmq_queue_messages_ready gauge
rabbitmq_queue_messages_ready 2
# TYPE rabbitmq_global_messages_redelivered_total counter
rabbitmq_global_messages_redelivered_total{protocol="amqp091",queue_type="rabbit_quorum_queue"} 4
rabbitmq_global_messages_redelivered_total{protocol="amqp091",queue_type="rabbit_classic_queue"} 5
"""


def good_figures(**others: Any) -> Figures:
    figures = Figures(
        seed=7,
        short=False,
        seconds=1500.0,
        loops_per_s=16.0,
        accepted=20_000,
        archived=20_000,
        faults=60,
        lost=0,
        doubled=0,
        disordered=0,
        false_201=0,
        false_refusals=0,
        never_applied=0,
        applied_out_of_order=0,
        left_standing=0,
        never_heard=0,
        unlogged=0,
        parked=1.0,
        exits=2,
        exits_too_many=0,
        outbox_lag_p99_s=0.2,
        pruned=50_000,
        backlog=10_000,
        drain_10000_s=30.0,
        first_delivery_s=11.0,
        hang_restarted_s=70.0,
        reconnected_s=12.0,
        longest_block_s=9.0,
        longest_block="a list",
        restarts=56,
        longest_stop_s=2.0,
        executed_twice=0,
        delivered_again={},
        troubles=(),
        violations={},
        by_component={},
        notes={},
    )
    return msgspec.structs.replace(figures, **others)


def test_a_run_that_meets_every_goal_passes() -> None:
    assert find_missed_goals(good_figures()) == []


@pytest.mark.parametrize(
    ("figure", "measured"),
    [
        ("accepted", 19_999),
        ("faults", 59),
        ("lost", 1),
        ("doubled", 1),
        ("disordered", 1),
        ("false_201", 1),
        ("false_refusals", 1),
        ("never_applied", 1),
        ("applied_out_of_order", 1),
        ("left_standing", 1),
        ("never_heard", 1),
        ("unlogged", 1),
        ("parked", 0.99),
        ("suspected", 3),
        ("exits", 3),
        ("exits_too_many", 1),
        ("outbox_lag_p99_s", 1.01),
        ("drain_10000_s", 60.1),
        ("first_delivery_s", 30.1),
        ("reconnected_s", 30.1),
        ("longest_stop_s", 30.1),
        ("longest_block_s", 10.1),
        ("restarts", 49),
        ("executed_twice", 1),
    ],
)
def test_one_missed_goal_is_enough_to_fail(figure: str, measured: float) -> None:
    assert [goal.name for goal in find_missed_goals(good_figures(**{figure: measured}))] == [figure]


@pytest.mark.parametrize("figure", ["drain_10000_s", "first_delivery_s", "reconnected_s", "outbox_lag_p99_s"])
def test_a_time_that_was_not_measured_misses_its_goal(figure: str) -> None:
    assert find_missed_goals(good_figures(**{figure: NEVER}))


def test_a_number_that_was_not_counted_misses_its_goal() -> None:
    figures = good_figures(parked=-1.0, exits=-1, executed_twice=-1)
    assert {goal.name for goal in find_missed_goals(figures)} == {"parked", "exits", "executed_twice"}


def test_a_short_run_requires_the_same_correctness() -> None:
    strict = {"lost", "doubled", "disordered", "false_201", "parked", "exits", "executed_twice"}
    assert strict <= {goal.name for goal in list_goals(short=True)}
    figures = good_figures(short=True, lost=1)
    assert [goal.name for goal in find_missed_goals(figures)] == ["lost"]


@pytest.mark.parametrize(
    ("figure", "measured"),
    [("lost", 1), ("doubled", 1), ("disordered", 1), ("faults", 2), ("failover_s", NEVER)],
)
def test_a_cluster_run_requires_the_same_correctness_and_a_failover(figure: str, measured: float) -> None:
    good = {"cluster": True, "faults": 3, "failover_s": 20.0, "restarts": 0, "parked": -1.0}
    assert [goal.name for goal in find_missed_goals(good_figures(**good | {figure: measured}))] == [figure]


def test_a_metric_is_summed_over_its_own_labels_only() -> None:
    assert sum_metric(METRICS, "rabbitmq_queue_messages") == 3
    assert sum_metric(METRICS, "rabbitmq_global_messages_redelivered_total") == 9


def test_a_missing_metric_is_not_taken_for_zero() -> None:
    with pytest.raises(LookupError):
        sum_metric(METRICS, "rabbitmq_global_messages")


def test_a_percentile_without_values_is_infinite() -> None:
    assert compute_percentile([], 0.99) == float("inf")
    assert compute_percentile([float(number) for number in range(100)], 0.99) == 99.0
    assert compute_percentile([0.1], 0.99) == 0.1


def test_an_order_of_an_earlier_report_does_not_count_as_first_delivery() -> None:
    deliveries = Deliveries()
    deliveries.record_order(0.0)
    deliveries.count_from_now()
    deliveries.record_order(0.0)
    assert deliveries.wait_for_first_s(within_s=0.01) is None


def test_the_first_order_of_a_later_report_is_counted() -> None:
    deliveries = Deliveries()
    deliveries.count_from_now()
    deliveries.record_order(float("inf"))
    found = deliveries.wait_for_first_s(within_s=0.01)
    assert found is not None
    assert 0 <= found < 1


def test_a_fault_that_finds_fewer_than_expected_is_reported() -> None:
    assert describe_shortfalls({"held": 3, "again": 3, "well_s": 0.1}) == []
    assert describe_shortfalls({"held": 3, "again": 2}) == ["of 3 held 2 again"]
    assert describe_shortfalls({"tried": 4}) == ["of 4 tried 0 refused"]
    assert describe_shortfalls({"asked": 1, "again": 1, "purged": 4}) == []
    assert describe_shortfalls({"asked": 1, "again": 0, "purged": 4}) == ["of 1 asked 0 again"]


def a_fault(**facts: Any) -> InjectedFault:
    return InjectedFault(name="poison", component="message", injected_at=0.0, healed_at=1.0, facts=facts)


def test_exits_beyond_the_allowance_of_a_message_are_counted() -> None:
    assert count_excess_exits(a_fault(exits=2, allowed_exits=2)) == 0
    assert count_excess_exits(a_fault(exits=3, allowed_exits=2)) == 1
    assert count_excess_exits(a_fault(exits=1, allowed_exits=0)) == 1
    assert count_excess_exits(a_fault(well_s=1.0)) == 0


def test_a_delivery_that_was_not_measured_is_not_taken_for_a_fast_one() -> None:
    assert get_first_delivery_s(a_fault()) == NEVER
    assert get_first_delivery_s(msgspec.structs.replace(a_fault(), first_delivery_s=2.5)) == 2.5


PIDS = {"gateway": 1, "intake": 2, "notify": 3}


@pytest.mark.parametrize(
    ("fault", "facts", "found"),
    [
        (SuspendedBroker(), {}, ["notify"]),
        (EndedProcess("intake", signal.SIGKILL), {}, ["notify"]),
        (EndedProcess("notify", signal.SIGKILL), {}, []),
        (Poisoned("bad JSON"), {"service": "notify", "allowed_exits": 0}, ["notify"]),
        (Poisoned("kills the process"), {"service": "notify", "allowed_exits": 2}, []),
        (Poisoned("kills the process"), {"service": "intake", "allowed_exits": 2}, ["notify"]),
        (BrokenLink(LINK_FAILURES[0], "notify", "broker"), {}, ["notify"]),
    ],
    ids=lambda value: getattr(value, "name", ""),
)
def test_an_unexpected_exit_is_found(fault: Fault, facts: Measurements, found: list[str]) -> None:
    after = PIDS | {"notify": 4}
    assert find_unexpected_exits(PIDS, after, fault, facts) == found
    assert find_unexpected_exits(PIDS, PIDS, fault, facts) == []


def test_notes_that_must_be_zero_in_a_private_cell_are_reported() -> None:
    notes = {
        "cases_of_others": 0,
        "steps_nobody_asked_for": 2,
        "steps_of_no_case": 0,
        "seals_not_in_the_log_yet": 1,
        "heard_again": 9,
    }
    nothing = ViolationCount()
    verdict = Verdict(
        accepted=1,
        lost=nothing,
        doubled=nothing,
        disordered=nothing,
        false_201=nothing,
        false_refusals=nothing,
        notes=notes,
    )
    assert describe_unexpected_notes(verdict) == ["2 steps_nobody_asked_for", "1 seals_not_in_the_log_yet"]
