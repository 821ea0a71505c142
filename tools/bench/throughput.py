"""`./qiaotou bench loops`: takes cases from report to archive, here or in turn with another revision."""

from collections.abc import Iterator
from contextlib import nullcontext
from statistics import median

from ops.cell import Cell
from ops.runtime.mode import refuse_production
from tools.bench import against
from tools.bench.benchmark import Options, Row, print_by_process
from tools.bench.cells import run_new_cell
from tools.bench.measure import Figures

_SMOKE_LOOPS, _LOOPS, _IN_FLIGHT = 600, 3000, 64


def run(options: Options) -> Iterator[Row]:
    """Measure the cases per second, and the CPU time of each."""
    if options.against:
        yield from _compare(options, options.against)
        return
    loops = _SMOKE_LOOPS if options.smoke else _LOOPS
    with (
        nullcontext(Cell(options.cells[0]))
        if options.cells
        else run_new_cell("loops", options.display) as cell
    ):
        refuse_production(cell, "benchmarks, which fill it with invented cases")
        runner = against.Runner(cell)
        warm_up = runner.run(against.WARM_UP, _IN_FLIGHT)
        found = runner.run(loops, _IN_FLIGHT)
    print_by_process(options.display, "CPU of a case", {"ms": found.cpu_ms_per_loop})
    for error in warm_up.first_errors:
        options.display.error(f"While warming up: {error}")
    for error in found.first_errors:
        options.display.error(error)
    # After an error the warm-up leaves a case open, which may end in the measured turn.
    yield _build_row([found], fails=found.errors > 0 or found.loops < loops)


def _compare(options: Options, revision: str) -> Iterator[Row]:
    plan = against.SHORT if options.smoke else against.FULL
    with options.display.stage(
        f"Both checkouts have taken {plan.loops} cases round, {plan.pairs} times in turn"
    ):
        found = against.compare(revision, plan)
    for each in found.comparisons:
        here, there = [pair.this for pair in each.pairs], [pair.other for pair in each.pairs]
        columns = {"this": _compute_median_cpu(here), revision: _compute_median_cpu(there)}
        print_by_process(options.display, f"CPU ms of a case, {each.in_flight} open", columns)
        ratios = sorted(pair.cpu_ratio for pair in each.pairs)
        remark = (
            f": {each.cpu_ratio} times the CPU of {revision} "
            f"(pairs from {ratios[0]:.2f} to {ratios[-1]:.2f}), at {each.speed_ratio} times its speed"
        )
        yield _build_row(here, remark, fails=any(turn.errors for turn in (*here, *there)))
    yield Row(
        "one case at a time: until a report is answered (p50); until the department's result is seen (p95)",
        f"{found.reported.this.p50_ms:.0f} ms; {found.answered.this.p95_ms:.0f} ms. "
        f"On {revision}: {found.reported.other.p50_ms:.0f} ms; {found.answered.other.p95_ms:.0f} ms",
    )


def _compute_median_cpu(turns: list[Figures]) -> dict[str, float]:
    return {name: median(each.cpu_ms_per_loop[name] for each in turns) for name in turns[0].cpu_ms_per_loop}


def _build_row(turns: list[Figures], remark: str = "", *, fails: bool) -> Row:
    per_s, cpu_ms = median(each.loops_per_s for each in turns), _compute_median_cpu(turns)["total"]
    measures = f"cases from report to archive, {turns[0].in_flight} open at a time"
    return Row(measures, f"{per_s:.0f} cases/s, {cpu_ms:.1f} ms CPU each{remark}", fails)
