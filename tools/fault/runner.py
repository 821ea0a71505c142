"""Runs all phases of a fault run in a new cell, checks it, and adds up its figures."""

import time
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from random import Random
from typing import NamedTuple

from ops.cell import REPOSITORY, Cell
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from tools.fault.checker import Verdict, read_and_check
from tools.fault.checks.violations import Kind
from tools.fault.cluster.faults import list_node_faults
from tools.fault.cluster.nodes import Cluster
from tools.fault.deliveries import Deliveries
from tools.fault.display import ProgressLine
from tools.fault.faults import plan
from tools.fault.faults.messages import MESSAGE
from tools.fault.figures import NEVER, Figures
from tools.fault.history import InjectedFault
from tools.fault.inconsistencies import Inconsistencies
from tools.fault.load.loops import Loops, Tally
from tools.fault.load.participants import sign_in_participants, use_every_node
from tools.fault.load.recording_client import LongestWait
from tools.fault.run import Results, Run
from tools.fault.scale import CLUSTER, SHORT, WHOLE
from tools.fault.startup import run_cluster, run_target, run_target_on
from tools.fault.target import Target
from tools.fault.watchdog import Watchdog

FOLDER = REPOSITORY / "var" / "fault"


class Options(NamedTuple):
    """The command-line options of a fault run."""

    seed: int
    short: bool
    cluster: bool = False


def run_faults(options: Options, display: Display) -> Figures:
    """Start a cell, run every phase, and check the result. Raises: OperatorError, UnreadableError."""
    folder = FOLDER / (f"cluster-{options.seed}" if options.cluster else str(options.seed))
    _delete_earlier_run(folder)
    began = time.monotonic()
    with _run_cell(folder, options, display) as (target, cluster):
        participants, deliveries = sign_in_participants(target.cell), Deliveries()
        if cluster is not None:
            participants = use_every_node(participants, target.servers.broker)
        loops = Loops(target.cell.ports["gateway"], participants, folder, on_delivery=deliveries.record_order)
        with (
            closing(loops),
            Watchdog(target, participants.dispatcher) as watchdog,
            ProgressLine(display.console, loops.tally) as line,
        ):
            loops.start()
            scale = CLUSTER if options.cluster else SHORT if options.short else WHOLE
            run = Run(target, loops, deliveries, scale=scale, line=line, folder=folder)
            run.calm()
            if cluster is None:
                _run_phases(run, options)
            else:
                run.storm(list_node_faults(cluster, deliveries, target.random))
                run.top_up()
            run.settle()
            run.check_databases(participants.departments)
            line.phase("judging 判定")
            verdict = read_and_check(
                folder, get_api_url(target.cell), participants.dispatcher, on_progress=line.cases_read
            )
    run.results.troubles.extend(describe_unexpected_notes(verdict))
    longest = max((each.longest for each in (loops, watchdog)), key=lambda each: each.seconds)
    return _build_figures(
        options,
        run.results,
        verdict,
        tally=loops.tally,
        longest=longest,
        seconds=time.monotonic() - began,
    )


@contextmanager
def _run_cell(folder: Path, options: Options, display: Display) -> Iterator[tuple[Target, Cluster | None]]:
    """Run the cell, and its cluster if it has one."""
    cell, random = Cell(folder / "cell"), Random(options.seed)
    if options.cluster:
        with (
            run_cluster(folder, display) as cluster,
            run_target_on(cluster, cell, display, random=random) as target,
        ):
            yield target, cluster
    else:
        with run_target(cell, display, random=random) as target:
            yield target, None


def _delete_earlier_run(folder: Path) -> None:
    """Delete the files of an earlier run with this seed."""
    delete_data(Cell(folder / "cell"))
    for history in folder.glob("*.jsonl"):
        history.unlink()


def _run_phases(run: Run, options: Options) -> None:
    """Run the phases between the calm start and the settling, on a cell with a single broker."""
    run.prune()
    run.storm(plan(run.target.random, short=options.short))
    # Pruning waits until no message is in flight, so the restarts do not count the last fault's repeats.
    run.prune()
    run.rolling()
    run.top_up()
    run.backlog()


def _build_figures(
    options: Options,
    results: Results,
    verdict: Verdict,
    *,
    tally: Tally,
    longest: LongestWait,
    seconds: float,
) -> Figures:
    """Combine the measurements and the verdict. What was not measured is -1 or `NEVER`."""
    poison_messages = sum(each.component == MESSAGE for each in results.faults)
    parked = _sum_measurement(results.faults, "parked")
    inconsistencies = (
        Inconsistencies(*[-1] * len(Inconsistencies._fields))
        if results.inconsistencies is None
        else results.inconsistencies
    )
    stopped = [each for each in results.faults if each.name.startswith("SIGTERM")]
    violations = {
        kind.value: list(getattr(verdict, kind.value).examples)
        for kind in Kind
        if getattr(verdict, kind.value).count
    }
    return Figures(
        seed=options.seed,
        short=options.short,
        cluster=options.cluster,
        failover_s=_find_max_measurement(results.faults, "failover_s", otherwise=NEVER),
        seconds=round(seconds, 1),
        loops_per_s=_compute_loops_per_second(tally),
        accepted=verdict.accepted,
        archived=len(tally.archived),
        faults=sum(each.was_injected for each in results.faults),
        **verdict.counts,
        **inconsistencies._asdict(),
        parked=round(parked / poison_messages, 4) if poison_messages else -1.0,
        exits=int(_find_max_measurement(results.faults, "exits", otherwise=-1)),
        exits_too_many=sum(map(count_excess_exits, results.faults)),
        outbox_lag_p99_s=round(results.outbox_lag_p99_s, 3),
        pruned=results.pruned,
        suspected=results.suspected,
        backlog=results.backlog,
        drain_10000_s=results.drained_s,
        first_delivery_s=max(map(get_first_delivery_s, results.faults), default=NEVER),
        reconnected_s=_find_max_measurement(results.faults, "reconnected_s", otherwise=NEVER),
        hang_restarted_s=_find_max_measurement(results.faults, "hang_restarted_s", otherwise=NEVER),
        longest_block_s=round(longest.seconds, 3),
        longest_block=longest.what,
        restarts=results.restarts,
        longest_stop_s=max(
            results.longest_stop_s, _find_max_measurement(stopped, "stopped_s", otherwise=0.0)
        ),
        executed_twice=results.executed_twice,
        delivered_again=results.delivered_again,
        troubles=tuple(results.troubles),
        violations=violations,
        by_component=dict(Counter(each.component for each in results.faults)),
        notes=verdict.notes,
    )


def _sum_measurement(faults: list[InjectedFault], name: str) -> int:
    return sum(int(each.facts.get(name, 0)) for each in faults)


def _find_max_measurement(faults: list[InjectedFault], name: str, *, otherwise: float) -> float:
    """Return the largest measurement with this name among all faults."""
    return max((float(each.facts[name]) for each in faults if name in each.facts), default=otherwise)


def get_first_delivery_s(fault: InjectedFault) -> float:
    """Return the seconds until the first delivery after a fault.

    If the time was not measured, the value returned misses every goal.
    """
    return NEVER if fault.first_delivery_s is None else fault.first_delivery_s


def count_excess_exits(fault: InjectedFault) -> int:
    """Return how many more process exits a poison message caused than are allowed."""
    return max(0, int(fault.facts.get("exits", 0)) - int(fault.facts.get("allowed_exits", 0)))


def describe_unexpected_notes(verdict: Verdict) -> list[str]:
    """Describe each of the checker's notes that should be zero but is not.

    These notes should be zero because no other client uses the run's cell.
    """
    notes = ("cases_of_others", "steps_nobody_asked_for", "steps_of_no_case", "seals_not_in_the_log_yet")
    return [f"{verdict.notes[name]} {name}" for name in notes if verdict.notes[name]]


def _compute_loops_per_second(tally: Tally) -> float:
    """Return the finished loops per second, from the first accepted report to the last archived case."""
    if not tally.archived:
        return 0.0
    return round(len(tally.archived) / (max(tally.archived.values()) - min(tally.accepted.values())), 1)
