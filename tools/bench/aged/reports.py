"""Measures the CPU that the whole cell spends on a report, with the timers that reports wake."""

import statistics
import time
from collections.abc import Mapping
from contextlib import closing

import msgspec
import psutil

from demo.http_client import Client
from ops.cell import SERVICES, Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.status import list_components
from services.registry.demo import PASSWORD
from tools.bench import steps
from tools.bench.cpu import measure_seconds
from tools.bench.participants import DEPARTMENT, sign_in_participants

_PAUSE_S, _ROUNDS = 0.25, 5
# They do the same for a report however old the cell is, so their CPU tells how fast the machine is just then.
_YARDSTICK = ("gateway", "rabbitmq", "relay")


class ReportCost(msgspec.Struct, frozen=True, kw_only=True):
    """Medians of several rounds. `relative` is the cell's CPU divided by that of the yardstick."""

    cpu_ms: float
    postgres_ms: float
    relative: float


def measure(cell: Cell, *, reports: int) -> ReportCost:
    """Send so many reports in each round, about four a second. The first round warms the cell up."""
    port, rounds = cell.ports["gateway"], []
    people = sign_in_participants(LOOPBACK, port, PASSWORD, read_settings(cell, DEPARTMENT))
    pids = {each.name: each.pid for each in list_components(cell) if each.pid}
    with closing(Client(LOOPBACK, port)) as client:
        for _ in range(1 + _ROUNDS):
            before, began = _measure_cpu(pids), time.monotonic()
            for number in range(1, reports + 1):
                steps.report(client, people, people.grids[number % len(people.grids)])
                time.sleep(max(0.0, began + number * _PAUSE_S - time.monotonic()))
            rounds.append({name: spent - before[name] for name, spent in _measure_cpu(pids).items()})
    del rounds[0]
    return ReportCost(
        cpu_ms=statistics.median(1000 * sum(each.values()) / reports for each in rounds),
        postgres_ms=statistics.median(1000 * each["postgres"] / reports for each in rounds),
        relative=statistics.median(
            sum(each.values()) / sum(each[name] for name in _YARDSTICK) for each in rounds
        ),
    )


def _measure_cpu(pids: Mapping[str, int]) -> dict[str, float]:
    """Return each process's CPU seconds, without the services' child processes, which are timed as timers."""
    spent = measure_seconds({name: pids[name] for name in (*_YARDSTICK, "postgres", "live")})
    del spent["load"]
    return spent | {name: sum(psutil.Process(pids[name]).cpu_times()[:2]) for name in SERVICES}
