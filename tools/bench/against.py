"""`./qiaotou bench loops --against REVISION`: closed loops on this checkout and on another one, in turn.

A machine's absolute figures vary with the hour and with its other load. The ratio of two consecutive turns
stays comparable, even on a busy machine. Each checkout starts a new cell with its own commands, and only one
cell is under load at a time.
"""

import os
import shutil
import statistics
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import cycle, islice
from pathlib import Path
from typing import NamedTuple

import msgspec

from ops.cell import REPOSITORY, Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.status import list_components
from services.registry.demo import PASSWORD
from tools.bench import alone
from tools.bench.measure import Figures, measure
from tools.bench.participants import DEPARTMENT, Participants, sign_in_participants

FOLDER = REPOSITORY / "var" / "bench-against"
WARM_UP = 150
_CASES_PER_IDLE_TURN = 15
# This one, the other, the other, this one: what drifts steadily affects both alike.
ORDER = (("this", "other"), ("other", "this"))


class Plan(NamedTuple):
    """The concurrency levels to measure, and the number of loops in each turn."""

    in_flight: tuple[int, ...]
    pairs: int
    loops: int


FULL = Plan(in_flight=(64, 192), pairs=6, loops=500)
# On a busy machine, many short turns tell more than a few long ones.
SHORT = Plan(in_flight=(64,), pairs=6, loops=150)


class Pair(msgspec.Struct, frozen=True, kw_only=True):
    """Two consecutive measurements of the same load, one on each checkout."""

    this: Figures
    other: Figures

    @property
    def cpu_ratio(self) -> float:
        """The CPU time per loop on this checkout, divided by that on the other checkout."""
        return self.this.cpu_ms_per_loop["total"] / self.other.cpu_ms_per_loop["total"]

    @property
    def speed_ratio(self) -> float:
        """The loops per second on this checkout, divided by those on the other checkout."""
        return self.this.loops_per_s / self.other.loops_per_s


class Comparison(msgspec.Struct, frozen=True, kw_only=True):
    """The pairs measured at one concurrency level, and the medians of their ratios."""

    in_flight: int
    pairs: tuple[Pair, ...]
    cpu_ratio: float
    speed_ratio: float


class Percentiles(NamedTuple):
    """The median and the 95th percentile of a latency."""

    p50_ms: float
    p95_ms: float


class Waits(msgspec.Struct, frozen=True, kw_only=True):
    """One latency, on this checkout and on the other."""

    this: Percentiles
    other: Percentiles


class ComparisonReport(msgspec.Struct, frozen=True, kw_only=True):
    """The comparisons under load, and two latencies in an idle cell.

    `reported` is how long the request of a report takes. `answered` is the time from a department's
    completion of an order until the case is shown as answered.
    """

    reported: Waits
    answered: Waits
    comparisons: tuple[Comparison, ...]


class Side(NamedTuple):
    """A checkout and the folder of its cell."""

    checkout: Path
    folder: Path


class Runner:
    """Runs closed loops in a running cell."""

    def __init__(self, cell: Cell) -> None:
        self.cell = cell
        self.pids = {each.name: each.pid for each in list_components(cell) if each.pid}
        self._participants: Participants = sign_in_participants(
            LOOPBACK, cell.ports["gateway"], PASSWORD, read_settings(cell, DEPARTMENT)
        )

    def run(self, loops: int, in_flight: int) -> Figures:
        """Measure one turn."""
        return measure(
            LOOPBACK,
            self.cell.ports["gateway"],
            self._participants,
            self.pids,
            loops=loops,
            in_flight=in_flight,
        )

    def run_alone(self, cases: int) -> alone.Waits:
        """Measure latencies with one case at a time, taking each case as far as its answer."""
        return alone.measure(LOOPBACK, self.cell.ports["gateway"], self._participants, cases=cases)


def compare(revision: str, plan: Plan) -> ComparisonReport:
    """Measure this checkout and that of `revision` in turn, idle and under load. Raises: OperatorError."""
    sides = list_sides(revision)
    with run_side(sides["this"]) as here, run_side(sides["other"]) as there:
        runners = {"this": Runner(here), "other": Runner(there)}
        reported, answered = _measure_idle_latencies(runners)
        comparisons = tuple(_compare_at_concurrency(runners, each, plan) for each in plan.in_flight)
        return ComparisonReport(reported=reported, answered=answered, comparisons=comparisons)


def list_sides(revision: str | None) -> dict[str, Side]:
    """Return this checkout as `this`, and a checkout of `revision`, if given, as `other`.

    Raises: OperatorError.
    """
    other = {"other": Side(_ensure_checkout(revision), FOLDER / "other")} if revision else {}
    return {"this": Side(REPOSITORY, FOLDER / "this"), **other}


def _measure_idle_latencies(runners: dict[str, Runner]) -> tuple[Waits, Waits]:
    """Return the times until a report is answered and until its result is seen. The cells take turns."""
    found: dict[str, list[alone.Waits]] = {name: [] for name in runners}
    for order in (*ORDER, *ORDER):
        for name in order:
            found[name].append(runners[name].run_alone(_CASES_PER_IDLE_TURN))
    reported = {name: [ms for each in turns for ms in each.reported] for name, turns in found.items()}
    answered = {name: [ms for each in turns for ms in each.answered] for name, turns in found.items()}
    return _summarise_waits(reported), _summarise_waits(answered)


def _summarise_waits(ms_by_side: dict[str, list[float]]) -> Waits:
    return Waits(
        this=_compute_percentiles(ms_by_side["this"]), other=_compute_percentiles(ms_by_side["other"])
    )


def _compute_percentiles(waits_ms: list[float]) -> Percentiles:
    ordered = sorted(waits_ms)
    return Percentiles(p50_ms=ordered[int(len(ordered) * 0.5)], p95_ms=ordered[int(len(ordered) * 0.95)])


def _compare_at_concurrency(runners: dict[str, Runner], in_flight: int, plan: Plan) -> Comparison:
    """Warm both cells up, then measure them in alternating order with `in_flight` cases open at a time."""
    for each in runners.values():
        each.run(WARM_UP, in_flight)
    pairs = [
        Pair(**{name: runners[name].run(plan.loops, in_flight) for name in order})
        for order in islice(cycle(ORDER), plan.pairs)
    ]
    return Comparison(
        in_flight=in_flight,
        pairs=tuple(pairs),
        cpu_ratio=_compute_median([each.cpu_ratio for each in pairs]),
        speed_ratio=_compute_median([each.speed_ratio for each in pairs]),
    )


def _compute_median(ratios: Sequence[float]) -> float:
    return round(statistics.median(ratios), 2)


def _ensure_checkout(revision: str) -> Path:
    """Return a working tree of a revision; it is cached with its installed packages."""
    folder = FOLDER / "checkout"
    # Names such as HEAD~1 mean another commit in the other working tree.
    commit = _run_git("rev-parse", "--verify", f"{revision}^{{commit}}")
    if folder.exists():
        _run_git("checkout", "--detach", "--force", commit, at=folder)
    else:
        _run_git("worktree", "prune")
        _run_git("worktree", "add", "--detach", str(folder), commit)
    return folder


def _run_git(*arguments: str, at: Path | None = None) -> str:
    done = subprocess.run(
        ["git", "-C", str(at or REPOSITORY), *arguments], capture_output=True, text=True, check=False
    )
    if done.returncode:
        raise OperatorError(f"git {arguments[0]} {arguments[-1]}: {done.stderr.strip()}")
    return done.stdout.strip()


@contextmanager
def run_side(side: Side, *, prometheus: bool = False) -> Iterator[Cell]:
    """Run a new cell with its own checkout's commands, without sample cases."""
    remove_cell(side)
    try:
        run_qiaotou(side, "up", "--detach", "--empty", "--cell", str(side.folder), prometheus=prometheus)
        yield Cell(side.folder)
    finally:
        remove_cell(side)


def remove_cell(side: Side) -> None:
    """Stop and delete a cell, including one left behind by a killed run."""
    if side.folder.exists():
        run_qiaotou(side, "down", "--cell", str(side.folder))
        shutil.rmtree(side.folder)


def run_qiaotou(side: Side, *arguments: str, prometheus: bool = False) -> str:
    """Run a side's own `./qiaotou`, and return what it printed. Raises: OperatorError."""
    command = [str(side.checkout / "qiaotou"), *arguments]
    environment = os.environ | ({} if prometheus else {"QIAOTOU_PROMETHEUS": "off"})
    done = subprocess.run(
        command, cwd=side.checkout, env=environment, capture_output=True, text=True, check=False
    )
    if done.returncode:
        raise OperatorError(f"{' '.join(command)} failed:\n{done.stdout}{done.stderr}")
    return done.stdout
