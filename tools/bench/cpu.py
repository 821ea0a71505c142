"""Measures the CPU time of every process of a running cell."""

import os
from collections.abc import Mapping

import psutil


def measure_seconds(pids: Mapping[str, int]) -> dict[str, float]:
    """Return the CPU seconds (user and system) of each process, including its children.

    The calling process is listed under the name `load`.
    """
    spent = {name: _measure_with_children(pid) for name, pid in pids.items()}
    own = os.times()
    spent["load"] = own.user + own.system
    return spent


def _measure_with_children(pid: int) -> float:
    try:
        root = psutil.Process(pid)
        processes = [root, *root.children(recursive=True)]
    except psutil.NoSuchProcess:
        return 0.0
    return sum(_measure_process(process) for process in processes)


def _measure_process(process: psutil.Process) -> float:
    try:
        times = process.cpu_times()
    except psutil.NoSuchProcess:
        return 0.0
    # A parent counts its ended children, such as PostgreSQL's short-lived backends.
    return float(times.user + times.system + times.children_user + times.children_system)
