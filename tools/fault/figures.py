"""The figures of a fault run and their goals."""

from collections.abc import Callable
from typing import NamedTuple

import msgspec

NEVER = 1e9
MAX_HANG_S = 180


class Figures(msgspec.Struct, frozen=True, kw_only=True):
    """The measured figures, explained in docs/developer/faults.md.

    A figure that could not be measured is set to -1 (a count) or `NEVER` (a duration), and misses its goal.
    """

    seed: int
    short: bool
    cluster: bool = False
    failover_s: float = NEVER
    seconds: float
    loops_per_s: float
    accepted: int
    archived: int
    faults: int
    lost: int
    doubled: int
    disordered: int
    false_201: int
    false_refusals: int
    never_applied: int
    applied_out_of_order: int
    left_standing: int
    never_heard: int
    unlogged: int
    parked: float
    exits: int
    exits_too_many: int
    outbox_lag_p99_s: float
    pruned: int
    suspected: int = 0
    backlog: int
    drain_10000_s: float
    first_delivery_s: float
    reconnected_s: float
    hang_restarted_s: float = NEVER
    longest_block_s: float
    longest_block: str
    restarts: int
    longest_stop_s: float
    executed_twice: int
    delivered_again: dict[str, int]
    troubles: tuple[str, ...]
    violations: dict[str, list[str]]
    by_component: dict[str, int]
    notes: dict[str, int]


class Goal(NamedTuple):
    """One row of the table: the figure, the goal in words, and whether it is met."""

    name: str
    words: str
    is_met: Callable[[float], bool]


def at_least(name: str, minimum: float) -> Goal:
    """Return a goal with a minimum."""
    return Goal(name, f">= {minimum:,g}", lambda measured: measured >= minimum)


def at_most(name: str, maximum: float) -> Goal:
    """Return a goal with a maximum; an unmeasured figure misses it."""
    return Goal(name, f"<= {maximum:,g}", lambda measured: 0 <= measured <= maximum)


def exactly(name: str, wanted: float) -> Goal:
    """Return a goal with an exact value."""
    return Goal(name, f"{wanted:,g}", lambda measured: measured == wanted)


_CORRECT = (
    exactly("lost", 0),
    exactly("doubled", 0),
    exactly("disordered", 0),
    exactly("false_201", 0),
    exactly("false_refusals", 0),
    exactly("never_applied", 0),
    exactly("applied_out_of_order", 0),
    exactly("left_standing", 0),
    exactly("never_heard", 0),
    exactly("unlogged", 0),
)
_OF_WHOLE_AND_SHORT_RUN = (
    *_CORRECT,
    at_least("pruned", 1),
    exactly("parked", 1.0),
    at_most("suspected", 2),
    at_most("exits", 2),
    exactly("exits_too_many", 0),
    exactly("executed_twice", 0),
    at_most("longest_stop_s", 30),
    at_most("hang_restarted_s", MAX_HANG_S),
)
_OF_WHOLE_RUN = (
    at_least("accepted", 20_000),
    at_least("faults", 60),
    at_least("restarts", 50),
    at_least("backlog", 10_000),
    at_most("outbox_lag_p99_s", 1),
    at_most("drain_10000_s", 60),
    at_most("first_delivery_s", 30),
    at_most("reconnected_s", 30),
    at_most("longest_block_s", 10),
)
# Correctness has the same goals as in a whole run. Times may be twice as long: short runs share slow
# machines with other tests, and a broker may need 20 s to start.
_OF_SHORT_RUN = (
    at_least("accepted", 800),
    at_least("faults", 6),
    at_least("restarts", 7),
    at_least("backlog", 1_000),
    at_most("outbox_lag_p99_s", 2),
    at_most("drain_10000_s", 60),
    at_most("first_delivery_s", 60),
    at_most("reconnected_s", 60),
    at_most("longest_block_s", 20),
)
_OF_CLUSTER_RUN = (
    at_least("accepted", 500),
    exactly("faults", 3),
    at_most("failover_s", 60),
    at_most("first_delivery_s", 60),
    at_most("longest_block_s", 20),
    *_CORRECT,
)


def list_goals(*, short: bool, cluster: bool = False) -> tuple[Goal, ...]:
    """Return the goals in display order."""
    if cluster:
        return _OF_CLUSTER_RUN
    return (*(_OF_SHORT_RUN if short else _OF_WHOLE_RUN), *_OF_WHOLE_AND_SHORT_RUN)


def find_missed_goals(figures: Figures) -> list[Goal]:
    """Return the goals that are not met."""
    wanted = list_goals(short=figures.short, cluster=figures.cluster)
    return [goal for goal in wanted if not goal.is_met(getattr(figures, goal.name))]
