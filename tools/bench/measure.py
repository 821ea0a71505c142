"""Measures loops per second, each process's CPU time per loop, and the duration of a loop."""

import statistics
import time
from collections.abc import Mapping

import msgspec

from tools.bench.cpu import measure_seconds
from tools.bench.loop import Loops, Tally
from tools.bench.participants import Participants

# Enough for 3,000 loops on a busy machine, which finishes six a second.
WITHIN_S = 900.0


class Figures(msgspec.Struct, frozen=True, kw_only=True):
    """The results of a closed-loop measurement.

    The `total` CPU time includes the load generator and the simulated department. A loop lasts from report to
    archive, including the wait for the next poll of a list.
    """

    loops: int
    in_flight: int
    seconds: float
    loops_per_s: float
    cpu_ms_per_loop: dict[str, float]
    loop_seconds_p50: float
    loop_seconds_p95: float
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
    warm_up: int,
) -> Figures:
    """Warm up, then measure `loops` closed loops, of which `in_flight` run at a time."""
    if warm_up:
        Loops(host, port, participants, total=warm_up, in_flight=in_flight).run(within_s=WITHIN_S)
    before = measure_seconds(pids)
    began = time.monotonic()
    tally = Loops(host, port, participants, total=loops, in_flight=in_flight).run(within_s=WITHIN_S)
    took = max(tally.ended.values(), default=time.monotonic()) - began
    # The events of the last loops are still being handled.
    time.sleep(1.0)
    after = measure_seconds(pids)
    done = max(1, len(tally.ended))
    spent = {name: round((after[name] - before[name]) * 1000 / done, 2) for name in after}
    durations = sorted(_list_loop_durations(tally)) or [0.0]
    return Figures(
        loops=len(tally.ended),
        in_flight=in_flight,
        seconds=round(took, 2),
        loops_per_s=round(len(tally.ended) / took, 1),
        cpu_ms_per_loop={**spent, "total": round(sum(spent.values()), 2)},
        loop_seconds_p50=round(statistics.median(durations), 3),
        loop_seconds_p95=round(durations[int(len(durations) * 0.95)], 3),
        errors=len(tally.errors),
        first_errors=tuple(tally.errors[:3]),
    )


def _list_loop_durations(tally: Tally) -> list[float]:
    return [ended - tally.began[case] for case, ended in tally.ended.items() if case in tally.began]
