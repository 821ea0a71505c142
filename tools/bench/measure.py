"""Measures loops per second, and each process's CPU time per loop."""

import time
from collections.abc import Mapping

import msgspec

from tools.bench.cpu import measure_seconds
from tools.bench.loop import Loops
from tools.bench.participants import Participants

# Enough for 3,000 loops on a busy machine, which finishes six a second.
WITHIN_S = 900.0


class Figures(msgspec.Struct, frozen=True, kw_only=True):
    """The results of a closed-loop measurement.

    The `total` CPU time includes the load generator and the simulated department.
    """

    loops: int
    in_flight: int
    seconds: float
    loops_per_s: float
    cpu_ms_per_loop: dict[str, float]
    errors: int
    first_errors: tuple[str, ...] = ()


def measure(
    host: str,
    port: int,
    participants: Participants,
    pids: Mapping[str, int],
    *,
    loops: int,
    in_flight: int,
) -> Figures:
    """Measure `loops` closed loops, of which `in_flight` run at a time."""
    before = measure_seconds(pids)
    began = time.monotonic()
    tally = Loops(host, port, participants, total=loops, in_flight=in_flight).run(within_s=WITHIN_S)
    took = max(tally.ended.values(), default=time.monotonic()) - began
    # The events of the last loops are still being handled.
    time.sleep(1.0)
    after = measure_seconds(pids)
    done = max(1, len(tally.ended))
    spent = {name: round((after[name] - before[name]) * 1000 / done, 2) for name in after}
    return Figures(
        loops=len(tally.ended),
        in_flight=in_flight,
        seconds=round(took, 2),
        loops_per_s=round(len(tally.ended) / took, 1),
        cpu_ms_per_loop={**spent, "total": round(sum(spent.values()), 2)},
        errors=len(tally.errors),
        first_errors=tuple(tally.errors[:3]),
    )
