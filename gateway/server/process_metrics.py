"""CPU time and memory of gunicorn's master and workers together.

The `process_*` metrics of prometheus_client cover one process, and are missing in multiprocess mode.
"""

import os
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

_PROC = Path("/proc")
# Fields of /proc/<pid>/stat after the command's name, by proc(5).
_PARENT, _OWN_CPU, _REAPED_CPU, _PAGES = 1, slice(11, 13), slice(13, 15), 21


class _Process(NamedTuple):
    """The figures of a process in /proc; times in clock ticks, memory in pages."""

    parent: int
    own: int
    reaped: int
    pages: int


class GunicornCollector(Collector):
    """Collects CPU time and memory of a process and its children, on systems with /proc."""

    def __init__(self, master: int, *, proc: Path = _PROC) -> None:
        self._master = master
        self._proc = proc
        self._ticks_a_second = os.sysconf("SC_CLK_TCK")
        self._page_bytes = os.sysconf("SC_PAGE_SIZE")

    def collect(self) -> Iterator[Metric]:
        """Yield both sums. The time of ended workers is part of the master's reaped time."""
        processes = self._read_master_and_workers()
        if self._master not in processes:
            return
        ticks = processes[self._master].reaped + sum(each.own for each in processes.values())
        cpu = CounterMetricFamily("process_cpu_seconds_total", "CPU time of master and workers, in seconds.")
        cpu.add_metric([], ticks / self._ticks_a_second)
        yield cpu
        memory = GaugeMetricFamily(
            "process_resident_memory_bytes", "Memory of master and workers; shared memory counts for each."
        )
        memory.add_metric([], sum(each.pages for each in processes.values()) * self._page_bytes)
        yield memory

    def _read_master_and_workers(self) -> dict[int, _Process]:
        found = {}
        for entry in self._proc.glob("[0-9]*"):
            process = _read_process_stat(entry)
            if process is not None and self._master in (int(entry.name), process.parent):
                found[int(entry.name)] = process
        return found


def _read_process_stat(entry: Path) -> _Process | None:
    try:
        fields = (entry / "stat").read_text().rpartition(")")[2].split()
    except OSError:
        # The process has ended since it was listed.
        return None
    return _Process(
        parent=int(fields[_PARENT]),
        own=sum(map(int, fields[_OWN_CPU])),
        reaped=sum(map(int, fields[_REAPED_CPU])),
        pages=int(fields[_PAGES]),
    )
